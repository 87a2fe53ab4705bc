// Plans the entries of a source that its listing no longer has in any form: they become missing, or are removed.
import {
  type Cidr,
  formatCidr,
  gatewayOf,
  type ImportCommand,
  networkRange,
  rangesOverlap,
  usableRange,
} from '../../../ledger/index.js'
import { timestamp } from '../../../lib/index.js'
import { addressFrom } from '../../address-from.js'
import { type Clause, clause } from '../../clauses/clause.js'
import { withoutRanges } from '../addresses/ranges.js'
import { mayBeGateway, type NetworkPlanner } from '../networks/networks.js'
import type { PlannedRow, Step } from '../types.js'
import type { Verdict } from '../verdict.js'
import { gatewayRemoval, rowOf, spanOfEntry, stepOn } from './entry-rows.js'
import type { ListedNetwork, ListedPlaces } from './listed-places.js'
import { SpanIndex } from './span-index.js'
import type { SourceEntry, SourceTerms } from './types.js'
import type { VpcPlacement } from './vpc-placement.js'

export class UnlistedEntries {
  readonly #rows: { readonly entry: SourceEntry; readonly verdict: Verdict }[] = []
  /** The networks, blocks and reserved CIDRs that are pruned. */
  readonly #prunedCidrs = new SpanIndex<SourceEntry>()

  constructor(
    private readonly terms: SourceTerms,
    private readonly networks: NetworkPlanner,
    private readonly listed: ListedPlaces,
    private readonly vpcs: VpcPlacement,
  ) {}

  get isComplete(): boolean {
    return this.terms.isComplete && !this.listed.hasUnplacedRows
  }

  /** Whether the run may free the entry's addresses, if it is not listed. */
  isDue({ stored }: SourceEntry): boolean {
    const { nowMs, pruneAfterMs } = this.terms
    const missingMs = Math.max(0, nowMs - (stored.missingSinceMs ?? nowMs))
    return pruneAfterMs !== null && this.isComplete && missingMs >= pruneAfterMs
  }

