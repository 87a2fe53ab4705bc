// Answers "what refers to this address?": A and AAAA records, and the DHCP settings of scopes, rules and hosts.

import type { DnsRecord } from '../../features/dns/entities.js'
import { type Address, formatAddress } from '../../space/address/address-text.js'
import { type Place, placeOfNetwork } from '../access/places.js'
import { placeOf } from '../access/touch-targets.js'
import type { CommandContext } from '../command-context.js'
import { hostSettingsOf } from '../dhcp/host.js'
import { dhcpOf } from '../dhcp/scope.js'
import type { Allocation, Network } from '../entities.js'
import { type ServerRole, serversIn, serversOfScope } from './servers.js'

/** One lookup reads at most this many records, and this many hosts. */
const ROWS_MAX = 1000
const FIRST_ROWS = 8

export type Reference =
  | { readonly kind: 'record'; readonly record: DnsRecord }
  | {
      readonly kind: 'scope'
      readonly network: Network
      /** The name of the rule, or null for the scope's own settings. */
      readonly rule: string | null
      readonly role: ServerRole
    }
  | { readonly kind: 'host'; readonly host: Allocation; readonly role: ServerRole }

/** Yields records, then scopes, then hosts, in the same order on every node. It ignores the caller's rights. */
export function* referencesTo(
  { state, rows }: Pick<CommandContext, 'state' | 'rows'>,
  vrfId: number,
  address: Address,
): Generator<Reference> {
  if (!state.references.addresses.has(vrfId, address)) return
  const ip = formatAddress(address.family, address.value)
  const type = address.family === 4 ? 'A' : 'AAAA'
  for (const record of readLazily(limit => rows.names.recordsTo(type, ip, limit)))
    if (state.zones.byId(record.zoneId)?.vrfId === vrfId) yield { kind: 'record', record }
  for (const network of state.references.scopesNaming(vrfId, ip))
    for (const { ip: named, rule, role } of serversOfScope(dhcpOf(network) ?? {}))
      if (named === ip) yield { kind: 'scope', network, rule, role }
  for (const id of readLazily(limit => rows.dhcp.hostIdsNaming(ip, limit))) {
    const host = rows.allocation(id)
    if (host?.vrfId !== vrfId) continue
    for (const { ip: named, role } of serversIn(hostSettingsOf(host) ?? {}))
      if (named === ip) yield { kind: 'host', host, role }
  }
}

/** Like `referencesTo`, without the references that the caller may not see. */
export function* visibleReferencesTo(
  context: CommandContext,
  vrfId: number,
  address: Address,
): Generator<Reference> {
  for (const reference of referencesTo(context, vrfId, address))
    if (isVisible(context, reference)) yield reference
}

export function isVisible(context: CommandContext, reference: Reference): boolean {
  return context.rights?.allows('view', placeOfReference(context, reference)) ?? true
}

function placeOfReference(context: CommandContext, reference: Reference): Place {
  if (reference.kind === 'record') return { zoneId: reference.record.zoneId }
  if (reference.kind === 'scope') return placeOfNetwork(reference.network)
  return placeOf(context, reference.host)
}

/** Most callers stop at the first row, so the large read is made only when it is needed. */
function* readLazily<Row>(read: (limit: number) => readonly Row[]): Generator<Row> {
  const first = read(FIRST_ROWS)
  yield* first
  if (first.length === FIRST_ROWS) yield* read(ROWS_MAX).slice(FIRST_ROWS)
}
