// The rows of GET /api/v1/addresses, as JSON and as CSV.
import { Type } from '@sinclair/typebox'
import { csvText, escapeFormula } from '../../../../export/index.js'
import { formatCidr, isDhcpLease, labelKeys } from '../../../../ledger/index.js'
import { assert } from '../../../../lib/index.js'
import { listingStates, type Occupant, type Reads } from '../../../../service/index.js'
import {
  noExtraFields,
  nullableTimestampSchema,
  stringOrNull,
  timestampOptions,
} from '../../../answer/schema-parts.js'
import { timestamp } from '../../../answer/timestamps.js'
import { customFieldsResponse } from '../../../commands/address-facts.js'
import { formatId } from '../../../request/ids.js'
import {
  inheritedOf,
  inheritedSchema,
  ownLabelSchema,
  ownLabelsOf,
} from '../sites/inherited-labels.js'
import { keptMarks, presentTaken, TakenAddress } from './taken-address.js'

export const ListedAddress = Type.Object(
  {
    id: Type.String({
      description: 'Of the allocation or reservation.',
      examples: ['alloc-789'],
    }),
    ip: TakenAddress.properties.ip,
    end_ip: TakenAddress.properties.end_ip,
    state: {
      ...TakenAddress.properties.state,
      enum: listingStates.filter(state => state !== 'lease'),
    },
    vrf: Type.String(),
    network_id: stringOrNull,
    network: Type.String({ nullable: true, description: 'Its CIDR; null outside every network.' }),
    hostname: stringOrNull,
    mac_address: stringOrNull,
    owner: Type.String({
      nullable: true,
      description: 'For a reservation without an owner, who reserved it.',
    }),
    description: Type.String({
      nullable: true,
      description: 'For a reservation without a description, its reason.',
    }),
    tags: Type.Array(Type.String()),
    allocated_at: Type.String({ ...timestampOptions, description: 'Or when it was reserved.' }),
    expires_at: { ...nullableTimestampSchema, description: 'For a hold, when it ends.' },
    custom_fields: customFieldsResponse,
    dhcp: TakenAddress.properties.dhcp,
    discovered: TakenAddress.properties.discovered,
    kept: TakenAddress.properties.kept,
    former_gateway: TakenAddress.properties.former_gateway,
    tenant: ownLabelSchema,
    site: ownLabelSchema,
    role: ownLabelSchema,
    inherited: inheritedSchema,
  },
  { title: 'ListedAddress', ...noExtraFields },
)

export function presentListed(reads: Reads, occupant: Occupant) {
  assert(occupant.kind !== 'gateway', 'the listing has no gateways')
  const { ip, end_ip, state, ends_at } = presentTaken(occupant)
  const { vrfId, networkId } =
    occupant.kind === 'reservation' ? occupant.reservation : occupant.allocation
  const network = networkId === null ? null : reads.network(networkId)
  const own = ownFields(occupant)
  const labelled = { tags: own.tags, networkId }
  return {
    ...{ ip, end_ip, state, expires_at: ends_at },
    vrf: reads.vrf(vrfId)?.name ?? '',
    network_id: network && formatId.network(network.id),
    network: network === null || network.isOutside ? null : formatCidr(network),
    ...own,
    ...ownLabelsOf(labelled, reads),
    inherited: inheritedOf(labelled, reads),
  }
}

export function ownFields(occupant: Exclude<Occupant, { kind: 'gateway' }>) {
  if (occupant.kind === 'reservation') {
    const { id, createdMs, holder, reason, details, discovered } = occupant.reservation
    return {
      id: formatId.other('reservation', id),
      allocated_at: timestamp(createdMs),
      hostname: details?.hostname ?? null,
      mac_address: details?.mac ?? null,
      owner: details?.owner ?? holder,
      description: details?.description ?? reason,
      tags: details?.tags ?? [],
      custom_fields: details?.customFields ?? {},
      discovered,
      ...keptMarks(occupant.reservation),
    }
  }
  const { id, allocatedMs } = occupant.allocation
  const live = occupant.kind === 'hold' ? null : occupant.allocation
  return {
    id: formatId.allocation(id),
    allocated_at: timestamp(allocatedMs),
    hostname: live?.hostname ?? null,
    mac_address: live?.details?.mac ?? null,
    owner: live?.owner ?? null,
    description: live?.description ?? null,
    tags: live?.tags ?? [],
    custom_fields: live?.details?.customFields ?? {},
    dhcp: live !== null && isDhcpLease(live),
  }
}

export const CUSTOM_COLUMN = 'custom_fields.'
export const plainColumns = Object.keys(ListedAddress.properties).filter(
  name =>
    ![
      'custom_fields',
      'dhcp',
      'discovered',
      'kept',
      'former_gateway',
      ...labelKeys,
      'inherited',
    ].includes(name),
)

export function listedCsvLine(
  row: ReturnType<typeof presentListed>,
  columns: readonly string[],
): string {
  const cells = new Map<string, unknown>(Object.entries({ ...row, tags: row.tags.join(', ') }))
  for (const [key, slug] of Object.entries(row.inherited ?? {})) cells.set(key, slug)
  for (const [name, value] of Object.entries(row.custom_fields))
    cells.set(CUSTOM_COLUMN + name, value)
  return csvText([columns.map(column => escapeFormula(String(cells.get(column) ?? '')))])
}
