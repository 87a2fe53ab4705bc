// Warns that automatic allocation had to choose a referenced address, or chose a block that contains one.

import { formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import type { AddressRange } from '../../space/address/range.js'
import type { CommandContext } from '../command-context.js'
import type { Allocation, Network } from '../entities.js'
import { WARNINGS_MAX } from '../warnings.js'
import { type Reference, visibleReferencesTo } from './lookup.js'

/** `kind` and `referrer` are absent if the caller may not see anything that refers to the address. */
type ReferencedAddress = {
  readonly ip: string
  readonly kind?: Reference['kind']
  /** The name of the record, the CIDR of the scope, or the address of the host. */
  readonly referrer?: string
}

export type ReferencedAddressWarning =
  | ({ readonly code: 'referenced-address-chosen' } & ReferencedAddress)
  | ({ readonly code: 'referenced-address-in-block'; readonly cidr: string } & ReferencedAddress)

/** For a block, it names the lowest referenced address. */
export function warnOfReferencedChoice(
  context: CommandContext,
  { vrfId, family }: Network,
  chosen: AddressRange & Pick<Allocation, 'prefixLength'>,
): void {
  // Further warnings would be dropped, so this also limits the lookups of a bulk request.
  if (context.warnings?.length === WARNINGS_MAX) return
  const [referenced] = context.state.references.addresses.within(vrfId, family, chosen)
  if (referenced === undefined) return
  const value = referenced.first
  const [reference] = visibleReferencesTo(context, vrfId, { family, value })
  const address: ReferencedAddress = {
    ip: formatAddress(family, value),
    ...(reference && { kind: reference.kind, referrer: nameOf(reference) }),
  }
  const { first, last, prefixLength } = chosen
  if (prefixLength === null || first === last)
    context.warn({ code: 'referenced-address-chosen', ...address })
  else {
    const cidr = formatCidr({ family, first, prefixLength })
    context.warn({ code: 'referenced-address-in-block', cidr, ...address })
  }
}

function nameOf(reference: Reference): string {
  if (reference.kind === 'record') return reference.record.name
  if (reference.kind === 'scope') return formatCidr(reference.network)
  return formatAddress(reference.host.family, reference.host.first)
}
