/** Whether a member's client port accepts TCP connections from the hosts of other members. */
export interface ClientPortReach {
  /** `HOST:PORT` of its client URL. */
  readonly address: string
  readonly isOpen: boolean
  /** If it is closed, the error on each host that tried. */
  readonly evidence: string
}

export const openClientPortAdvice = (address: string): string =>
  `allow connections to ${address} in the firewall, and save the rule so that it survives a reboot`
