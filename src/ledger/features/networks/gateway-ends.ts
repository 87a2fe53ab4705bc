// A gateway that is given as `first` or `last`, for a network whose addresses the caller does not know yet.
import type { CommandContext } from '../../core/command-context.js'
import { GATEWAY_END_VERSION } from '../../declarations/command-versions.js'
import { type Address, formatAddress } from '../../space/address/address-text.js'
import { usableRange } from '../../space/address/range.js'

type Usable = Parameters<typeof usableRange>[0]

/** As the `ip` of a transaction's step, it stands for the gateway of the network that an earlier step made. */
export const GATEWAY_OF_STEP = 'gateway'

export function isGatewayEnd(text: unknown): text is 'first' | 'last' {
  return text === 'first' || text === 'last'
}

/** The first or last address that a host may have. */
export function gatewayAtEnd(end: 'first' | 'last', network: Usable): Address {
  return { family: network.family, value: usableRange(network)[end] }
}

/** Any other text stays as it is. */
export function gatewayTextIn(
  { version }: CommandContext,
  text: string | null,
  network: Usable,
): string | null {
  if (version < GATEWAY_END_VERSION || !isGatewayEnd(text)) return text
  const { family, value } = gatewayAtEnd(text, network)
  return formatAddress(family, value)
}
