// The part of a plan that only a source's run has: which entries the source may change, which are missing, and which
// it removes.
import {
  type Cidr,
  cidrContains,
  claimText,
  formatAddress,
  formatCidr,
  holdersOf,
  type ImportCommand,
  isDhcpLease,
  isSingleAddress,
  type Reservation,
} from '../../../ledger/index.js'
import { timestamp } from '../../../lib/index.js'
import { type Clause, clause, isClause, type Sentence } from '../../clauses/clause.js'
import type { PackedRows } from '../../packed-rows.js'
import type { RowType } from '../../rows.js'
import type { NetworkPlanner } from '../networks/networks.js'
import type { VrfPlanner } from '../networks/vrfs.js'
import type { PlannedRow, Step } from '../types.js'
import { type Verdict, withFirstStep } from '../verdict.js'
import { type Matches, requireEnoughMatches } from './guards.js'
import { ListedPlaces } from './listed-places.js'
import type { SourceEntry, SourceTerms } from './types.js'
import type { VpcPlacement } from './vpc-placement.js'

/** What an entry's row will say, and the step that comes with that. */
type Mark = { readonly entry: SourceEntry; readonly command: ImportCommand; readonly why: Clause }

export class SourcePlan {
  readonly #listed: ListedPlaces
  /** By `keyOf`, the marks that no row has taken yet. */
  readonly #marks = new Map<string, Mark>()
  /** The rows of the entries that are missing or are removed. */
  readonly #unlisted: { readonly entry: SourceEntry; readonly verdict: Verdict }[] = []
  #isComplete: boolean

  /** @param fileRows as they were read, before any VPC was refused */
  constructor(
    private readonly terms: SourceTerms,
    private readonly fileRows: PackedRows,
    readonly vpcs: VpcPlacement,
    private readonly networks: NetworkPlanner,
    vrfs: VrfPlanner,
  ) {
    this.#listed = new ListedPlaces(networks, vrfs)
    this.#isComplete = terms.isComplete
  }

