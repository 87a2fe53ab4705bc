// Builds the step that imports a row: a command, plus the `phase` and `rank` by which steps are sorted. Fields that the
// file does not set are omitted.

import { randomUUID } from 'node:crypto'
import { hostDetailNames } from '../../export/index.js'
import {
  type Cidr,
  type ClaimStep,
  type HostFacts,
  hostOfFields,
  type ImportCommand,
} from '../../ledger/index.js'
import { type Clause, type CodeWith, clause } from '../clauses/clause.js'
import type {
  AddressItem,
  BlockItem,
  RangeItem,
  ReservationItem,
  ReservedCidrItem,
} from '../rows.js'
import type { NewNetwork } from './networks/networks.js'
import type { Step } from './types.js'

export type Where = Pick<
  ClaimStep,
  'outside' | 'atGateway' | 'isLease' | 'inReservedRegion' | 'overGateway'
>

export function networkStep(network: NewNetwork): Step {
  return {
    phase: 'network',
    // Outer networks come first. Even ranks are networks; the odd rank after each is for its blocks.
    rank: 2 * network.cidr.prefixLength,
    // A getter, as a later row may still add a gateway or a pool.
    get command() {
      return network.command
    },
  }
}

/** Ranked after its parent network and before the networks inside it. */
export function blockStep(vrf: string, item: BlockItem, parent: Cidr, where: Where): Step {
  const { network, cidr } = item
  const command = withAllocationFields({ type: 'block.place', vrf, network, cidr, ...where }, item)
  return { phase: 'network', rank: 2 * parent.prefixLength + 1, command }
}

/** The hold of a block comes after the networks inside it. */
export function lateHoldStep(vrf: string, item: BlockItem, where: Where): Step {
  const { network, cidr } = item
  const place = { type: 'block.place', vrf, network, cidr, aroundNetworks: true } as const
  return { phase: 'address', command: withAllocationFields({ ...place, ...where }, item) }
}

/** The step that allocates an address or a range. */
export function claimStep(vrf: string, item: AddressItem | RangeItem, where: Where = {}): Step {
  const place = item.type === 'range' ? { first: item.first, last: item.last } : { ip: item.ip }
  const inside = item.type === 'address' && item.natInside
  const isMade = inside && inside.id === undefined && !inside.isMissing
  const nat = isMade && { natInside: { vrf: inside.vrf ?? vrf, ip: inside.ip } }
  return {
    phase: 'address',
    command: withAllocationFields(
      { type: 'allocation.create', vrf, place, ...where, ...nat },
      item,
    ),
  }
}

export function reserveStep(vrf: string, item: ReservationItem | ReservedCidrItem): Step {
  const { description: reason, expiresMs = null, holder = null, details = null } = item
  const place = item.type === 'reservation' ? { ip: item.ip } : { cidr: item.cidr }
  const command: ImportCommand = { type: 'reservation.add', vrf, uid: randomUUID(), ...place }
  const isCloud = 'keptByCloud' in item || null
  return {
    phase: 'address',
    command: assignNonNull(command, { reason, expiresMs, holder, details, isCloud }),
  }
}

function withAllocationFields(
  command: ImportCommand,
  item: AddressItem | RangeItem | BlockItem,
): ImportCommand {
  const { description, tags, owner, mac, deviceType, location, hostname, expiresMs } = item
  const { holders = null, shared = null, isHold = null, hostDetails, natInside } = item
  const host = hostDetails === undefined ? null : hostFactsOf(hostDetails)
  const unpublished = (item.type === 'address' && item.unpublished) || null
  const ttlCapped = (item.type === 'address' && item.ttlCapped) || null
  const customFields = natInside?.id
    ? { ...item.customFields, nat_inside: natInside.id }
    : unlessEmpty(item.customFields)
  const settings =
    item.dhcpSettings && unlessEmpty(item.dhcpSettings) && hostOfFields(item.dhcpSettings)
  const dhcpSettings = settings ? JSON.stringify(settings) : null
  const otherMacs = item.otherMacs?.length ? item.otherMacs : null
  const facts = unlessEmpty(
    assignNonNull(
      {},
      {
        owner,
        mac,
        deviceType,
        location,
        customFields,
        shared,
        unpublished,
        host,
        dhcpSettings,
        otherMacs,
        ttlCapped,
        nameFrom: (hostname !== null && item.nameFrom) || null,
      },
    ),
  )
  return assignNonNull(command, {
    description,
    hostname,
    expiresMs,
    tags: unlessEmpty(tags),
    facts,
    holders,
    isHold,
  })
}

export function hostFactsOf(details: { readonly [key: string]: unknown }): Partial<HostFacts> {
  const named = Object.entries(hostDetailNames).filter(([key]) => key in details)
  return Object.fromEntries(named.map(([key, name]) => [name, details[key]]))
}

export function missingInside(
  { natInside }: Pick<AddressItem, 'natInside'>,
  code: CodeWith<'address'>,
): Clause | null {
  return natInside?.isMissing ? clause(code, { address: natInside.ip }) : null
}

function unlessEmpty(value: object): object | null {
  return Object.keys(value).length === 0 ? null : value
}

/** Copies the non-null `fields` to `target`. */
function assignNonNull<Target extends object>(
  target: Target,
  fields: Record<string, unknown>,
): Target {
  const writable = target as Record<string, unknown>
  for (const name in fields) if (fields[name] !== null) writable[name] = fields[name]
  return target
}
