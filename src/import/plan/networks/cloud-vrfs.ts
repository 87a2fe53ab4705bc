// A listing of a single VPC normally goes into the target VRF. If an earlier import has reserved its CIDR there, the
// ledger would refuse its networks, so the VPC goes into its own VRF, as it does in a listing of several.

import {
  addressBits,
  type Cidr,
  cidrContains,
  isSingleAddress,
  lastAddress,
} from '../../../ledger/index.js'
import { fitToStoredFields } from '../../cells/field-limits.js'
import { type Clause, clause } from '../../clauses/clause.js'
import { PackedRows, RowPacker } from '../../packed-rows.js'
import type { ItemRow } from '../../rows.js'
import type { PlanningState } from '../types.js'
import { cloudNetworksOf, isCloudReservation } from './cloud-networks.js'
import { VrfNames } from './vrf-names.js'

/** @returns the same rows if no cloud network has to move. Yields null so that other work can run. */
export function* separateReservedClouds(
  rows: PackedRows,
  state: PlanningState,
  targetName: string,
): Generator<null, PackedRows> {
  let target: string | undefined
  const vrfByRow = new Map<string, string>()
  const moving = new Set<string>()
  for (const { row, item, cidr } of cloudNetworksOf(rows)) {
    yield null
    if (item.vrf !== null || !item.cloudVrf) continue
    target ??= new VrfNames(state).resolve(targetName)[0] ?? targetName
    vrfByRow.set(`${row.row} ${row.sheet}`, item.cloudVrf)
    const isNew = state.network(target, item.cidr) === null
    if (isNew && isBlocked(state, target, cidr)) moving.add(item.cloudVrf)
  }
  if (target === undefined || moving.size === 0) return rows
  const packer = new RowPacker()
  for (const [, row] of rows.all()) {
    const vrf = vrfByRow.get(`${row.row} ${row.sheet}`)
    const moves = 'item' in row && vrf !== undefined && moving.has(vrf)
    packer.add(moves ? movedRow(row, vrf, target) : row)
    yield null
  }
  return new PackedRows(packer.finish())
}

/** A new network adopts smaller reservations, unless they are just its first or last address. */
function isBlocked(state: PlanningState, vrf: string, cidr: Cidr): boolean {
  const { family } = cidr
  return [cidr.first, lastAddress(cidr)].some((first: bigint): boolean => {
    const found = state.firstReservation(vrf, { family, first, prefixLength: addressBits(family) })
    if (found === null || !isCloudReservation(found)) return false
    return cidrContains(found, cidr) || isSingleAddress(found)
  })
}

function movedRow(row: ItemRow, vrf: string, target: string): ItemRow {
  const { item } = fitToStoredFields({ ...row.item, vrf })
  const why: Clause[] =
    item.type === 'network' ? [clause('row-cloud-moved', { name: item.vrf, vrf: target })] : []
  return { ...row, item, notes: [...row.notes, ...why] }
}
