// The inventory report: one entry for each "occupant" of a subnet's addresses, which is an allocation, a hold (the
// waiting period after a release), a reservation or a gateway.

import {
  formatAddress,
  formatCidr,
  type Network,
  networkRange,
  rangeSize,
  usableRange,
} from '../../../../ledger/index.js'
import {
  isConflict,
  type Occupant,
  occupantPages,
  type Reads,
  rangeOfOccupant,
  type TimeSlicer,
} from '../../../../service/index.js'
import { timestamp } from '../../../answer/timestamps.js'
import type { Call } from '../../../call.js'
import { reservationFields } from '../addresses/address-presenter.js'
import { subnetsOf } from './reports-figures.js'
import type { InventoryStatus } from './reports-schemas.js'

/** Reading one batch takes about half a millisecond. */
const ROWS_PER_BATCH = 64
/** After this many subnets, even empty ones, the report checks whether it should pause for other requests. */
const SUBNETS_PER_CHECK = 64

/** The request's filters; null means all. */
export type InventoryFilters = {
  readonly subnetId: number | null
  readonly status: InventoryStatus | null
}

export type Entry = ReturnType<typeof entryOf>
/** An entry with its formatted address range and its network. */
export type InventoryRow = {
  readonly entry: Entry
  readonly range: string
  readonly network: Network
}

/**
 * Yields rows in batches.
 * @param slicer pauses the report now and then, so that other requests can run
 * @throws ApiError 404
 */
export async function* inventoryRows(
  call: Call,
  params: InventoryFilters,
  slicer: TimeSlicer,
): AsyncGenerator<readonly InventoryRow[], void, void> {
  let rows: InventoryRow[] = []
  let visited = 0
  for (const network of subnetsOf(call, params.subnetId)) {
    for (const occupants of occupantsOf(call, network)) {
      for (const occupant of occupants)
        if (params.status === null || filterStatus(occupant) === params.status)
          rows.push(rowOf(network, occupant))
      const pause = slicer.pauseIfDue()
      if (pause === null && rows.length < ROWS_PER_BATCH) continue
      yield rows
      rows = []
      if (pause !== null) await pause
    }
    visited += 1
    const pause = visited % SUBNETS_PER_CHECK === 0 ? slicer.pauseIfDue() : null
    if (pause !== null) await pause
  }
  yield rows
}

function occupantsOf({ view: { reads } }: Call, network: Network): Iterable<readonly Occupant[]> {
  return isEmpty(reads, network) ? [] : occupantPages(reads, network.id, networkRange(network))
}

/** Decides from the usage counters alone. They can miss occupants of a pool or a parent, so those get false. */
function isEmpty(reads: Reads, network: Network): boolean {
  const usage = reads.figures(network.id)
  if (usage === null) return true
  const countsAreConclusive =
    network.pool === null && usage.total === rangeSize(usableRange(network))
  return countsAreConclusive && usage.allocated === 0n && usage.reserved === 0n
}

function rowOf(network: Network, occupant: Occupant): InventoryRow {
  return { entry: entryOf(network, occupant), range: rangeText(network, occupant), network }
}

function entryOf(network: Network, occupant: Occupant) {
  const { family } = network
  const { first, last } = rangeOfOccupant(occupant)
  return {
    ip_address: formatAddress(family, first),
    end_ip_address: first === last ? null : formatAddress(family, last),
    subnet_id: network.id,
    subnet_network: formatCidr(network),
    status: displayStatus(occupant),
    ...detailsOf(network, occupant),
  }
}

const defaults = {
  mac_address: null as string | null,
  hostname: null as string | null,
  device_type: null as string | null,
  location: null as string | null,
  assigned_to: null as string | null,
  description: null as string | null,
  tags: [] as readonly string[],
  custom_fields: {},
  allocated_at: null as string | null,
}

/** An address on hold shows no details of its former allocation. */
function detailsOf(network: Network, occupant: Occupant) {
  switch (occupant.kind) {
    case 'allocation': {
      const { hostname, owner, description, tags, details, allocatedMs } = occupant.allocation
      return {
        mac_address: details?.mac ?? null,
        hostname,
        device_type: details?.deviceType ?? null,
        location: details?.location ?? null,
        assigned_to: owner,
        description,
        tags,
        custom_fields: details?.customFields ?? {},
        allocated_at: timestamp(allocatedMs),
        created_at: timestamp(allocatedMs),
      }
    }
    case 'hold':
      return { ...defaults, created_at: timestamp(occupant.allocation.allocatedMs) }
    case 'reservation': {
      const { holder, createdMs } = occupant.reservation
      const fields = reservationFields(occupant.reservation)
      const assigned_to = fields.assigned_to ?? holder
      return { ...defaults, ...fields, assigned_to, created_at: timestamp(createdMs) }
    }
    case 'gateway':
      return { ...defaults, device_type: 'gateway', created_at: timestamp(network.createdMs) }
  }
}

/** The status that the request's filter is compared with. */
function filterStatus({ kind }: Occupant): InventoryStatus {
  return kind === 'hold' || kind === 'reservation' ? 'reserved' : 'allocated'
}

/** The status in the report. An allocation whose MAC address was replaced is a `conflict`. */
function displayStatus(occupant: Occupant): InventoryStatus | 'conflict' {
  if (occupant.kind !== 'allocation') return filterStatus(occupant)
  return isConflict(occupant.allocation) ? 'conflict' : 'allocated'
}

/** `10.0.0.5`, `10.0.0.5-10.0.0.9` or `10.0.0.64/26`. */
function rangeText({ family }: Network, occupant: Occupant): string {
  const { first, last } = rangeOfOccupant(occupant)
  if (first === last) return formatAddress(family, first)
  const prefixLength = 'allocation' in occupant ? occupant.allocation.prefixLength : null
  return prefixLength === null
    ? `${formatAddress(family, first)}-${formatAddress(family, last)}`
    : formatCidr({ family, first, prefixLength })
}

/** Columns are part of the API: programs read these files. */
export const inventoryColumns = [
  'ip_address',
  'subnet_network',
  'status',
  'mac_address',
  'hostname',
  'device_type',
  'location',
  'assigned_to',
  'description',
  'allocated_at',
  'created_at',
] as const

export function inventoryCells({ entry, range }: InventoryRow): (string | null)[] {
  return inventoryColumns.map(column => (column === 'ip_address' ? range : entry[column]))
}

/** The count is written last, as it is only known after all rows have been read. */
export async function* inventoryJson(
  batches: AsyncIterable<readonly InventoryRow[]>,
): AsyncGenerator<string, void, void> {
  let count = 0
  for await (const rows of batches) {
    if (rows.length === 0) continue
    const text = rows.map(({ entry }) => JSON.stringify(entry)).join(',')
    yield (count === 0 ? '{"ip_addresses":[' : ',') + text
    count += rows.length
  }
  yield `${count === 0 ? '{"ip_addresses":[' : ''}],"total_count":${count}}`
}
