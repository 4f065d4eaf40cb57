/** A selector that contains an address is valid only for that address family. */
const familiesOf = (selector: string): readonly string[] =>
  selector.includes(':') ? ['-6'] : selector.includes('.') ? ['-4'] : ['-4', '-6']

/**
 * Drops the outgoing packets that match any of these selectors of `ip rule`, until `fix` is called. Unlike the
 * lab's firewall, a routing rule also shuts the runner out. The host still reaches itself.
 */
export const dropPackets = async (
  onHosts: (line: string) => Promise<unknown>,
  ...selectors: readonly string[]
): Promise<{ readonly fix: () => Promise<unknown> }> => {
  const rules = (verb: string) =>
    onHosts(
      selectors
        .flatMap((selector) =>
          familiesOf(selector).map((family) => `ip ${family} rule ${verb} ${selector} blackhole`),
        )
        .join(' && '),
    )
  await rules('add')
  return { fix: () => rules('del') }
}