  /** Call it before any network is planned, because the rows are planned without what is removed. @throws ListingRefused */
  *match(): Generator<null> {
    yield* this.#listed.read(this.fileRows)
    this.#isComplete &&= !this.#listed.hasUnplacedRows
    const matches: Matches = { owned: 0, listed: 0, newlyMissing: 0 }
    /** By the id of each of the source's networks, whether it is listed. */
    const ownNetworks = new Map<number | null, boolean>()
    for (const entry of this.terms.ownedEntries()) {
      yield null
      if (entry === null) continue
      const { kind, stored } = entry
      if (kind === 'reservation' && this.#givesWayToVpc(stored)) {
        this.#remove(entry, clause('row-vpc-fits'))
        continue
      }
      const isListed = this.#listed.has(entry) || this.#protectsRefusedVpc(entry)
      const stays = isListed || this.#listed.mayBeLeftOut(entry)
      if (kind === 'network') ownNetworks.set(stored.id, stays)
      if (isListed) this.#clearMark(entry)
      // A cloud's own addresses are a part of their subnet. They are neither counted nor reported apart from it.
      const isPart = kind === 'reservation' && stored.isCloud && ownNetworks.has(stored.networkId)
      if (isPart && (stays || !ownNetworks.get(stored.networkId))) continue
      matches.owned++
      if (isListed) matches.listed++
      if (stays) continue
      if (this.#isComplete && stored.missingSinceMs === undefined) matches.newlyMissing++
      this.#planUnlisted(entry)
    }
    if (!this.terms.force) requireEnoughMatches(this.terms.name, matches)
  }

  /** Whether a row may change the entry. With `adopt`, this plans the adoption of an entry that the source can take. */
  claim(entry: SourceEntry): boolean {
    if (this.owns(entry.stored)) return true
    if (!this.terms.adopt || !this.#mayAdopt(entry)) return false
    const command = stepOn('source.adopt', entry)
    this.#marks.set(keyOfEntry(entry), { entry, command, why: clause('row-adopted') })
    return true
  }

  owns({ sourceId }: SourceEntry['stored']): boolean {
    return sourceId === this.terms.id
  }

  /** Passes on planned rows, and adds to each the mark of its entry. */
  *withMarks(vrf: string, planned: Iterable<PlannedRow>): Generator<PlannedRow> {
    for (const row of planned) {
      const mayHaveMark = this.#marks.size > 0 && row.result !== 'refused' && row.result !== 'add'
      const key = mayHaveMark ? keyOf(row.type, vrf, row.value) : ''
      const mark = this.#marks.get(key)
      this.#marks.delete(key)
      yield mark === undefined ? row : { ...row, ...withFirstStep(row, mark.command, mark.why) }
    }
  }

  /** The rows of the entries that have none in the listing. @returns the notes on the listing */
  *finish(): Generator<PlannedRow, Clause[]> {
    for (const { entry, command, why } of this.#marks.values())
      yield rowOf(entry, { result: 'change', reason: [why], step: { phase: 'source', command } })
    // A network can be deleted only after those inside it.
    const depthOf = ({ kind, stored }: SourceEntry) =>
      kind === 'network' ? stored.prefixLength : 129
    this.#unlisted.sort((one, other) => depthOf(other.entry) - depthOf(one.entry))
    for (const { entry, verdict } of this.#unlisted) yield rowOf(entry, verdict)
    return this.#isComplete ? [] : [clause('row-listing-incomplete')]
  }

  #mayAdopt(entry: SourceEntry): boolean {
    if (this.terms.hasSource(entry.stored) || !this.#listed.has(entry)) return false
    if (entry.kind === 'reservation') return true
    const isLease = entry.kind === 'allocation' && isDhcpLease(entry.stored)
    return !isLease && holdersOf(entry.stored).length === 0
  }

  #clearMark(entry: SourceEntry): void {
    if (entry.stored.missingSinceMs === undefined) return
    const command = stepOn('source.mark-listed', entry)
    this.#marks.set(keyOfEntry(entry), { entry, command, why: clause('row-listed-again') })
  }

  #planUnlisted(entry: SourceEntry): void {
    const { nowMs, pruneAfterMs } = this.terms
    const { missingSinceMs } = entry.stored
    if (missingSinceMs === undefined && !this.#isComplete) return
    const sinceMs = missingSinceMs ?? nowMs
    const since = clause('row-not-listed', { time: timeText(sinceMs) })
    const mayPrune = pruneAfterMs !== null && this.#isComplete
    const isDue = mayPrune && Math.max(0, nowMs - sinceMs) >= pruneAfterMs
    const whyNot = this.networks.refused.whyNotRemoved(entry.kind, entry.stored.id)
    if (isDue && whyNot === null) {
      this.#remove(entry, since)
      return
    }
    const reason: Clause[] = [since]
    if (whyNot !== null) reason.push(clause('row-stays'), whyNot)
    else if (mayPrune)
      reason.push(clause('row-removed-after', { time: timeText(sinceMs + pruneAfterMs) }))
    const step: Step | null =
      missingSinceMs === undefined
        ? { phase: 'source', command: stepOn('source.mark-missing', entry) }
        : null
    this.#unlisted.push({ entry, verdict: { result: 'missing', reason, step } })
  }

  #remove(entry: SourceEntry, why: Clause): void {
    const { kind, stored } = entry
    const { released, cancelled, deleted } = this.networks
    const removed = { allocation: released, reservation: cancelled, network: deleted }
    removed[kind].add(stored.id)
    const phase = kind === 'network' ? 'prune' : 'source'
    const step: Step = { phase, command: stepOn('source.remove', entry) }
    this.#unlisted.push({ entry, verdict: { result: 'remove', reason: [why], step } })
  }

  /** Whether an earlier run has reserved it for a VPC that is still refused. */
  #protectsRefusedVpc({ kind, vrf, stored }: SourceEntry): boolean {
    if (kind !== 'reservation' || stored.isCloud || vrf !== this.vpcs.vrf) return false
    return this.vpcs.refused.some(({ cidr }) => cidrContains(cidr, stored))
  }

  /** Whether an earlier run has reserved it for a refused VPC, and a listed network now takes its place. */
  #givesWayToVpc(stored: Reservation): boolean {
    const { vrf, accepted } = this.vpcs
    const { state, refused } = this.networks
    if (stored.isCloud || accepted.length === 0 || stored.vrfId !== state.vrfIdOf(vrf)) return false
    if (refused.whyNotRemoved('reservation', stored.id) !== null) return false
    const entry = { kind: 'reservation', vrf, stored } as const
    if (this.#listed.has(entry)) return false
    const overlapping = accepted.filter(cidr => overlap(cidr, stored))
    if (!this.#protectsRefusedVpc(entry)) return overlapping.length > 0
    const isNew = (cidr: string): boolean =>
      state.network(vrf, cidr) === null && refused.whyNotMade(vrf, cidr) === null
    return overlapping.map(cidr => formatCidr(cidr)).some(isNew)
  }
}

/** Whether a row that is left out reports a difference between the listing and an entry. */
export function reportsDifference([first]: Sentence): boolean {
  const codes = ['row-exists', 'row-in-use', 'row-in-use-as'] as const
  return first !== undefined && codes.some(code => isClause(first, code))
}

function stepOn(
  type: 'source.adopt' | 'source.mark-missing' | 'source.mark-listed' | 'source.remove',
  { kind, stored }: SourceEntry,
): ImportCommand {
  return { type, kind, id: stored.id, ifRevision: stored.revision }
}

function overlap(one: Cidr, other: Cidr): boolean {
  return cidrContains(one, other) || cidrContains(other, one)
}

/** Such as `2027-01-10 08:30 UTC`. */
function timeText(ms: number): string {
  return `${timestamp(ms).slice(0, 16).replace('T', ' ')} UTC`
}

function shownAs({ kind, stored }: SourceEntry): { type: RowType; value: string } {
  if (kind === 'network') return { type: 'network', value: formatCidr(stored) }
  if (kind === 'allocation')
    return { type: stored.kind === 'address' ? 'address' : 'range', value: claimText(stored) }
  const ip = formatAddress(stored.family, stored.first)
  return { type: 'reservation', value: isSingleAddress(stored) ? ip : formatCidr(stored) }
}

function keyOf(type: RowType, vrf: string, value: string): string {
  return `${type} ${value} ${vrf}`
}

function keyOfEntry(entry: SourceEntry): string {
  const { type, value } = shownAs(entry)
  return keyOf(type, entry.vrf, value)
}

/** The row number 0 says that the listing has no row for the entry. */
function rowOf(entry: SourceEntry, verdict: Verdict): PlannedRow {
  return { row: 0, sheet: null, ...shownAs(entry), changes: [], cells: null, ...verdict }
}
