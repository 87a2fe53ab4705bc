// What a relay says in option 82 (RFC 3046) and option 118 (RFC 3011).

export const subOptions = {
  circuitId: 1,
  remoteId: 2,
  /** RFC 3527. */
  link: 5,
  /** RFC 5107. */
  serverId: 11,
  /** RFC 8357. */
  sourcePort: 19,
  /** Cisco's own numbers for 5 and 11, unless it is told to use the standard's. */
  ciscoLink: 150,
  ciscoServerId: 152,
} as const

const ADDRESS_BYTES = 4

/** Then the client's network is not known, and that of the relay would be the wrong one. */
export function hasBadLink(agent: Buffer | undefined): boolean {
  const link = subOptionIn(agent, subOptions.link)
  return link !== undefined && link.length !== ADDRESS_BYTES
}

/** The last with that code. Some switches send a plain text in place of a list: what is cut short does not count. */
export function subOptionIn(agent: Buffer | undefined, code: number): Buffer | undefined {
  let found: Buffer | undefined
  for (let next = 0; agent !== undefined && next < agent.length; ) {
    const end = next + 2 + (agent[next + 1] ?? 0)
    if (agent[next] === code && end <= agent.length) found = agent.subarray(next + 2, end)
    next = end
  }
  return found
}

const addressOf = (bytes: Buffer | undefined): number =>
  bytes?.length === ADDRESS_BYTES ? bytes.readUInt32BE() : 0

/** An address in the client's network; 0 if none is named. Option 82 wins, as it is the relay's alone. */
export function linkIn(agent: Buffer | undefined, subnet: Buffer | undefined): number {
  if (agent === undefined && subnet === undefined) return 0
  return (
    addressOf(subOptionIn(agent, subOptions.link)) ||
    addressOf(subOptionIn(agent, subOptions.ciscoLink)) ||
    addressOf(subnet)
  )
}

/** The address at which the relay wants the client's renewals; 0 if none. The standard's 152 is empty. */
export function serverIdIn(agent: Buffer | undefined): number {
  return (
    addressOf(subOptionIn(agent, subOptions.serverId)) ||
    addressOf(subOptionIn(agent, subOptions.ciscoServerId))
  )
}
