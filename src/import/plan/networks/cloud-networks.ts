// Protects the networks of an AWS or Azure listing. A listing may put each VPC into a VRF of its own, so the import
// also reserves their CIDRs in the target VRF, where the next free subnet would otherwise be a live network.

import {
  type Cidr,
  CLOUD_REASON_PREFIX,
  cidrContains,
  formatCidr,
  type Reservation,
} from '../../../ledger/index.js'
import { excerptOf } from '../../cells/field-limits.js'
import { type Clause, clause } from '../../clauses/clause.js'
import { CLOUD_PARTS_MAX, CLOUD_RESERVATIONS_MAX } from '../../limits.js'
import type { PackedRows } from '../../packed-rows.js'
import type { ItemRow, NetworkItem, ReservedCidrItem } from '../../rows.js'
import { reserveStep } from '../steps.js'
import type { PlannedRow } from '../types.js'
import { addVerdict, leftOut, plannedRow, unchangedVerdict, type Verdict } from '../verdict.js'
import { freePartsOf, hasNetwork } from './free-parts.js'
import { cidrFrom, type NetworkPlanner } from './networks.js'
import type { VrfPlanner } from './vrfs.js'

/** Stored reservations are recognized by this text, so it must not change. */
const REASON_PREFIX = `${CLOUD_REASON_PREFIX}in the VRF `

export type CloudNetwork = {
  readonly row: ItemRow
  readonly item: NetworkItem
  readonly cidr: Cidr
}

export function isCloudReservation({ reason }: Pick<Reservation, 'reason'>): boolean {
  return reason?.startsWith(REASON_PREFIX) ?? false
}

/** Yields nothing unless the file is a cloud listing. */
export function* cloudNetworksOf(rows: PackedRows): Generator<CloudNetwork> {
  for (const [, row] of rows.ofType('network')) {
    const item = row.item as NetworkItem
    if (item.cloudVrf === undefined) return
    yield { row, item, cidr: cidrFrom(item.cidr) }
  }
}

export class CloudReservations {
  #reservationsLeft: number = CLOUD_RESERVATIONS_MAX

  constructor(
    private readonly networks: NetworkPlanner,
    private readonly vrfs: VrfPlanner,
  ) {}

  /** Call it after all other rows, so that the reservations cannot use up a limit or quota that those rows need. */
  *plan(rows: PackedRows): Generator<PlannedRow | null> {
    const separated: CloudNetwork[] = []
    for (const network of cloudNetworksOf(rows)) {
      if (this.vrfs.nameHere(network.item.vrf) !== this.vrfs.nameHere(null)) separated.push(network)
      yield null
    }
    yield* this.reserve(separated)
  }

  /** Reserves the free parts of these networks in the target VRF. */
  *reserve(networks: CloudNetwork[]): Generator<PlannedRow | null> {
    // A CIDR is already covered if a larger or equal one was reserved directly in the same network of the target VRF.
    const lastByParent = new Map<string | null, Cidr>()
    for (const network of networks.sort(outerFirst)) {
      const vrf = this.vrfs.nameHere(null)
      const parent = this.networks.enclosing(vrf, network.cidr)
      const parentKey = parent && formatCidr(parent.cidr)
      const last = lastByParent.get(parentKey)
      yield null
      if (last !== undefined && cidrContains(last, network.cidr)) continue
      lastByParent.set(parentKey, network.cidr)
      yield* this.#reserve(vrf, network)
    }
  }

  *#reserve(vrf: string, network: CloudNetwork): Generator<PlannedRow | null> {
    const { row, item, cidr } = network
    const notReserved = clause('row-cloud-not-reserved', { vrf })
    const rowOfWhole = (verdict: Verdict): PlannedRow =>
      reservationRow(row, reservationOf(item, cidr), verdict)
    const fault = this.vrfs.faults.get(vrf)
    if (fault !== undefined) {
      yield rowOfWhole(leftOut(notReserved, fault))
      return
    }
    const partsMax = Math.min(CLOUD_PARTS_MAX, this.#reservationsLeft)
    const found = yield* freePartsOf(this.networks, vrf, cidr, partsMax + 1)
    if (found.length === 0) {
      const code = hasNetwork(this.networks, vrf, cidr) ? 'row-cloud-exists' : 'row-cloud-taken'
      yield rowOfWhole(unchangedVerdict(clause(code, { vrf })))
      return
    }
    for (const vrfRow of this.vrfs.missing(row, vrf)) yield optional(vrfRow, notReserved)
    const parts = found.slice(0, partsMax).sort((one, other) => Number(one.first - other.first))
    this.#reservationsLeft -= parts.length
    for (const part of parts) {
      const reservation = reservationOf(item, part)
      const reason =
        part.prefixLength === cidr.prefixLength
          ? clause('row-cloud-reserved', { vrf })
          : clause('row-cloud-part-reserved', { cidr: item.cidr, vrf })
      const verdict = addVerdict(reserveStep(vrf, reservation), reason)
      yield optional(reservationRow(row, reservation, verdict), notReserved)
    }
    if (found.length > partsMax) yield rowOfWhole(leftOut(clause('row-cloud-too-many', { vrf })))
  }
}

export function outerFirst({ cidr: one }: CloudNetwork, { cidr: other }: CloudNetwork): number {
  return (
    one.family - other.family ||
    Number(one.first - other.first) ||
    one.prefixLength - other.prefixLength
  )
}

/** Such as `10.0.0.0/16 (vpc-1)`. An Azure id is a long path that ends in the VNet's name. */
export function cloudNameOf({ cidr, cloud }: NetworkItem): string {
  const id = cloud?.vpc?.split('/').at(-1)
  return id === undefined ? cidr : `${cidr} (${excerptOf(id)})`
}

/** Whether a source has made the reservation for a free part of a refused VPC. */
export function isReservedForCloud(reason: string | null): boolean {
  return reason?.startsWith(CLOUD_REASON_PREFIX) ?? false
}

function reservationOf(network: NetworkItem, part: Cidr): ReservedCidrItem {
  const description =
    network.cloudVrf === undefined
      ? `${CLOUD_REASON_PREFIX}${cloudNameOf(network)}`
      : `${REASON_PREFIX}${network.vrf}`
  return { type: 'reserved-cidr', vrf: null, cidr: formatCidr(part), description }
}

function reservationRow(
  { row, sheet }: ItemRow,
  item: ReservedCidrItem,
  verdict: Verdict,
): PlannedRow {
  return plannedRow({ row, sheet, item, notes: [], cells: null }, verdict)
}

function optional(row: PlannedRow, ifRefused: Clause): PlannedRow {
  return { ...row, step: row.step && { ...row.step, ifRefused } }
}