  /** @param whyNeeded keeps the entry from being removed */
  plan(entry: SourceEntry, whyNeeded: Clause | null = null): void {
    const isMarked = entry.stored.missingSinceMs !== undefined
    if (!isMarked && !this.isComplete) return
    const cidr = cidrOf(entry)
    const whyNot =
      whyNeeded ??
      this.networks.refused.whyNotRemoved(entry.kind, entry.stored.id) ??
      (cidr && this.#refusedNetworkAt(entry.vrf, cidr))
    if ((this.isDue(entry) || this.#obstructsOuter(entry)) && whyNot === null) {
      this.remove(entry, this.#since(entry))
      if (cidr !== null) this.#prunedCidrs.add(entry.vrf, spanOfEntry(entry), entry)
      return
    }
    const step: Step | null = isMarked
      ? null
      : { phase: 'source', command: stepOn('source.mark-missing', entry) }
    this.#rows.push({ entry, verdict: this.#missing(entry, whyNot, step) })
  }

  remove(entry: SourceEntry, why: Clause): void {
    const { kind, stored } = entry
    const { released, cancelled, deleted } = this.networks
    const removed = { allocation: released, reservation: cancelled, network: deleted }
    removed[kind].add(stored.id)
    const isEarly = kind !== 'network' || this.#blocksGatewayOfResized(entry.vrf, stored)
    if (kind === 'network' && isEarly) this.networks.deletedEarly.add(stored.id)
    const phase = isEarly ? 'source' : 'prune'
    const step: Step = {
      phase,
      command: stepOn('source.remove', entry),
      ...this.#keepingGateway(entry),
    }
    this.#rows.push({ entry, verdict: { result: 'remove', reason: [why], step } })
  }

  /** The planner has refused the row of a new network. What that overlaps stays when the listing is planned again. */
  keepAround(vrf: string, cidr: Cidr): void {
    const pruned = this.#prunedCidrs.overlapping(vrf, { ...cidr, ...networkRange(cidr) })
    if (pruned.length === 0 || this.networks.state.network(vrf, formatCidr(cidr)) !== null) return
    for (const { kind, stored } of pruned)
      this.networks.refused.keepEntry(kind, stored.id, overlapsRefused(cidr))
  }

  /** @param rest is left of a range after other rows have taken its addresses, and is marked as missing by their steps */
  restRow(rest: SourceEntry, command: ImportCommand): PlannedRow {
    if (!this.isDue(rest)) return rowOf(rest, this.#missing(rest, null, null))
    const step: Step = { phase: 'scope', command }
    return rowOf(rest, { result: 'remove', reason: [this.#since(rest)], step })
  }

  /** @param isLate whether the entry can be removed only after the steps of the addresses */
  *rows(isLate: (entry: SourceEntry) => boolean): Generator<PlannedRow> {
    // A network can be deleted only after those inside it.
    const depthOf = ({ kind, stored }: SourceEntry) =>
      kind === 'network' ? stored.prefixLength : 129
    this.#rows.sort((one, other) => depthOf(other.entry) - depthOf(one.entry))
    for (const { entry, verdict } of this.#rows) {
      const { step } = verdict
      const isDeferred = step?.phase === 'prune' && isLate(entry)
      yield rowOf(entry, isDeferred ? { ...verdict, step: { ...step, phase: 'scope' } } : verdict)
    }
  }

  /**
   * Whether a listed network around this one needs its addresses for a gateway, or its first or last address for a row.
   * It then gives way at once, which frees nothing, because that network gets its addresses.
   */
  #obstructsOuter(entry: SourceEntry): boolean {
    const { kind, vrf, stored } = entry
    if (kind !== 'network') return false
    const outer = this.listed
      .networksAt(vrf, stored)
      .filter(({ cidr }) => cidr.prefixLength < stored.prefixLength)
    const { family } = stored
    const edges = withoutRanges(networkRange(stored), [usableRange(stored)])
    const hasRowAtEdge = edges.some(edge => this.listed.hasRowIn(vrf, { family, ...edge }))
    return outer.some(
      ({ gateway }) =>
        hasRowAtEdge || (gateway !== null && mayBeGateway(addressFrom(gateway), stored)),
    )
  }

  /** Whether the network has the address of a gateway that the network around it gets as a part of its resize. */
  #blocksGatewayOfResized(vrf: string, cidr: Cidr): boolean {
    const { resized, state } = this.networks
    const hasGateway = ({ cidr: outer, gateway }: ListedNetwork): boolean =>
      outer.prefixLength < cidr.prefixLength &&
      gateway !== null &&
      mayBeGateway(addressFrom(gateway), cidr)
    if (resized.size === 0 || !this.listed.networksAt(vrf, cidr).some(hasGateway)) return false
    return state.surroundings(vrf, formatCidr(cidr), 0).containing.some(({ id }) => resized.has(id))
  }

  /** A gateway that is taken away stays reserved, so its address is protected until a row or a network takes it. */
  #keepingGateway({ kind, vrf, stored }: SourceEntry): Pick<Step, 'first'> {
    const gateway = kind === 'network' ? gatewayOf(stored) : null
    if (gateway === null) return {}
    if (!this.listed.covers(vrf, { family: stored.family, first: gateway, last: gateway }))
      return {}
    return { first: [gatewayRemoval(stored.id)] }
  }

  /** A refused network may be this entry in another size, so its addresses are still in use. */
  #refusedNetworkAt(vrf: string, cidr: Cidr): Clause | null {
    const range = networkRange(cidr)
    const isOverlapping = (other: Cidr): boolean =>
      other.family === cidr.family && rangesOverlap(networkRange(other), range)
    const found =
      this.listed
        .networksAt(vrf, cidr)
        .find(({ text }) => this.networks.refused.whyNotMade(vrf, text) !== null) ??
      (vrf === this.vpcs.vrf ? this.vpcs.refused.find(vpc => isOverlapping(vpc.cidr)) : undefined)
    return found === undefined ? null : overlapsRefused(found.cidr)
  }

  #missing(entry: SourceEntry, whyNot: Clause | null, step: Step | null): Verdict {
    const { nowMs, pruneAfterMs } = this.terms
    const reason = [this.#since(entry)]
    if (whyNot !== null) reason.push(clause('row-stays'), whyNot)
    else if (pruneAfterMs !== null && this.isComplete) {
      const time = timeText((entry.stored.missingSinceMs ?? nowMs) + pruneAfterMs)
      reason.push(clause('row-removed-after', { time }))
    }
    return { result: 'missing', reason, step }
  }

  #since({ stored }: SourceEntry): Clause {
    return clause('row-not-listed', { time: timeText(stored.missingSinceMs ?? this.terms.nowMs) })
  }
}

/** @returns null for a single address or a range */
function cidrOf(entry: SourceEntry): Cidr | null {
  const { family, first, prefixLength } = entry.stored
  const { last } = spanOfEntry(entry)
  const isCidr = prefixLength !== null && (entry.kind === 'network' || first < last)
  return isCidr ? { family, first, prefixLength } : null
}

function overlapsRefused(cidr: Cidr): Clause {
  return clause('row-overlaps-refused', { cidr: formatCidr(cidr) })
}

/** Such as `2027-01-10 08:30 UTC`. */
function timeText(ms: number): string {
  return `${timestamp(ms).slice(0, 16).replace('T', ' ')} UTC`
}
