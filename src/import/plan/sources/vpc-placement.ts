// A source puts all its VPCs and VNets into one VRF. This refuses those that overlap something there, or each other,
// together with their subnets and reserved addresses.
import {
  type Cidr,
  cidrContains,
  formatCidr,
  isSingleAddress,
  networkRange,
} from '../../../ledger/index.js'
import { firstAtOrAfter } from '../../../lib/index.js'
import { addressFrom } from '../../address-from.js'
import { type Clause, clause, type Sentence } from '../../clauses/clause.js'
import { PackedRows, RowPacker } from '../../packed-rows.js'
import type { ItemRow, NetworkItem, ParsedRow } from '../../rows.js'
import { type CloudNetwork, cloudNameOf, outerFirst } from '../networks/cloud-networks.js'
import { halvesOf } from '../networks/free-parts.js'
import { cidrFrom } from '../networks/networks.js'
import type { RefusedNetworks } from '../networks/refused-networks.js'
import { VrfNames } from '../networks/vrf-names.js'
import type { PlanningState } from '../types.js'
import { textOfItem } from '../verdict.js'
import { isLink, type Vpc, VpcObstacles, vpcIdOf } from './vpc-obstacles.js'

/** One CIDR of a VPC. If the listing lacks the VPC's own row, each of its subnets stands for itself. */
type ListedVpc = CloudNetwork & Vpc & { readonly subnets: Cidr[]; readonly members: CloudNetwork[] }
type Refusal = { readonly vpc: ListedVpc; readonly why: Clause }

export type VpcPlacement = {
  /** The listing, in which the rows of the refused VPCs have their result. */
  readonly rows: PackedRows
  /** By the index in `rows`, why a row is refused. Packed rows cannot hold the ledger's refusals. */
  readonly reasons: ReadonlyMap<number, Sentence>
  readonly vrf: string
  /** The CIDRs of the refused VPCs. */
  readonly refused: readonly CloudNetwork[]
  /** The CIDRs of the other VPCs and of their subnets. */
  readonly accepted: readonly Cidr[]
}

/** Yields null so that other work can run. */
export function* placeVpcs(
  rows: PackedRows,
  state: PlanningState,
  target: { readonly vrf: string; readonly sourceId: number | null },
  refusedNetworks: RefusedNetworks,
): Generator<null, VpcPlacement> {
  const vrf = new VrfNames(state).resolve(target.vrf)[0] ?? target.vrf
  const obstacles = new VpcObstacles(state, vrf, target.sourceId)
  const established = new Set<ListedVpc>()
  const vpcs = yield* vpcsOf(rows)
  for (const vpc of vpcs) {
    if (obstacles.isEstablished(vpc)) established.add(vpc)
    yield null
  }
  const placed = new PlacedVpcs()
  const refusals: Refusal[] = []
  // A VPC that is in the plan already keeps its place against a new one.
  for (const vpc of [...established, ...vpcs.filter(one => !established.has(one))]) {
    const cidr = formatCidr(vpc.cidr)
    const rival = placed.overlapping(vpc.cidr)
    const obstacle = established.has(vpc) ? null : obstacles.find(vpc)
    const other = rival === null ? obstacle : cloudNameOf(rival.item)
    const why =
      other === null
        ? refusedNetworks.whyNotMade(vrf, cidr)
        : clause('row-vpc-overlaps', { vpc: cloudNameOf(vpc.item), other })
    if (why === null) placed.add(vpc)
    else refusals.push({ vpc, why })
    yield null
  }
  return {
    ...(refusals.length === 0 ? { rows, reasons: new Map() } : yield* withRefusals(rows, refusals)),
    vrf,
    refused: refusals.map(({ vpc }) => vpc),
    accepted: placed.all().flatMap(({ members }) => members.map(({ cidr }) => cidr)),
  }
}

/** The CIDRs whose free space is reserved. A container that equals a refused VPC would still give out subnets of it. */
export function spaceToReserve(
  { vrf, refused }: VpcPlacement,
  state: PlanningState,
): CloudNetwork[] {
  return refused.flatMap(vpc => {
    const equal = state.network(vrf, vpc.item.cidr)
    const isContainer = equal !== null && !isLink(equal) && vpcIdOf(equal) === null
    if (!isContainer || isSingleAddress(vpc.cidr)) return vpc
    return halvesOf(vpc.cidr).map(cidr => ({ ...vpc, cidr }))
  })
}

