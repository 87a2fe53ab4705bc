// Warns of CNAME records whose target a command has removed from DNS. Rules only note the names that lose a record. The
// check runs when the command has finished, because a later step may publish the name again.

import { CNAME_WARNING_VERSION } from '../../declarations/command-versions.js'
import type { DnsRecord, Zone } from '../../features/dns/entities.js'
import type { CommandContext } from '../command-context.js'
import { spendReads, trySpendReads } from '../read-budget.js'
import { isVisible } from '../references/lookup.js'
import { WARNINGS_MAX } from '../warnings.js'
import { hostsAt, hostsBelow } from './hosts-at.js'
import { keyOfName, parentNameOf } from './names.js'
import { firstRecordsOf } from './overruled-names.js'
import { NAMESAKES_MAX } from './published.js'

type RecordType = DnsRecord['type']

/** At most this many CNAME records are read for one target. */
const ALIASES_MAX = 1000

/** Call it for each record that is no longer served, whether it was entered by hand or published by a host. */
export function noteLostRecord(
  context: CommandContext,
  { name, type }: Pick<DnsRecord, 'name' | 'type'>,
): void {
  if (context.version < CNAME_WARNING_VERSION) return
  context.lostNames ??= new Map()
  if (context.lostNames.get(name) !== true) context.lostNames.set(name, leadsToAddress(type))
}

/** Call it once, after the command has succeeded. */
export function warnOfDanglingCnames(context: CommandContext): void {
  const { rows, state, lostNames } = context
  if (lostNames === null || !state.zones.hasType(rows.names, 'CNAME')) return
  for (const [name, hadAddress] of lostNames) {
    if (context.warnings?.length === WARNINGS_MAX) return
    const aliases = visibleAliasesOf(context, name)
    if (aliases === null) return
    if (aliases.length > 0 && !stillResolves(context, name, hadAddress))
      warnOfAliases(context, aliases)
  }
}

/** Follows chains of CNAME records. There is no loop, because each chain ends at a name that has no CNAME. */
function warnOfAliases(context: CommandContext, aliases: readonly DnsRecord[]): void {
  for (const { name, data } of aliases) {
    if (context.warnings?.length === WARNINGS_MAX) return
    context.warn({ code: 'cname-left-behind', name, target: data })
    warnOfAliases(context, visibleAliasesOf(context, name) ?? [])
  }
}

/** null once the command has used up its budget. */
function visibleAliasesOf(context: CommandContext, target: string): DnsRecord[] | null {
  const records = context.rows.names.recordsTo('CNAME', target, ALIASES_MAX)
  if (records.length === 0) return records
  if (!trySpendReads(context, 'aliases', records.length)) return null
  return records.filter(record => isVisible(context, { kind: 'record', record }))
}

/**
 * Follows the steps of the DNS server's `resolve`. A name that has lost its address does not resolve merely because it
 * still has, for example, an MX or SSHFP record.
 */
function stillResolves(context: CommandContext, name: string, hadAddress: boolean): boolean {
  const zone = context.state.zones.longestFor(name)
  if (zone === null) return false
  if (isDelegated(context, zone, name)) return true
  const types = typesAt(context, zone, name)
  if (types === null) return true
  const answers = types.length > 0 ? types : wildcardTypesFor(context, zone, name)
  return hadAddress ? answers.some(leadsToAddress) : answers.length > 0 || name === zone.name
}

function isDelegated(context: CommandContext, zone: Zone, name: string): boolean {
  for (let rest = name; rest !== zone.name; rest = parentNameOf(rest))
    if (enteredTypesAt(context, rest).includes('NS')) return true
  return false
}

/** Only the wildcard below the closest ancestor that exists answers for a name (RFC 4592). */
function wildcardTypesFor(context: CommandContext, zone: Zone, name: string): RecordType[] {
  for (let rest = name; rest !== zone.name; rest = parentNameOf(rest)) {
    if (exists(context, zone, rest)) break
    const types = enteredTypesAt(context, `*.${parentNameOf(rest)}`)
    if (types.length > 0) return types
  }
  return []
}

function exists(context: CommandContext, zone: Zone, name: string): boolean {
  const [recordBelow] = context.rows.names.recordsBelow(keyOfName(name))
  return (
    recordBelow !== undefined ||
    typesAt(context, zone, name)?.length !== 0 ||
    hostsBelow(context, zone, name) !== 'none' ||
    context.state.zones.hasZoneBelow(name)
  )
}

/** null if the name has too many records or hosts to read them all. */
function typesAt(context: CommandContext, zone: Zone, name: string): RecordType[] | null {
  const entered = enteredTypesAt(context, name)
  const { records, isComplete } = hostsAt(context, zone, name)
  spendReads(context, 'aliases', isComplete ? records.length : NAMESAKES_MAX)
  if (!isComplete || entered.length === NAMESAKES_MAX) return null
  return [...entered, ...records.map(({ type }) => type)]
}

function enteredTypesAt(context: CommandContext, name: string): RecordType[] {
  const records = firstRecordsOf(context, name)
  spendReads(context, 'aliases', records.length + 1)
  return records.map(({ type }) => type)
}

function leadsToAddress(type: RecordType): boolean {
  return type === 'A' || type === 'AAAA' || type === 'CNAME'
}
