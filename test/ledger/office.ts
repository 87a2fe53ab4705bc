// Builders for subnet and reservation commands, and helpers that run a command as a given user.
// A `World` is an in-memory ledger under test.
import type {
  Command,
  Outcome,
  Refusal,
  RegionFacts,
  Reservation,
  SubnetFacts,
} from '../../src/ledger/index.js'
import type { World } from './world.js'

type HostFacts = Extract<Command<'reservation.convert'>['to'], { host: unknown }>['host']
type SubnetOptions = Partial<SubnetFacts> & Partial<Pick<Command<'subnet.create'>, 'description'>>

export function subnet(cidr: string, { description = null, ...facts }: SubnetOptions = {}) {
  const none = { gateway: null, vlanId: null, location: null, customFields: {} }
  const fields = { vrf: 'default', cidr, description, tags: [], subnet: { ...none, ...facts } }
  return { type: 'subnet.create', ...fields } as const
}

export function updateSubnet(
  id: number,
  set: Command<'subnet.update'>['set'],
  ifRevision: number | null = null,
): Command {
  return { type: 'subnet.update', id, ifRevision, set }
}

export function reserve(
  ip: string,
  set: Partial<Command<'reservation.create'>> = {},
): Command<'reservation.create'> {
  const facts = { uid: `uid ${ip}`, vrf: 'default', reason: null, expiresMs: null }
  return { type: 'reservation.create', ip, ...facts, ...set }
}

/** Reserves a CIDR; write a single address as /32 or /128. */
export function reserveCidr(
  cidr: string,
  set: Partial<Command<'reservation.place'>> = {},
): Command<'reservation.place'> {
  const facts = { uid: `uid ${cidr}`, vrf: 'default', reason: null, ttlMs: null }
  return { type: 'reservation.place', cidr, ...facts, ...set }
}

/** Converts the reservation with this id to a region. */
export function toRegion(
  id: number,
  set: Partial<RegionFacts> = {},
  ifRevision: number | null = null,
): Command<'reservation.convert'> {
  const region = { name: 'north', owner: null, description: null, tags: [], ...set }
  return { type: 'reservation.convert', id, ifRevision, to: { region } }
}

/** Converts the reservation with this id to a host. */
export function toHost(
  id: number,
  hostname = 'web',
  set: Partial<Omit<HostFacts, 'hostname'>> = {},
): Command<'reservation.convert'> {
  const host = { hostname, description: null, tags: [], facts: {}, ...set }
  return { type: 'reservation.convert', id, ifRevision: null, to: { host } }
}

/** Hides an expired or converted reservation from its holder. */
export function dismiss(id: number, ifRevision: number | null = null): Command {
  return { type: 'reservation.dismiss', id, ifRevision }
}

export function cancel(
  id: number,
  reason: string | null = null,
  ifRevision: number | null = null,
): Command {
  return { type: 'reservation.cancel', id, ifRevision, reason }
}

/** Runs the command and returns the reservation in its result. */
export function reservation(world: World, command: Command): Reservation {
  const result = world.result(command)
  if (result.type !== 'reservation') throw new Error(`a ${result.type} is no reservation`)
  return result.reservation
}

/** Runs the command under another actor name, without a signed-in user. */
export function asActor(world: World, actor: string, command: Command): Outcome {
  const origin = { actor, clientAddress: null, userAgent: null }
  return world.apply(world.request(command, { origin }))
}

/** Runs the command as a signed-in user. */
export function asUser(world: World, userId: number, command: Command): Outcome {
  // A token is valid only while it carries the user's current epoch, which a password change raises.
  const { username: actor = '', epoch = 0 } = world.ledger.identities().user(userId) ?? {}
  const origin = { actor, clientAddress: null, userAgent: null }
  const token = { kind: 'access', tokenId: 't', epoch } as const
  const principal = { ...token, userId, permission: 'read' } as const
  return world.apply(world.request(command, { origin, principal }))
}

export function refusalOf(outcome: Outcome): Refusal {
  if (outcome.ok) throw new Error('it was not refused')
  return outcome.refusal
}
