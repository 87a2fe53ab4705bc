// One member's grants on CIDRs, and what they allow of the commands for allocations. Part of the slow reference model:
// it counts all rows for every request.
import {
  type Allocation,
  addressBits,
  type Command,
  type Grant,
  type Network,
  type Result,
} from '../../src/ledger/index.js'
import { type Now, refuse } from './model-refused.js'
import { isHeld, isLive, type ModelSpace, rangeOf } from './model-space.js'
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
  ) {}

  create({ type: _, ...terms }: Command<'grant.create'>): Result {
    const same = this.space.grants.find(({ scope }) => scope.cidr === terms.scope.cidr)
    if (same !== undefined) refuse('grant-exists')
    const { timeMs: createdMs, revision } = this.now
    const grant = { id: ++this.space.lastGrantId, ...terms, createdMs, revision }
    this.space.grants = [...this.space.grants, grant]
    return { type: 'grant', grant }
  }

  /** Refuses a command or step of the member that no grant allows. */
  check(command: Command): void {
    if (command.type === 'allocation.create') this.checkNew(command)
    if (command.type !== 'allocation.release' && command.type !== 'allocation.renew') return
    const { id } = command
    const found = this.space.allocation(id) ?? refuse('allocation-not-found')
    const network = this.space.network(found.networkId)
    const grants = this.over(network?.vrfId ?? found.vrfId, network ?? found)
    if (!grants.some(({ ownOnly }) => !ownOnly || found.creatorId === MEMBER_ID))
      refuse('not-granted')
  }

  private checkNew({ networkId: id, place }: Command<'allocation.create'>): void {
    const network = this.space.network(id) ?? refuse('network-not-found')
    const sizeAt = (length: number) => 2 ** Math.max(0, addressBits(network.family) - length)
    const size =
      'prefixLength' in place
        ? sizeAt(place.prefixLength)
        : 'count' in place
          ? Math.max(1, place.count)
          : 1
    const allows = (grant: Grant): boolean => {
      const { prefixLengthMin: least, addressesMax: most } = grant
      if (least !== null && size > sizeAt(least)) return false
      return most === null || this.held(grant) + size <= most
    }
    if (!this.over(network.vrfId, network).some(allows)) refuse('not-granted')
  }

  /** The grants that let the member allocate there. */
  private over(vrfId: number, thing: Network | Allocation): readonly Grant[] {
    const ends = { family: thing.family, ...('last' in thing ? thing : rangeOf(thing)) }
    return this.space.grants.filter(
      ({ scope, level }) =>
        level !== 'view' && scope.id === vrfId && isWithin(ends, endsOf(scope.cidr ?? '')),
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
