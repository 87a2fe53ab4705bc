// Parses the options that a relay adds: relay agent information (82, RFC 3046) and subnet selection (118, RFC 3011).

export const subOptions = {
  circuitId: 1,
  remoteId: 2,
  /** RFC 3527. */
  link: 5,
  /** RFC 5107. */
  serverId: 11,
  /** RFC 8357. */
  sourcePort: 19,
  /** Cisco relays use these codes instead of 5 and 11, unless they are configured to use the standard ones. */
  ciscoLink: 150,
  ciscoServerId: 152,
} as const

const ADDRESS_BYTES = 4

/**
 * Whether the link selection sub-option is malformed. The client's network is then unknown, and falling back on the
 * relay's network would select the wrong scope.
 */
export function hasBadLink(agent: Buffer | undefined): boolean {
  const link = subOptionIn(agent, subOptions.link)
  return link !== undefined && link.length !== ADDRESS_BYTES
}

/**
 * The value of the last sub-option with this code. Some switches send plain text instead of a list of sub-options, so a
 * truncated sub-option is ignored.
 */
export function subOptionIn(agent: Buffer | undefined, code: number): Buffer | undefined {
  let found: Buffer | undefined
  for (let next = 0; agent !== undefined && next < agent.length;) {
    const end = next + 2 + (agent[next + 1] ?? 0)
    if (agent[next] === code && end <= agent.length) found = agent.subarray(next + 2, end)
    next = end
  }
  return found
}

const addressOf = (bytes: Buffer | undefined): number =>
  bytes?.length === ADDRESS_BYTES ? bytes.readUInt32BE() : 0

/**
 * The address by which the relay selects the client's network, or 0 if there is none. Option 82 takes precedence over
 * option 118, because only the relay sets it.
 */
export function linkIn(agent: Buffer | undefined, subnet: Buffer | undefined): number {
  if (agent === undefined && subnet === undefined) return 0
  return (
    addressOf(subOptionIn(agent, subOptions.link)) ||
    addressOf(subOptionIn(agent, subOptions.ciscoLink)) ||
    addressOf(subnet)
  )
}

/**
 * The server identifier override, to which the client will send its renewals, or 0 if there is none. The standard
 * sub-option 152 is empty, so it is not mistaken for Cisco's.
 */
export function serverIdIn(agent: Buffer | undefined): number {
  return (
    addressOf(subOptionIn(agent, subOptions.serverId)) ||
    addressOf(subOptionIn(agent, subOptions.ciscoServerId))
  )
}
