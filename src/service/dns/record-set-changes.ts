// Finds in the history which names of some zones have changed, and reads their present record sets. The work depends on
// the number of changes, and not on the size of the zones.
import { isDeepStrictEqual } from 'node:util'
import {
  addressBits,
  type Change,
  cidrContains,
  cidrsOfZone,
  DamagedHistoryError,
  dnsNameOf,
  fqdnOf,
  type HostNameRule,
  type Image,
  parseCidr,
  recordsOf,
  reverseNameOf,
  reverseZoneNamesOf,
  withBothRecords,
  type Zone,
  type ZoneView,
} from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import type { ChangePosition, Reads } from '../../store/index.js'
import type { Access } from '../access.js'
import { WHOLE_REVISION } from '../history/changes/position.js'
import { publisherOf } from './history-records.js'
import {
  type NameSets,
  requireWholeZone,
  type SetTerms,
  setsAt,
  setTermsOf,
  withoutScope,
} from './record-sets.js'

/**
 * A place in the history (a revision, and a change within it), followed by the revision and time of the newest change
 * when it was handed out. The last two reveal a restore from a backup, after which revisions are used a second time.
 */
export const POSITION_PATTERN = '^\\d{1,15}-\\d{1,16}-\\d{1,15}-\\d{1,15}$'

/** An answer is built without a pause, so that all its sets belong to one revision. These two limits keep that short. */
const CHANGES_MAX = 500
const BUSY_MS_MAX = 10

type ChangesRequest = {
  readonly zones: readonly string[]
  readonly since: string | undefined
  readonly leases: boolean
  readonly rule: HostNameRule
}

type Progress = {
  readonly state: 'current' | 'more' | 'reset'
  readonly reached: ChangePosition
  readonly names: readonly NameSets[]
}

export type RecordSetChanges = Omit<Progress, 'reached'> & {
  readonly zones: readonly string[]
  readonly revision: number
  readonly position: string
}

/** Call it after a linearizable read. @throws Refused */
export function readRecordSetChanges(access: Access, request: ChangesRequest): RecordSetChanges {
  const wantedNames = request.zones.flatMap(zoneNamesOf)
  const zones = [...new Set(wantedNames.map(name => requireWholeZone(access, name)))]
  const whole = withoutScope(access)
  const { reads } = whole.view
  const revision = whole.view.appliedIndex()
  const now = { revision, n: WHOLE_REVISION }
  const since = request.since === undefined ? now : parsePosition(reads, request.since)
  // The ledger raises a zone's floor whenever the history alone does not explain how its records changed.
  const isUsable =
    since !== null &&
    since.revision <= revision &&
    zones.every(({ floor }) => floor <= since.revision)
  const progress = isUsable ? follow(whole, zones, since, setTermsOf(access, request)) : null
  const { state, reached, names } = progress ?? { state: 'reset', reached: now, names: [] }
  const position = formatPosition(reads, reached)
  return { zones: zones.map(({ name }) => name), revision, position, state, names }
}

/** A CIDR stands for the reverse zones that cover it, as when they were added. */
function zoneNamesOf(text: string): string[] {
  const cidr = parseCidr(text)
  return isFailure(cidr) ? [text] : reverseZoneNamesOf(cidr)
}

/** @returns null if the changes cannot be told name by name */
function follow(
  { view, service }: Access,
  zones: readonly Zone[],
  since: ChangePosition,
  terms: SetTerms,
): Progress | null {
  const { reads } = view
  const changes = changesAfter(reads, since)
  if (changes === null) return null
  const { clock } = service.internal
  const deadlineMs = clock.monotonicMs() + BUSY_MS_MAX
  const zoneIds = new Set(zones.map(({ id }) => id))
  const names = new Map<string, NameSets>()
  for (const [index, change] of changes.entries()) {
    if (affectsManyNames(change, zones) || mayChangeManagers(change, zoneIds)) return null
    for (const name of namesIn(change, reads.zones(), terms.leases)) {
      const zone = reads.zones().longestFor(name)
      if (zone !== null && zoneIds.has(zone.id) && !names.has(name))
        names.set(name, setsAt(reads, zone, name, terms))
    }
    const isLate = index + 1 < changes.length && clock.monotonicMs() > deadlineMs
    if (isLate || index + 1 === CHANGES_MAX)
      return { state: 'more', reached: change, names: [...names.values()] }
  }
  const reached = { revision: view.appliedIndex(), n: WHOLE_REVISION }
  return { state: 'current', reached, names: [...names.values()] }
}

