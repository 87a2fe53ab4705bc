// Warns that automatic allocation had to choose a referenced address.

import { formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import type { CommandContext } from '../command-context.js'
import type { Network } from '../entities.js'
import { WARNINGS_MAX } from '../warnings.js'
import { type Reference, visibleReferencesTo } from './lookup.js'

/** `kind` and `referrer` are absent if the caller may not see anything that refers to the address. */
export type ReferencedAddressWarning = {
  readonly code: 'referenced-address-chosen'
  readonly ip: string
  readonly kind?: Reference['kind']
  /** The name of the record, the CIDR of the scope, or the address of the host. */
  readonly referrer?: string
}

export function warnOfReferencedChoice(
  context: CommandContext,
  { vrfId, family }: Network,
  value: bigint,
): void {
  // Further warnings would be dropped, so this also limits the lookups of a bulk request.
  if (context.warnings?.length === WARNINGS_MAX) return
  const [reference] = visibleReferencesTo(context, vrfId, { family, value })
  context.warn({
    code: 'referenced-address-chosen',
    ip: formatAddress(family, value),
    ...(reference && { kind: reference.kind, referrer: nameOf(reference) }),
  })
}

function nameOf(reference: Reference): string {
  if (reference.kind === 'record') return reference.record.name
  if (reference.kind === 'scope') return formatCidr(reference.network)
  return formatAddress(reference.host.family, reference.host.first)
}
