// Draws random commands of the /api endpoints (office network management) for the general-purpose clients (roamer.ts):
// subnets with gateways, reservations, allocation details and users. `otherNetworks` and `otherLiveClaims` leave out
// the one network that is set aside for the clients that only allocate single addresses.
import {
  type AllocationFacts,
  type Command,
  formatAddress,
  formatCidr,
  type Network,
  networkSize,
  type User,
} from '../../../src/ledger/index.js'
import { SIM_EPOCH_MS } from '../../support/sim-clock.js'
import type { World } from '../world/world.js'
import { holderOf, randomCaller } from './callers.js'
import { activeReservations, addressIn, otherLiveClaims, otherNetworks } from './command-targets.js'
import type { ClientRequest } from './retried-request.js'

const RESERVATION_MS_MAX = 3_000
const roles: readonly User['role'][] = ['admin', 'manager', 'manager', 'user']

export class OfficeRequestGenerator {
  readonly #world: World

  constructor(world: World) {
    this.#world = world
  }

  /** @param key used as the name of whatever is created @returns null if there is nothing to act on */
  randomRequest(key: string): ClientRequest | null {
    const dice = this.#world.random()
    if (dice < 0.13) return this.#endReservation(key)
    const command = this.#command(dice, key)
    return command === null ? null : { command, asker: randomCaller(this.#world, command) }
  }

  /** Random optional details for an allocation, or null for none. */
  facts(): { readonly facts: AllocationFacts } | null {
    const { random } = this.#world
    if (random() < 0.7) return null
    const mac = random() < 0.5 ? this.#randomMac() : null
    return { facts: { mac, deviceType: 'printer', owner: 'ann', customFields: { rack: 'A1' } } }
  }

  #command(dice: number, key: string): Command | null {
    if (dice < 0.35) return this.#reserve(key)
    if (dice < 0.5) return this.#createSubnet()
    if (dice < 0.68) return this.#updateSubnet()
    if (dice < 0.8) return this.#updateAllocation()
    if (dice < 0.87) return this.#release()
    if (dice < 0.91) return this.#createUser(key)
    return this.#updateUser()
  }

  /** Allocates a reserved address or cancels its reservation, as its holder or as someone else. */
  #endReservation(hostname: string): ClientRequest | null {
    const { random, pick } = this.#world
    const reservation = pick(activeReservations(this.#world))
    if (reservation === undefined) return null
    const { id, networkId, family, first } = reservation
    if (networkId === null) return null
    const otherFields = { description: null, tags: [], ttlMs: random() < 0.5 ? 1_000 : null }
    const place = { ip: formatAddress(family, first) }
    const command: Command =
      random() < 0.6
        ? { type: 'allocation.create', networkId, place, hostname, ...otherFields, ...this.facts() }
        : { type: 'reservation.cancel', id, ifRevision: null, reason: 'not needed' }
    const isHolder = random() < 0.7
    const asker = isHolder
      ? holderOf(this.#world, reservation, command)
      : randomCaller(this.#world, command)
    return { command, asker }
  }

  /** Reserves an address: sometimes without expiry, sometimes with an expiry in the past. */
  #reserve(uid: string): Command | null {
    const { random, clock } = this.#world
    const network = this.#randomNetwork()
    if (network === undefined) return null
    const untilMs = SIM_EPOCH_MS + Math.floor(clock.nowMs + random() * RESERVATION_MS_MAX) - 100
    const expiresMs = random() < 0.15 ? null : untilMs
    const ip = addressIn(this.#world, network)
    return { type: 'reservation.create', uid, vrf: 'default', ip, reason: null, expiresMs }
  }

  /** Turns a network, or a part of it, into a subnet, sometimes with that network's own gateway. */
  #createSubnet(): Command | null {
    const { random } = this.#world
    const network = this.#randomNetwork()
    if (network === undefined) return null
    const { family, first } = network
    const longer = Math.min(30, network.prefixLength + Math.floor(random() * 3))
    const prefixLength = Math.max(network.prefixLength, longer)
    const bits = BigInt(32 - prefixLength)
    const parts = Number(networkSize(network) >> bits)
    const start = first + (BigInt(Math.floor(random() * parts)) << bits)
    const part = { family, first: start, prefixLength }
    const dice = random()
    const parentGateway = network.subnet?.gateway ?? null
    const newGateway = dice < 0.3 ? null : addressIn(this.#world, part)
    const gateway =
      dice < 0.6 || parentGateway === null ? newGateway : formatAddress(family, parentGateway)
    const subnet = { gateway, vlanId: 7, location: null, customFields: { floor: 2 } }
    const described = { description: null, tags: ['office'] }
    return { type: 'subnet.create', vrf: 'default', cidr: formatCidr(part), ...described, subnet }
  }

  /** Changes the gateway, often to an address that is allocated. */
  #updateSubnet(): Command | null {
    const { random, pick } = this.#world
    const network = this.#randomNetwork()
    if (network === undefined) return null
    const claim = pick(
      otherLiveClaims(this.#world).filter(({ networkId }) => networkId === network.id),
    )
    const dice = random()
    const gateway =
      dice < 0.15
        ? null
        : claim === undefined || dice < 0.5
          ? addressIn(this.#world, network)
          : formatAddress(claim.family, claim.first)
    const ifRevision = random() < 0.2 ? network.revision : null
    return { type: 'subnet.update', id: network.id, ifRevision, set: { gateway } }
  }

  #updateAllocation(): Command | null {
    const { random, pick } = this.#world
    const claim = pick(otherLiveClaims(this.#world))
    if (claim === undefined) return null
    const set = random() < 0.7 ? { mac: this.#randomMac() } : { description: 'seen', owner: 'bea' }
    return { type: 'allocation.update', id: claim.id, ifRevision: null, set }
  }

  #release(): Command | null {
    const claim = this.#world.pick(otherLiveClaims(this.#world))
    if (claim === undefined) return null
    return { type: 'allocation.release', id: claim.id, ifRevision: null, reason: 'replaced' }
  }

  #createUser(username: string): Command {
    const { random, pick } = this.#world
    const role = pick(roles) ?? 'manager'
    const otherFields = {
      theme: 'light',
      passwordHash: `hash-${Math.floor(random() * 100)}`,
    } as const
    return { type: 'user.create', username, email: 'ann@example.com', role, ...otherFields }
  }

  #updateUser(): Command | null {
    const { random, pick, observer } = this.#world
    const user = pick(observer.ledger.users)
    if (user === undefined) return null
    const role = pick(roles) ?? 'manager'
    const set = random() < 0.8 ? { isActive: !user.isActive } : { role }
    return { type: 'user.update', id: user.id, ifRevision: null, set }
  }

  #randomNetwork(): Network | undefined {
    return this.#world.pick(otherNetworks(this.#world))
  }

  #randomMac(): string {
    return `02:00:00:00:00:0${Math.floor(this.#world.random() * 6)}`
  }
}