function changesAfter(
  reads: Reads,
  since: ChangePosition,
): readonly (Change & ChangePosition)[] | null {
  const firstWanted = since.n === WHOLE_REVISION ? since.revision + 1 : since.revision
  try {
    return firstWanted < reads.oldestRevision() ? null : reads.changesAfter(since, CHANGES_MAX)
  } catch (error) {
    if (error instanceof DamagedHistoryError) return null
    throw error
  }
}

/** A delegation hides all names below it, and a host's PTR record is found through the tree of networks. */
function affectsManyNames(
  { entity, action, before, after }: Change,
  zones: readonly Zone[],
): boolean {
  const images = [before, after].filter(image => image !== null)
  if (entity === 'record')
    return images.some(image => image.type === 'NS' && zones.some(({ id }) => id === image.zone_id))
  // A new network takes over the hosts in it, so their records stay as they are.
  if (entity !== 'network' || action === 'network.created') return false
  const hasSamePlace = before?.cidr === after?.cidr && before?.vrf_id === after?.vrf_id
  return !hasSamePlace && images.some(image => zones.some(zone => overlaps(zone, image)))
}

/** Whether a set is a manager's depends on the present rights of the user who chose its name. */
function mayChangeManagers(
  { entity, before, after }: Change,
  zoneIds: ReadonlySet<number>,
): boolean {
  if (entity === 'grant')
    return [before, after].some(
      image =>
        image?.scope_kind === 'zone' &&
        image.level === 'manage' &&
        zoneIds.has(Number(image.scope_id)),
    )
  if ((entity !== 'user' && entity !== 'team') || before === null) return false
  return ['role', 'groups', 'user_ids'].some(
    field => !isDeepStrictEqual(before[field], after?.[field]),
  )
}

function overlaps(zone: Zone, network: Image): boolean {
  const cidr = parseCidr(String(network.cidr))
  if (isFailure(cidr) || network.vrf_id !== zone.vrfId) return false
  return cidrsOfZone(zone).some(own => cidrContains(own, cidr) || cidrContains(cidr, own))
}

function* namesIn(
  { entity, before, after }: Change,
  zones: ZoneView,
  leases: boolean,
): Generator<string> {
  for (const image of [before, after]) {
    if (image === null) continue
    if (entity === 'record') yield String(image.name)
    const host = entity === 'allocation' ? publisherOf(image) : null
    const isLeftOut = !leases && image.dhcp === true && image.is_named !== true
    if (host === null || host.hostname === null || isLeftOut) continue
    for (const { name } of recordsOf(host, zones, () => false)) yield name
    // An address that the zone does not publish can still be the other address of a host that it does.
    const fullName = fqdnOf(withBothRecords(host), zones) ?? dnsNameOf(host.hostname)
    if (fullName !== null) yield fullName
    // The host may have had a PTR record that a zone added since then would hide.
    const reverseName = reverseNameOf({ ...host, prefixLength: addressBits(host.family) })
    if (zones.longestFor(reverseName)?.vrfId === host.vrfId) yield reverseName
  }
}

function formatPosition(reads: Reads, { revision, n }: ChangePosition): string {
  const newest = reads.chainHead().revision
  return [revision, n, newest, reads.revisionTimeMs(newest) ?? 0].join('-')
}

/** @returns null if the position belongs to another history, or to a part that has been pruned */
function parsePosition(reads: Reads, text: string): ChangePosition | null {
  const [revision = 0, n = 0, newest = 0, timeMs] = text.split('-').map(Number)
  const isSameHistory = (reads.revisionTimeMs(newest) ?? 0) === timeMs
  return isSameHistory ? { revision, n: Math.min(n, WHOLE_REVISION) } : null
}
