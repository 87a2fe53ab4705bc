// One member's grants on CIDRs, and what they allow of the commands for allocations. Part of the slow reference model:
// it counts all rows for every request.
import {
  type Allocation,
  addressBits,
  type Command,
  formatAddress,
  formatCidr,
  type Grant,
  type Network,
  type Result,
  type Warning,
} from '../../src/ledger/index.js'
import { type Now, refuse } from './model-refused.js'
import {
  contains,
  isHeld,
  isInside,
  isLive,
  type ModelSpace,
  rangeOf,
  single,
} from './model-space.js'
import type { ModelUsers } from './model-users.js'
import { endsOf, isWithin } from './walk/scope-judge.js'

export const MEMBER_ID = 1

/** The commands that the model can decide for the member. */
export function isForMember(command: Command): boolean {
  if (command.type === 'bulk') return command.steps.every(isForMember)
  if (command.type === 'allocation.create')
    return (
      !command.holder &&
      !command.among &&
      ('count' in command.place || 'prefixLength' in command.place)
    )
  return command.type === 'allocation.release' || command.type === 'allocation.renew'
}

export class ModelGrants {
  constructor(
    private readonly space: ModelSpace,
    private readonly now: Now,
    private readonly users: ModelUsers,
  ) {}

  create({ type: _, ...terms }: Command<'grant.create'>): Result {
    const same = this.space.grants.find(({ scope }) => scope.cidr === terms.scope.cidr)
    if (same !== undefined) refuse({ code: 'grant-exists', id: same.id })
    const { timeMs: createdMs, revision } = this.now
    const grant = { id: ++this.space.lastGrantId, ...terms, createdMs, revision }
    this.space.grants = [...this.space.grants, grant]
    return { type: 'grant', grant }
  }

  /** Of the grants that name a place which a network has left. The model carries none; the walk judges that. */
  warningsOf(left: readonly Network[], target: Network): Warning[] {
    const count = this.space.grants.filter(({ scope }) =>
      left.some(one => one.vrfId === scope.id && formatCidr(one) === scope.cidr),
    ).length
    const shrinks = left.some(({ prefixLength }) => prefixLength < target.prefixLength)
    // A grant shrinks with its network, unless child networks fill all the space that the network gives up.
    if (count === 0 || (shrinks && !left.every(one => this.isFilled(one, target)))) return []
    const member = this.users.users.find(({ id }) => id === MEMBER_ID)
    const maySee = this.users.isAdmin(this.now.userId) || this.now.userId === MEMBER_ID
    const facts = { cidr: formatCidr(target), count, names: (maySee && member?.username) || '' }
    return [{ code: shrinks ? 'grants-stay-wider' : 'grants-stay-behind', ...facts }]
  }

  /** Whether every address of the former network stays in the shrunken network or in a child. */
  private isFilled(former: Network, shrunken: Network): boolean {
    const children = this.space.networks.filter(one => isInside(one, former))
    const inner = [shrunken, ...children].map(rangeOf)
    const { first, last } = rangeOf(former)
    for (let address = first; address <= last; address += 1n)
      if (!inner.some(one => contains(one, single(address)))) return false
    return true
  }

  /** Refuses a command or step of the member that no grant allows. */
  check(command: Command): void {
    if (command.type === 'allocation.create') this.checkNew(command)
    if (command.type !== 'allocation.release' && command.type !== 'allocation.renew') return
    const { id } = command
    const missing = { code: 'allocation-not-found', id } as const
    const found = this.space.allocations.find(one => one.id === id) ?? refuse(missing)
    const network = this.space.networks.find(one => one.id === found.networkId)
    const grants = this.over(network?.vrfId ?? found.vrfId, network ?? found)
    if (grants.length === 0) refuse(missing)
    const isOwn = found.creatorId === MEMBER_ID
    decide(grants, textOf(found), ({ ownOnly }) => (ownOnly && !isOwn ? ['own_only', true] : null))
  }

  private checkNew({ networkId: id, place }: Command<'allocation.create'>): void {
    const missing = { code: 'network-not-found', id } as const
    const network = this.space.networks.find(one => one.id === id) ?? refuse(missing)
    const grants = this.over(network.vrfId, network)
    if (grants.length === 0) refuse(missing)
    const sizeAt = (length: number) => 2 ** Math.max(0, addressBits(network.family) - length)
    const size =
      'prefixLength' in place
        ? sizeAt(place.prefixLength)
        : 'count' in place
          ? Math.max(1, place.count)
          : 1
    decide(grants, formatCidr(network), grant => {
      const { prefixLengthMin: least, addressesMax: most } = grant
      if (least !== null && size > sizeAt(least)) return ['prefix_length_min', least]
      return most !== null && this.held(grant) + size > most ? ['addresses_max', most] : null
    })
  }

  private over(vrfId: number, thing: Network | Allocation): readonly Grant[] {
    const ends = { family: thing.family, ...('last' in thing ? thing : rangeOf(thing)) }
    return this.space.grants.filter(
      ({ scope }) => scope.id === vrfId && isWithin(ends, endsOf(scope.cidr ?? '')),
    )
  }

  /** The member makes no reservations. */
  private held({ scope }: Grant): number {
    const { allocations, networks } = this.space
    return allocations
      .filter(one => one.creatorId === MEMBER_ID && (isLive(one) || isHeld(one)))
      .filter(one => networks.some(({ id }) => id === one.networkId))
      .filter(one => one.vrfId === scope.id && isWithin(one, endsOf(scope.cidr ?? '')))
      .reduce((sum, { first, last }) => sum + Number(last - first) + 1, 0)
  }
}

type Obstacle = readonly ['own_only' | 'addresses_max' | 'prefix_length_min', number | boolean]

function decide(
  grants: readonly Grant[],
  what: string,
  obstacleOf: (grant: Grant) => Obstacle | null,
): void {
  const obstacles = grants.filter(({ level }) => level !== 'view').map(obstacleOf)
  if (obstacles.includes(null)) return
  const [limit, max] = obstacles[0] ?? refuse({ code: 'not-granted', level: 'allocate', what })
  refuse({ code: 'grant-limit', limit, max: String(max), what })
}

function textOf({ family, first, last, prefixLength }: Allocation): string {
  if (prefixLength !== null) return formatCidr({ family, first, prefixLength })
  return [...new Set([first, last])].map(value => formatAddress(family, value)).join('-')
}
