// IP pools and their blocks. Part of the slow reference model that the ledger is compared with.

import {
  type Command,
  formatCidr,
  lastAddress,
  type Network,
  networkSize,
  type PoolFacet,
  type PoolFigures,
  parseCidr,
  type Result,
} from '../../src/ledger/index.js'
import type { ModelClaims } from './model-claims.js'
import { edited } from './model-edits.js'
import { passHolds } from './model-holds.js'
import { checkMayAllocate } from './model-hosts.js'
import { giveWay, keptIn, reservedFirmly } from './model-kept.js'
import { withKeptSites } from './model-labels.js'
import { checkRevision, type Now, refuse } from './model-refused.js'
import { isHeld, isLive, rangeOf } from './model-space.js'

type Of<Type extends Command['type']> = Extract<Command, { type: Type }>

export class ModelPools {
  private lastId = 0

  constructor(
    private readonly claims: ModelClaims,
    /** The revision, time and caller of the command being applied. */
    private readonly now: Now,
  ) {}

  /** Returns a function that restores the id counter, for rolling back a command. */
  save(): () => void {
    const { lastId } = this
    return () => {
      this.lastId = lastId
    }
  }

  figures(network: Network): PoolFigures {
    const total = networkSize(network)
    const available = BigInt(this.claims.space.freeForBlocks(network).length)
    return { total, allocated: total - available, available }
  }

  create(command: Of<'pool.create'>): Result {
    const { name, description, strategy } = command
    const { space } = this.claims
    const cidr = parseCidr(command.cidr)
    if ('reason' in cidr) throw new Error('the test makes no wrong CIDRs')
    if (name === '') refuse('invalid')
    this.checkStrategy(strategy, cidr.family)
    // The pool that already has this name, if any.
    const holder = space.networks.find(network => network.pool?.name === name)?.pool
    if (holder) refuse('pool-exists')
    // The network that already has this CIDR, if any.
    const there = space.at(1, cidr)
    if (there?.pool) refuse('network-has-pool')
    const network = there ?? this.claims.createNetwork(networkFor(command))
    if (space.rangesIn(network).length > 0) refuse('range-in-the-way')
    this.lastId += 1
    const made = { strategyRevision: this.now.revision, createdMs: this.now.timeMs }
    const pool = { id: this.lastId, name, description, strategy, ...made }
    const after = this.replace(network, pool)
    for (const block of this.blocks(after)) {
      const blockId = this.claims.nextBlockId()
      this.claims.put({ ...block, blockId, revision: this.now.revision })
    }
    return this.answer(after)
  }

  update(command: Of<'pool.update'>): Result {
    const { network, pool } = this.find(command.name)
    checkRevision(command.ifRevision, network)
    const { strategy } = command.set
    if (strategy !== undefined) this.checkStrategy(strategy, network.family)
    // `strategyRevision` is the revision at which the strategy last changed.
    const newly = strategy !== undefined && strategy !== pool.strategy
    const since = newly ? { strategyRevision: this.now.revision } : {}
    return this.answer(this.replace(network, { ...pool, ...command.set, ...since }))
  }

  delete(command: Of<'pool.delete'>): Result {
    const { network } = this.find(command.name)
    const { space } = this.claims
    checkRevision(command.ifRevision, network)
    const blocks = this.blocks(network)
    const others = space.claims(network.id, rangeOf(network)).filter(isLive).length - blocks.length
    if (others > 0) refuse('pool-in-use')
    const reservations = reservedFirmly(space, network).length
    // Whether the network is more than a pool, and so stays when the pool is deleted.
    const isMore = network.subnet !== null || network.region !== null
    if (reservations > 0 && !isMore) refuse('network-in-use')
    if (!isMore) passHolds(this.claims, network)
    for (const block of blocks) {
      const released = { status: 'released', releasedMs: this.now.timeMs } as const
      this.claims.put({ ...block, ...released, revision: this.now.revision })
    }
    if (!isMore) {
      giveWay(this.claims, keptIn(space, network))
      space.networks = withKeptSites(
        this.claims,
        space.networks.filter(other => other !== network),
      )
    } else this.keepNetwork(network)
    return { type: 'none' }
  }

  /** For a network that is also a subnet or region: removes only the pool, and ends the holds on its blocks. */
  private keepNetwork(network: Network): void {
    const { space } = this.claims
    const { revision, timeMs: updatedMs } = this.now
    const held = space.claims(network.id, rangeOf(network)).filter(isHeld)
    for (const block of held.filter(({ kind }) => kind === 'block')) {
      this.claims.put({ ...block, heldUntilMs: null, revision })
    }
    space.replaceNetwork({ ...network, pool: null, updatedMs, revision })
  }

  allocate(command: Of<'block.allocate'>): Result {
    const { pool: name, prefixLength, description, owner, ttlMs } = command
    const { network } = this.find(name)
    this.claims.checkLength(network, prefixLength)
    checkMayAllocate(this.claims.space, network)
    // `findFreeBlock` finds a free block; it does not release anything.
    const place = this.claims.findFreeBlock(network, prefixLength) ?? refuse('pool-exhausted')
    const facts = { hostname: null, description, owner, tags: [], ttlMs }
    return { type: 'block', allocation: this.claims.claim(network, place, facts), network }
  }

  release(command: Of<'block.release'>): Result {
    const { pool, cidr } = command
    const { network } = this.find(pool)
    const block = this.blocks(network).find(
      ({ family, first, prefixLength }) =>
        formatCidr({ family, first, prefixLength: prefixLength ?? 0 }) === cidr,
    )
    if (block === undefined) return refuse('block-not-found')
    const { ifRevision } = command
    const allocation = this.claims.release({ type: 'allocation.release', id: block.id, ifRevision })
    return { type: 'block', allocation, network }
  }

  private blocks(network: Network) {
    return this.claims.space
      .claims(network.id, { first: network.first, last: lastAddress(network) })
      .filter(claim => isLive(claim) && claim.kind === 'block')
      .sort((a, b) => (a.blockId ?? 0) - (b.blockId ?? 0) || a.id - b.id)
  }

  private find(name: string): { network: Network; pool: PoolFacet } {
    const network = this.claims.space.networks.find(network => network.pool?.name === name)
    if (!network?.pool) return refuse('pool-not-found')
    return { network, pool: network.pool }
  }

  private replace(network: Network, pool: PoolFacet): Network {
    // `edited` sets the new revision and update time, unless nothing changed.
    const after = edited(this.now, network, { ...network, pool })
    const { space } = this.claims
    space.networks = space.networks.map(old => (old.id === network.id ? after : old))
    return after
  }

  private answer(network: Network): Result {
    return { type: 'pool', network, figures: this.figures(network) }
  }

  private checkStrategy(strategy: string, family: number): void {
    if (strategy === 'sparse' && family !== 6) refuse('invalid')
  }
}

function networkFor({ cidr, description }: Of<'pool.create'>): Of<'network.create'> {
  const facts = { vrf: 'default', description, tags: [], holdHours: 0 }
  return { type: 'network.create', place: { cidr }, ...facts }
}
