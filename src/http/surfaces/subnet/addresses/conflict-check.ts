// POST /api/ips/conflict-check: who has each address, and whether it has several MACs.

import { Type } from '@sinclair/typebox'
import { type Address, DEFAULT_VRF_ID, formatCidr, gatewayOf } from '../../../../ledger/index.js'
import { type Occupant, visitInSlices } from '../../../../service/index.js'
import { noExtraFields, stringOrNull } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { defineRoute, type Route } from '../../../route.js'
import { statusOf } from './address-presenter.js'
import { ADDRESS_CHARS_MAX, canonicalAddress, readAddress } from './address-text.js'
import { IPS_PATH, IPS_TAG } from './ips.js'

const ADDRESSES_MAX = 1000

const CheckedIp = Type.Object(
  {
    ip_address: Type.String(),
    status: Type.String({
      enum: ['free', 'allocated', 'reserved', 'conflict', 'unusable', 'outside'],
      description:
        'unusable: the first or last address of its subnet, which no host may have; outside: in no subnet, whether or not somebody has it.',
    }),
    conflict: Type.Boolean({ description: 'Has had several MAC addresses.' }),
    subnet_id: Type.Integer({ nullable: true }),
    network: stringOrNull,
    allocation_id: Type.Integer({ nullable: true }),
    hostname: stringOrNull,
    mac_address: stringOrNull,
    mac_addresses: Type.Optional(
      Type.Array(Type.String(), { description: 'For a conflict: all MACs, latest first.' }),
    ),
    reservation_id: Type.Integer({ nullable: true }),
    reserved_by: Type.String({ nullable: true, description: 'User name.' }),
    is_gateway: Type.Boolean({ description: "Whether it is its subnet's gateway." }),
  },
  { title: 'CheckedIp', ...noExtraFields },
)

const checkConflicts = defineRoute({
  method: 'POST',
  paths: [`${IPS_PATH}/conflict-check`],
  id: 'checkIpConflicts',
  tag: IPS_TAG,
  summary: 'Check IP addresses for use and conflicts',
  permission: 'read',
  reads: 'in-handler',
  body: Type.Object(
    {
      ip_addresses: Type.Array(Type.String({ maxLength: ADDRESS_CHARS_MAX }), {
        minItems: 1,
        maxItems: ADDRESSES_MAX,
      }),
    },
    { title: 'IpsToCheck', ...noExtraFields },
  ),
  example: { ip_addresses: ['192.168.1.2', '192.168.1.50'] },
  answers: {
    200: {
      description: 'All results in request order, plus a list of the conflicts.',
      schema: Type.Object(
        { data: Type.Array(CheckedIp), conflicts: Type.Array(CheckedIp) },
        { title: 'CheckedIps', ...noExtraFields },
      ),
    },
  },
  handle: async (call, { body }) => {
    const addresses = body.ip_addresses.map((text, index) =>
      readAddress(`ip_addresses[${index}]`, text),
    )
    await call.awaitRead()
    const data: ReturnType<typeof checkAddress>[] = []
    await visitInSlices(call.access, addresses, address => data.push(checkAddress(call, address)))
    const conflicts = data.filter(({ conflict }) => conflict)
    return { status: 200, body: JSON.stringify({ data, conflicts }) }
  },
})

const unoccupied = {
  conflict: false,
  allocation_id: null,
  hostname: null,
  mac_address: null,
  reservation_id: null,
  reserved_by: null,
}

function checkAddress({ view }: Call, address: Address) {
  const { kind, network, occupant } = view.reads.plan.useOf(DEFAULT_VRF_ID, address)
  const status = occupant === null ? kind : statusOf(occupant)
  return {
    ip_address: canonicalAddress(address),
    subnet_id: network?.id ?? null,
    network: network && formatCidr(network),
    ...unoccupied,
    status: network === null ? 'outside' : status,
    ...(occupant && occupantFields(occupant)),
    is_gateway: network !== null && gatewayOf(network) === address.value,
  }
}

/** The fields that describe what takes up the address. A `hold` is the waiting period after a release. */
function occupantFields(occupant: Occupant): object {
  switch (occupant.kind) {
    case 'gateway':
      return {}
    case 'reservation': {
      const { id, holder, details } = occupant.reservation
      const [hostname, mac_address] = [details?.hostname ?? null, details?.mac ?? null]
      return { reservation_id: id, reserved_by: holder, hostname, mac_address }
    }
    case 'hold':
      return { allocation_id: occupant.allocation.id }
    case 'allocation': {
      const { id, hostname, details } = occupant.allocation
      const [mac, formerMacs] = [details?.mac ?? null, details?.formerMacs ?? []]
      const fields = { allocation_id: id, hostname, mac_address: mac }
      if (formerMacs.length === 0) return fields
      const mac_addresses = mac === null ? formerMacs : [mac, ...formerMacs]
      return { ...fields, conflict: true, mac_addresses }
    }
  }
}

export const conflictRoutes: readonly Route[] = [checkConflicts]
