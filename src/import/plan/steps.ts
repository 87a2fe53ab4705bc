// Builds the ledger step for a row, omitting fields the file does not set.
import { randomUUID } from 'node:crypto'
import type { Cidr, ImportCommand } from '../../ledger/index.js'
import type {
  AddressItem,
  BlockItem,
  RangeItem,
  ReservationItem,
  ReservedCidrItem,
} from '../rows.js'
import type { NewNetwork } from './networks.js'
import type { Step } from './types.js'

export function networkStep(made: NewNetwork): Step {
  return {
    phase: 'network',
    rank: 2 * made.cidr.prefixLength,
    // A getter, as a later row may still add a gateway or a pool.
    get command() {
      return made.command
    },
  }
}

/** Ranked after its parent network and before the networks inside it. */
export function blockStep(vrf: string, item: BlockItem, around: Cidr): Step {
  const { network, cidr } = item
  const command = withClaim({ type: 'block.place', vrf, network, cidr }, item)
  return { phase: 'network', rank: 2 * around.prefixLength + 1, command }
}

export function claimStep(vrf: string, item: AddressItem | RangeItem): Step {
  const place = item.type === 'range' ? { first: item.first, last: item.last } : { ip: item.ip }
  return { phase: 'address', command: withClaim({ type: 'allocation.create', vrf, place }, item) }
}

export function reserveStep(vrf: string, item: ReservationItem | ReservedCidrItem): Step {
  const { description: reason, expiresMs = null, holder = null } = item
  const place = item.type === 'reservation' ? { ip: item.ip } : { cidr: item.cidr }
  const command: ImportCommand = { type: 'reservation.add', vrf, uid: randomUUID(), ...place }
  return { phase: 'address', command: withGiven(command, { reason, expiresMs, holder }) }
}

function withClaim(step: ImportCommand, item: AddressItem | RangeItem | BlockItem): ImportCommand {
  const { description, tags, owner, mac, deviceType, location, hostname, expiresMs } = item
  const customFields = unlessEmpty(item.customFields)
  const facts = unlessEmpty(withGiven({}, { owner, mac, deviceType, location, customFields }))
  return withGiven(step, { description, hostname, expiresMs, tags: unlessEmpty(tags), facts })
}

function unlessEmpty(value: object): object | null {
  return Object.keys(value).length === 0 ? null : value
}

/** Adds to `target` those facts that are not null. */
function withGiven<Target extends object>(target: Target, facts: Record<string, unknown>): Target {
  for (const name in facts) if (facts[name] !== null) Reflect.set(target, name, facts[name])
  return target
}
