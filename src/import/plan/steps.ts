// Builds the step (a state machine command and its place in the order) that imports a row. Fields that the file does
// not set are omitted.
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
    // Outer networks come first. Even ranks are networks; the odd rank after each is for its blocks.
    rank: 2 * made.cidr.prefixLength,
    // A getter, as a later row may still add a gateway or a pool.
    get command() {
      return made.command
    },
  }
}

/** Ranked after its parent network and before the networks inside it. */
export function blockStep(vrf: string, item: BlockItem, parent: Cidr): Step {
  const { network, cidr } = item
  const command = withAllocationFields({ type: 'block.place', vrf, network, cidr }, item)
  return { phase: 'network', rank: 2 * parent.prefixLength + 1, command }
}

/** The step that allocates an address or a range. */
export function claimStep(vrf: string, item: AddressItem | RangeItem): Step {
  const place = item.type === 'range' ? { first: item.first, last: item.last } : { ip: item.ip }
  return {
    phase: 'address',
    command: withAllocationFields({ type: 'allocation.create', vrf, place }, item),
  }
}

export function reserveStep(vrf: string, item: ReservationItem | ReservedCidrItem): Step {
  const { description: reason, expiresMs = null, holder = null } = item
  const place = item.type === 'reservation' ? { ip: item.ip } : { cidr: item.cidr }
  const command: ImportCommand = { type: 'reservation.add', vrf, uid: randomUUID(), ...place }
  return { phase: 'address', command: assignNonNull(command, { reason, expiresMs, holder }) }
}

function withAllocationFields(
  step: ImportCommand,
  item: AddressItem | RangeItem | BlockItem,
): ImportCommand {
  const { description, tags, owner, mac, deviceType, location, hostname, expiresMs } = item
  const customFields = unlessEmpty(item.customFields)
  const facts = unlessEmpty(assignNonNull({}, { owner, mac, deviceType, location, customFields }))
  return assignNonNull(step, { description, hostname, expiresMs, tags: unlessEmpty(tags), facts })
}

function unlessEmpty(value: object): object | null {
  return Object.keys(value).length === 0 ? null : value
}

/** Copies the non-null `facts` to `target`. */
function assignNonNull<Target extends object>(
  target: Target,
  facts: Record<string, unknown>,
): Target {
  for (const name in facts) if (facts[name] !== null) Reflect.set(target, name, facts[name])
  return target
}
