/** The inputs of a run in the model, in which hosts have numbers instead of addresses. */

/**
 * By input name. Commas separate lines, as in the `hosts` `1,2,3 leave`. An empty input is not set, but
 * an empty `etcd-args` asks for no flags.
 */
export type RunInputs = Readonly<Record<string, string>>

export const addressOf = (host: number): string => `10.0.0.${host}`
export const nameOf = (host: number): string => `etcd-${addressOf(host)}`
/** Takes a member's name or address. */
export const numberOf = (member: string): number => Number(member.split('.').at(-1))

export const withAddresses = (inputs: RunInputs, address: (host: number) => string): RunInputs => ({
  ...inputs,
  hosts: inputs['hosts']!.replace(/\d+/g, (host) => address(Number(host))).replaceAll(',', '\n'),
  'etcd-args':
    inputs['etcd-args']?.replaceAll(',', '\n') ||
    (['deploy', 'plan', undefined].includes(inputs['operation']) ? 'none' : ''),
})

export const describeInputs = ({ operation, ...inputs }: RunInputs): string =>
  [
    operation,
    ...Object.entries(inputs)
      .filter(([, value]) => value !== '')
      .map(([name, value]) => `${name}=${value}`)
      .sort(),
  ].join(' ')