/** VPCs that do not overlap, in address order. */
class PlacedVpcs {
  readonly #byFamily = { 4: [] as ListedVpc[], 6: [] as ListedVpc[] }

  add(vpc: ListedVpc): void {
    this.#byFamily[vpc.cidr.family].splice(this.#indexOf(vpc.cidr), 0, vpc)
  }

  overlapping(cidr: Cidr): ListedVpc | null {
    const next = this.#byFamily[cidr.family][this.#indexOf(cidr)]
    return next !== undefined && next.cidr.first <= networkRange(cidr).last ? next : null
  }

  all(): ListedVpc[] {
    return [...this.#byFamily[4], ...this.#byFamily[6]]
  }

  #indexOf({ family, first }: Cidr): number {
    return firstAtOrAfter(this.#byFamily[family], first, ({ cidr }) => networkRange(cidr).last)
  }
}

/** @returns them in an order that does not depend on that of the rows */
function* vpcsOf(rows: PackedRows): Generator<null, ListedVpc[]> {
  const networks: CloudNetwork[] = []
  for (const [, row] of rows.ofType('network')) {
    const item = row.item as NetworkItem
    if (item.cloud !== undefined) networks.push({ row, item, cidr: cidrFrom(item.cidr) })
    yield null
  }
  const idOf = ({ item }: CloudNetwork): string => item.cloud?.vpc ?? ''
  const isSubnet = ({ item }: CloudNetwork): boolean => item.cloud?.kind === 'subnet'
  networks.sort(
    (one, other) =>
      outerFirst(one, other) ||
      Number(isSubnet(one)) - Number(isSubnet(other)) ||
      idOf(one).localeCompare(idOf(other), 'en'),
  )
  const vpcs: ListedVpc[] = []
  const lastById = new Map<string, ListedVpc>()
  for (const network of networks) {
    let vpc = lastById.get(idOf(network))
    if (vpc === undefined || !cidrContains(vpc.cidr, network.cidr)) {
      vpc = { ...network, id: network.item.cloud?.vpc ?? null, subnets: [], members: [] }
      vpcs.push(vpc)
      lastById.set(idOf(network), vpc)
    }
    vpc.members.push(network)
    if (isSubnet(network)) vpc.subnets.push(network.cidr)
    yield null
  }
  return vpcs
}

function* withRefusals(
  rows: PackedRows,
  refusals: readonly Refusal[],
): Generator<null, Pick<VpcPlacement, 'rows' | 'reasons'>> {
  const byPlace = new Map<string, Set<Refusal>>()
  for (const refusal of refusals)
    for (const { row } of refusal.vpc.members)
      byPlace.set(placeOf(row), (byPlace.get(placeOf(row)) ?? new Set<Refusal>()).add(refusal))
  const packer = new RowPacker()
  const reasons = new Map<number, Sentence>()
  let count = 0
  for (const [, row] of rows.all()) {
    const kept = 'item' in row ? afterRefusals(row, byPlace.get(placeOf(row)) ?? []) : row
    yield null
    if (kept === null) continue
    const isRefusedHere = kept !== row && 'reason' in kept
    if (isRefusedHere) reasons.set(count, kept.reason)
    packer.add(isRefusedHere ? { ...kept, reason: [] } : kept)
    count++
  }
  return { rows: new PackedRows(packer.finish()), reasons }
}

/** @returns null for a reserved address of a refused subnet, whose row would only repeat that of the subnet */
function afterRefusals(parsed: ItemRow, refusals: Iterable<Refusal>): ParsedRow | null {
  const { row, sheet, item, cells } = parsed
  for (const { vpc, why } of refusals) {
    if (item.type === 'reservation') {
      const { family, value: first } = addressFrom(item.ip)
      const { last } = networkRange(vpc.cidr)
      if (family === vpc.cidr.family && vpc.cidr.first <= first && first <= last) return null
    }
    if (item.type !== 'network' || !cidrContains(vpc.cidr, cidrFrom(item.cidr))) continue
    const isVpc = item.cidr === vpc.item.cidr && item.cloud?.kind === vpc.item.cloud?.kind
    const reason: Sentence = isVpc
      ? [why]
      : [clause('row-vpc-refused', { vpc: cloudNameOf(vpc.item) })]
    return {
      row,
      sheet,
      cells,
      result: 'refused',
      type: 'network',
      value: textOfItem(item),
      reason,
    }
  }
  return parsed
}

function placeOf({ row, sheet }: ItemRow): string {
  return `${row} ${sheet}`
}
