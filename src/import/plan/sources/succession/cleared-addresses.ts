// The addresses that the networks of a listing need from the source's other entries. Their steps precede those of the
// networks, so that no range lies across a new network's edge, and no gateway is free or reserved when it is set.
import {
  addressBits,
  type ClearStep,
  formatAddress,
  gatewayOf,
  type Span,
} from '../../../../ledger/index.js'
import { type Clause, clause } from '../../../clauses/clause.js'
import type { NetworkPlanner } from '../../networks/networks.js'
import type { PlannedRow, Step } from '../../types.js'
import { spanOfEntry } from '../entry-rows.js'
import type { ListedPlaces } from '../listed-places.js'
import type { SourceEntry } from '../types.js'
import { placeKey } from './host-pairs.js'

export class ClearedAddresses {
  readonly #edges: ClearStep[] = []
  /** By their `placeKey`. Each leaves a placeholder, which ends once its address is the gateway. */
  readonly #routers = new Map<string, { readonly step: ClearStep; isGateway: boolean }>()

  constructor(
    private readonly listed: ListedPlaces,
    private readonly networks: NetworkPlanner,
  ) {}

  hasEdgeIn({ kind, vrf, stored }: SourceEntry): boolean {
    return kind === 'allocation' && this.listed.edgesIn(vrf, stored).length > 0
  }

  /** A router that does not become the gateway is allocated, which replaces its placeholder. */
  noteAllocated(place: string): void {
    const router = this.#routers.get(place)
    if (router !== undefined) router.isGateway = false
  }

  /** Plans the steps for an entry that gives way. @returns the addresses that they take */
  takeFrom(entry: SourceEntry): Span[] {
    const { kind, vrf, stored } = entry
    const { family } = stored
    const edges = kind === 'allocation' ? this.listed.edgesIn(vrf, stored) : []
    const routers = this.listed
      .routersIn(vrf, spanOfEntry(entry))
      .filter(value => this.#isTakenOut(entry, value))
    const stepAt = (value: bigint): ClearStep => ({
      type: 'source.clear',
      vrf,
      ip: formatAddress(family, value),
    })
    this.#edges.push(...edges.map(stepAt))
    const named = kind === 'reservation' && { reservationIds: [stored.id] }
    for (const value of routers) {
      const network = this.networks.state.networkAt(vrf, { family, value })
      // An address that is a gateway already needs no placeholder.
      const keepsPlace = network !== null && gatewayOf(network) !== value
      const step = { ...stepAt(value), ...named, ...(keepsPlace && { keepsPlace }) }
      this.#routers.set(placeKey(vrf, { family, value }), { step, isGateway: true })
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
      .filter(
        ({ gateway, text }) =>
          gateway === ip && this.networks.refused.whyNotMade(vrf, text) === null,
      )
      .map(({ text }) => this.networks.state.network(vrf, text))
      .some(known => known === null || known.sourceId === sourceId)
  }

  /** Call it after the last row. */
  *rows(): Generator<PlannedRow> {
    for (const command of this.#edges)
      yield rowOf(command.ip, clause('row-edge-of-network'), { phase: 'source', command })
    for (const { step, isGateway } of this.#routers.values()) {
      const { vrf, ip, keepsPlace } = step
      const removal = { type: 'source.remove-rest', vrf, first: ip, last: ip } as const
      const steps: Step =
        keepsPlace && isGateway
          ? { phase: 'scope', first: [step], command: removal }
          : { phase: 'source', command: step }
      yield rowOf(ip, clause('row-listed-gateway'), steps)
    }
  }
}

function rowOf(value: string, why: Clause, step: Step): PlannedRow {
  const place = { row: 0, sheet: null, type: 'address', value } as const
  return { ...place, result: 'remove', reason: [why], changes: [], cells: null, step }
}
