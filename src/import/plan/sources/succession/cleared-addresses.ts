// The addresses that the networks of a listing need from the source's other entries. Their steps precede those of the
// networks, so that no range lies across a new network's edge, and no gateway is free or reserved when it is set.
import {
  addressBits,
  formatAddress,
  type ReplaceStep,
  type Span,
} from '../../../../ledger/index.js'
import { clause } from '../../../clauses/clause.js'
import { emptyAddress } from '../../../rows.js'
import { claimStep } from '../../steps.js'
import type { PlannedRow, PlanningState } from '../../types.js'
import type { Verdict } from '../../verdict.js'
import { spanOfEntry } from '../entry-rows.js'
import type { ListedPlaces } from '../listed-places.js'
import type { SourceEntry } from '../types.js'
import { placeKey } from './host-pairs.js'

export class ClearedAddresses {
  readonly rows: PlannedRow[] = []
  /** By their `placeKey`. */
  readonly #routers = new Set<string>()

  constructor(
    private readonly listed: ListedPlaces,
    private readonly state: PlanningState,
  ) {}

  hasEdgeIn({ kind, vrf, stored }: SourceEntry): boolean {
    return kind === 'allocation' && this.listed.edgesIn(vrf, stored).length > 0
  }

  /** Whether a step already allocates the address to a router. */
  hasRouter(place: string): boolean {
    return this.#routers.has(place)
  }

  /** Plans the steps for an entry that gives way. @returns the addresses that they take */
  takeFrom(entry: SourceEntry): Span[] {
    const { kind, vrf, stored } = entry
    const { family } = stored
    const edges = kind === 'allocation' ? this.listed.edgesIn(vrf, stored) : []
    const routers = this.listed
      .routersIn(vrf, spanOfEntry(entry))
      .filter(value => this.#isTakenOut(entry, value))
    for (const value of edges) {
      const ip = formatAddress(family, value)
      const step = { phase: 'source', command: { type: 'source.clear', vrf, ip } } as const
      this.#addRow(ip, { result: 'remove', reason: [clause('row-edge-of-network')], step })
    }
    for (const value of routers) {
      const ip = formatAddress(family, value)
      const router = claimStep(vrf, { ...emptyAddress, ip, description: 'Gateway' }).command
      const named = kind === 'reservation' && { reservationIds: [stored.id] }
      const command = { type: 'source.replace', step: router, ...named } as ReplaceStep
      const step = { phase: 'source', command } as const
      this.#addRow(ip, { result: 'change', reason: [clause('row-router')], step })
      this.#routers.add(placeKey(vrf, { family, value }))
    }
    return [...edges, ...routers].map(value => ({ family, first: value, last: value }))
  }

  /** A listed range keeps a router's address, unless the source makes that its network's gateway. */
  #isTakenOut({ vrf, stored }: SourceEntry, value: bigint): boolean {
    const { family, sourceId } = stored
    if (!this.listed.hasRowIn(vrf, { family, first: value, last: value })) return true
    const ip = formatAddress(family, value)
    return this.listed
      .networksAt(vrf, { family, first: value, prefixLength: addressBits(family) })
      .filter(({ gateway }) => gateway === ip)
      .map(({ text }) => this.state.network(vrf, text))
      .some(known => known === null || known.sourceId === sourceId)
  }

  #addRow(value: string, verdict: Verdict): void {
    const place = { row: 0, sheet: null, type: 'address', value } as const
    this.rows.push({ ...place, changes: [], cells: null, ...verdict })
  }
}
