// Warns that a DNS record or DHCP setting refers to an address that a host takes or leaves.

import {
  DNS_WARNING_VERSION,
  FOLLOW_VERSION,
  REFERENCE_VERSION,
} from '../../declarations/command-versions.js'
import type { DnsRecord } from '../../features/dns/entities.js'
import { formatAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import type { CommandContext } from '../command-context.js'
import type { Equipment } from '../dhcp/scope.js'
import { fqdnOf, NAMESAKES_MAX } from '../dns/published.js'
import type { Allocation } from '../entities.js'
import { claimText } from '../history/images.js'
import { READS_MAX, readsSpent, spendReads } from '../read-budget.js'
import { WARNINGS_MAX } from '../warnings.js'
import { isVisible, type Reference, referencesTo } from './lookup.js'

/** `ip` is the address that the host left. For a gateway or node, there is neither `scope` nor `host`. */
export type SettingWarning = {
  readonly code: 'setting-stays-behind'
  readonly ip: string
  readonly what: Equipment
  /** The CIDR of the network whose scope has the setting. */
  readonly scope?: string
  readonly rule?: string
  /** The address of the host that has the setting. */
  readonly host?: string
}

type Filter = (reference: Reference) => boolean
type Found = { readonly ip: string; readonly reference: Reference }

/** Only this many addresses at the start of a run are looked up. */
const RUN_ADDRESSES_MAX = 16n

/**
 * Call it when an allocation has begun.
 * @param sinceRevision older records are ignored, because they pointed to a restored host before its release
 */
export function warnOfRecordsTo(
  context: CommandContext,
  claim: Allocation,
  sinceRevision = 0,
): void {
  if (!context.state.zones.hasAddressRecords(context.rows.names)) return
  // A host may have the record's full name without publishing it, as one from a reverse zone's file does.
  const hostname = context.version >= FOLLOW_VERSION ? claim.hostname?.toLowerCase() : null
  const isSurprise = ({ name, revision }: DnsRecord) =>
    revision > sinceRevision && name !== hostname && name !== fqdnOf(claim, context.state.zones)
  const isWanted: Filter = one => one.kind === 'record' && isSurprise(one.record)
  for (const { ip, reference } of firstReferences(context, claim, isWanted))
    if (reference.kind === 'record')
      context.warn({ code: 'record-points-here', name: reference.record.name, ip })
}

/**
 * Call it when a host leaves its addresses. It names one record and one DHCP setting for each address.
 * @param stays excludes references that move with the host
 */
export function warnOfReferencesLeft(
  context: CommandContext,
  claim: Allocation,
  stays: Filter = () => true,
): void {
  for (const { ip, reference } of firstReferences(context, claim, stays)) {
    if (reference.kind === 'record')
      context.warn({ code: 'record-left-behind', name: reference.record.name, ip })
    else if (!hasWarnedOfSetting(context, ip)) context.warn(settingWarning(ip, reference))
  }
}

function hasWarnedOfSetting({ warnings }: CommandContext, ip: string): boolean {
  return (warnings ?? []).some(
    one => one.code === 'setting-stays-behind' && one.ip === ip && (one.scope ?? one.host),
  )
}

function settingWarning(
  ip: string,
  setting: Exclude<Reference, { kind: 'record' }>,
): SettingWarning {
  const warning = { code: 'setting-stays-behind', ip, what: setting.role } as const
  if (setting.kind === 'host') return { ...warning, host: claimText(setting.host) }
  const { network, rule } = setting
  return { ...warning, scope: formatCidr(network), ...(rule !== null && { rule }) }
}

/** For each address of the claim, the first wanted record and DHCP setting that the caller may see. */
function firstReferences(context: CommandContext, claim: Allocation, isWanted: Filter): Found[] {
  const isFull = context.warnings?.length === WARNINGS_MAX
  if (isFull || context.version < DNS_WARNING_VERSION || claim.kind === 'block') return []
  const found: Found[] = []
  const end = claim.first + RUN_ADDRESSES_MAX
  for (let value = claim.first; value <= claim.last && value < end; value++) {
    let hasRecord = false
    for (const reference of referencesAt(context, claim, value)) {
      const isRecord = reference.kind === 'record'
      if ((isRecord && hasRecord) || !isWanted(reference) || !isVisible(context, reference))
        continue
      found.push({ ip: formatAddress(claim.family, value), reference })
      // The lookup yields all records before the first setting.
      if (!isRecord) break
      hasRecord = true
    }
  }
  return found
}

function* referencesAt(
  context: CommandContext,
  claim: Allocation,
  value: bigint,
): Generator<Reference> {
  if (context.version < REFERENCE_VERSION) return yield* legacyRecordsAt(context, claim, value)
  for (const reference of referencesTo(context, claim.vrfId, { family: claim.family, value })) {
    if (readsSpent(context, 'references') >= READS_MAX) return
    spendReads(context, 'references', 1)
    yield reference
  }
}

/** Earlier command versions read fewer records and assign them to VRFs by name. Their logs must replay unchanged. */
function legacyRecordsAt(
  { rows, state }: CommandContext,
  { family, vrfId }: Allocation,
  value: bigint,
): Reference[] {
  if (!state.zones.hasAddressRecords(rows.names)) return []
  return rows.names
    .recordsTo(family === 4 ? 'A' : 'AAAA', formatAddress(family, value), NAMESAKES_MAX)
    .filter(({ name }) => state.zones.longestFor(name)?.vrfId === vrfId)
    .map(record => ({ kind: 'record', record }))
}
