// Plans entries found only in our own exports: address pools, allocated blocks and reserved CIDRs.
import {
  type AddressRange,
  type Cidr,
  DEFAULT_VRF_NAME,
  formatCidr,
  networkRange,
  rangeContains,
  usableRange,
} from '../../ledger/index.js'
import type { BlockItem, IpPoolItem, ReservedCidrItem } from '../rows.js'
import { cidrFrom, type NetworkPlanner } from './networks.js'
import { overlapVerdict } from './overlaps.js'
import { PlannedRanges } from './ranges.js'
import { withRequiredFields } from './required-fields.js'
import { blockStep, reserveStep } from './steps.js'
import type { PlanningState } from './types.js'
import { addVerdict, leftOut, refused, unchangedVerdict, type Verdict } from './verdict.js'

export class PrefixPlanner {
  /** The blocks planned so far, by VRF and network. */
  readonly #blocks = new Map<string, PlannedRanges>()
  /** Pool name → row number. */
  readonly #pools = new Map<string, number>()

  constructor(
    /** What exists before the import. */
    readonly state: PlanningState,
    /** Finds the networks that the import creates (`findPlanned`) and those that already exist (`known`). */
    readonly networks: NetworkPlanner,
  ) {}

  /** An address pool is created, and undone, in the same step as its network, so this row has no step of its own. */
  pool(row: number, vrf: string, { name, network, strategy, description }: IpPoolItem): Verdict {
    if (this.state.network(vrf, network)?.pool?.name === name) return unchangedVerdict()
    if (vrf !== DEFAULT_VRF_NAME) return refused('pools of addresses lie in the default VRF')
    if (this.state.hasIpPool(name)) return refused(`another network has a pool named ${name}`)
    const otherRow = this.#pools.get(name)
    if (otherRow !== undefined) return refused(`row ${otherRow} has a pool of the same name`)
    const newNetwork = this.networks.findPlanned(vrf, network)
    if (newNetwork === null)
      return leftOut(`the network already exists; ipam pool create gives it the pool ${name}`)
    if (newNetwork.command.pool !== undefined)
      return refused(`it has the pool ${newNetwork.command.pool.name}`)
    this.#pools.set(name, row)
    newNetwork.command = { ...newNetwork.command, pool: { name, strategy, description } }
    return { result: 'add', reason: `its pool ${name}`, step: null }
  }

  /** New networks inside the block do not conflict, as they are created after it. */
  block(row: number, vrf: string, item: BlockItem): Verdict {
    const [cidr, parent] = [cidrFrom(item.cidr), cidrFrom(item.network)]
    const range = networkRange(cidr)
    if (cidr.family !== parent.family || !rangeContains(networkRange(parent), range))
      return refused(`it does not lie in ${item.network}`)
    const known = this.state.network(vrf, item.network)
    // A holder is whatever already occupies an address in the range.
    const [holder] = known === null ? [] : this.state.holders(known, range, 1)
    if (holder !== undefined) return overlapVerdict(holder, cidr.family, range, item)
    const made = this.networks.findPlanned(vrf, item.network)
    const pool = known?.pool ?? made?.command.pool
    const hosts = known === null ? (made?.cidr ?? parent) : this.networks.hostCidrOf(known)
    if (pool === undefined && !rangeContains(usableRange(hosts), range))
      return refused(
        `it has the first or last address of ${item.network}, which only a pool gives out`,
      )
    const key = `${vrf} ${item.network}`
    const blocks = this.#blocks.get(key) ?? new PlannedRanges()
    this.#blocks.set(key, blocks)
    const overlappingRow = blocks.take({ row, ...range })
    if (overlappingRow !== null)
      return refused(`some of it is in the block of row ${overlappingRow}`)
    return withRequiredFields(this.state, addVerdict(blockStep(vrf, item, parent)))
  }

  /** @returns the row of a new block in this network that overlaps the range, or null */
  blockAt(vrf: string, network: Cidr, range: AddressRange): number | null {
    if (this.#blocks.size === 0) return null
    return this.#blocks.get(`${vrf} ${formatCidr(network)}`)?.rowAt(range) ?? null
  }

  /** A reserved CIDR needs no enclosing network, and may contain addresses that are already reserved. */
  reservation(vrf: string, item: ReservedCidrItem): Verdict {
    const cidr = cidrFrom(item.cidr)
    if (this.state.hasExactReservation(vrf, cidr)) return unchangedVerdict()
    const range = networkRange(cidr)
    const enclosing = this.networks.at(vrf, { family: cidr.family, value: cidr.first })
    if (enclosing !== null && enclosing.cidr.prefixLength >= cidr.prefixLength)
      return refused(`the network ${formatCidr(enclosing.cidr)} is in it`)
    const holder = this.networks.holderAt(vrf, cidr.family, range, enclosing)
    if (holder === undefined || holder.kind === 'reservation')
      return withRequiredFields(this.state, addVerdict(reserveStep(vrf, item)))
    return refused('some of it is in use here')
  }
}
