// Undoing the creation of a network, and a merge. Part of the slow reference model that the ledger is compared with. It
// remembers the plan before each command, and its only obstacle is a live allocation that has been added since.
import {
  type Allocation,
  type Command,
  type Network,
  type Result,
  usableRange,
} from '../../src/ledger/index.js'
import type { ModelClaims } from './model-claims.js'
import { refuse } from './model-refused.js'
import { contains, isLive, type ModelSpace, rangeOf, touches } from './model-space.js'

type Plan = Pick<ModelSpace, 'networks' | 'allocations' | 'reservations' | 'ranges'>
type Undo = Command<'creation.undo' | 'merge.undo'>

export class ModelReversals {
  readonly #before = new Map<number, Plan>()

  constructor(private readonly claims: ModelClaims) {}

  /** Call it before a command. */
  remember({ type }: Command): void {
    if (!/^network\.(create|merge|delete)$/.test(type)) return
    const { networks, allocations, reservations, ranges } = this.claims.space
    this.#before.set(this.claims.now.revision, {
      networks: [...networks],
      allocations: [...allocations],
      reservations: [...reservations],
      ranges: [...ranges],
    })
  }

  undo(command: Undo): Result {
    const { claims } = this
    const { space } = claims
    const { revision } = claims.now
    const old = this.#before.get(command.revision)
    if (old === undefined) throw new Error(`${command.revision} changed no network`)
    const network = claims.findNetwork(command.id)
    const formers = old.networks
      .filter(({ id }) => id === network.id || space.network(id) === undefined)
      .map(one => ({ ...one, revision }))
    const hosts = space.claims(network.id, rangeOf(network)).map(claim => {
      const former = old.allocations.find(({ id }) => id === claim.id)
      return former ?? { ...claim, networkId: homeOf(claim, formers).id }
    })
    const isElsewhere = ({ networkId }: { readonly networkId: number | null }): boolean =>
      networkId !== network.id
    for (const host of hosts.filter(isElsewhere)) claims.put({ ...host, revision })
    for (const { id } of space.reserved(network.id)) {
      const former = old.reservations.find(one => one.id === id)
      if (former && isElsewhere(former)) claims.putReservation({ ...former, revision })
    }
    for (const { id } of space.rangesIn(network)) {
      const former = old.ranges.find(one => one.id === id)
      if (former && isElsewhere(former)) claims.putRange({ ...former, revision })
    }
    const others = space.networks.filter(one => one !== network)
    space.networks = [...others, ...formers].sort((a, b) => a.id - b.id)
    const kept = space.network(network.id)
    return kept === undefined ? { type: 'none' } : { type: 'network', network: kept }
  }
}

function homeOf(claim: Allocation, formers: readonly Network[]): Network {
  const [home] = formers
    .filter(one => touches(rangeOf(one), claim))
    .sort((a, b) => b.prefixLength - a.prefixLength)
  if (!isLive(claim)) throw new Error(`the model has no place for the hold ${claim.id}`)
  if (home === undefined) return refuse('filled-since')
  return contains(usableRange(home), claim) ? home : refuse('no-way-back')
}
