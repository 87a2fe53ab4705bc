// Warns of records, such as CNAME and MX, whose target a command has removed from DNS. Rules only note the names that
// lose a record. The check runs when the command has finished, because a later step may publish the name again.

import { CNAME_WARNING_VERSION, FOLLOW_VERSION } from '../../declarations/command-versions.js'
import type { DnsRecord, Zone } from '../../features/dns/entities.js'
import type { CommandContext } from '../command-context.js'
import { spendReads, trySpendReads } from '../read-budget.js'
import { WARNINGS_MAX } from '../warnings.js'
import { hostsAt, hostsBelow } from './hosts-at.js'
import { keyOfName, parentNameOf } from './names.js'
import { firstRecordsOf } from './overruled-names.js'
import { NAMESAKES_MAX, type NameWarning } from './published.js'

type RecordType = DnsRecord['type']
type TargetWarning = Extract<NameWarning, { readonly target: string }>

/** At most this many CNAME records, and as many of other types, are read for one target. */
const ALIASES_MAX = 1000
/** Later steps may have closed a chain of CNAME records into a loop. */
const CHAIN_LINKS_MAX = 8

/** Call it for each record that is no longer served, whether it was entered by hand or published by a host. */
export function noteLostRecord(
  context: CommandContext,
  { name, type }: Pick<DnsRecord, 'name' | 'type'>,
): void {
  if (context.version < CNAME_WARNING_VERSION) return
  context.lostNames ??= new Map()
  if (context.lostNames.get(name) !== true) context.lostNames.set(name, leadsToAddress(type))
}

/** Call it after the command, or one step of an import, has succeeded. */
export function warnOfLostTargets(context: CommandContext): void {
  const { lostNames } = context
  context.lostNames = null
  for (const [name, hadAddress] of lostNames ?? []) {
    if (context.warnings?.length === WARNINGS_MAX) return
    const warnings = warningsOfTarget(context, name, hadAddress)
    if (warnings === null) return
    if (warnings.length > 0 && !stillResolves(context, name, hadAddress))
      warnAlongChains(context, warnings, hadAddress)
  }
}

/** Whether the record still has its target, and that still leads nowhere. A later step may have changed either. */
export function isStillDangling(context: CommandContext, warning: TargetWarning): boolean {
  const { name, target } = warning
  const isCname = warning.code === 'cname-left-behind'
  const isInUse = warningsOfTarget(context, target, !isCname)?.some(
    one => one.code === warning.code && one.name === name,
  )
  return isInUse !== false && !stillResolves(context, endOfChain(context, target), true)
}

function endOfChain(context: CommandContext, name: string): string {
  let end = name
  for (let links = 0; links < CHAIN_LINKS_MAX; links++) {
    const [first] = context.rows.names.recordsNamed(keyOfName(end))
    if (first?.type !== 'CNAME') break
    end = first.data
  }
  return end
}

/** Follows chains of CNAME records. There is no loop, because each chain ends at a name that has no CNAME. */
function warnAlongChains(
  context: CommandContext,
  warnings: readonly TargetWarning[],
  hadAddress: boolean,
): void {
  for (const warning of warnings) {
    if (context.warnings?.length === WARNINGS_MAX) return
    context.warn(warning)
    if (warning.code === 'cname-left-behind')
      warnAlongChains(
        context,
        warningsOfTarget(context, warning.name, hadAddress) ?? [],
        hadAddress,
      )
  }
}

/**
 * One warning for each visible record that would be left behind without this target. Only a CNAME needs more of its
 * target than an address.
 * @returns null once the command has used up its budget
 */
function warningsOfTarget(
  context: CommandContext,
  target: string,
  hadAddress: boolean,
): TargetWarning[] | null {
  const { names } = context.rows
  const { zones } = context.state
  const warnsOfAllTypes = hadAddress && context.version >= FOLLOW_VERSION
  const records = [
    ...(zones.hasType(names, 'CNAME') ? names.recordsTo('CNAME', target, ALIASES_MAX) : []),
    ...(warnsOfAllTypes ? names.recordsNaming(target, ALIASES_MAX) : []),
  ]
  const servedZones = warnsOfAllTypes ? zones.namesServedBy(target) : []
  const readCount = records.length + servedZones.length
  if (readCount === 0) return []
  if (!trySpendReads(context, 'aliases', readCount)) return null
  const serverRecords = servedZones.map(name => {
    return { type: 'NS', name, zoneId: (zones.byName(name) as Zone).id }
  })
  return [...records, ...serverRecords]
    .filter(({ zoneId }) => context.rights?.allows('view', { zoneId }) ?? true)
    .map(({ type, name }) =>
      type === 'CNAME'
        ? { code: 'cname-left-behind', name, target }
        : { code: 'target-left-behind', type, name, target },
    )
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
