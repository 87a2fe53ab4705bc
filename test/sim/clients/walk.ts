// Draws a roamer's requests from the generators of the walk, looking at the state of the current leader.
import { Draw } from '../../ledger/walk/draw.js'
import { commandTypes } from '../../ledger/walk/generators.js'
import { Mix } from '../../ledger/walk/mix.js'
import type { World } from '../world/world.js'
import type { ClientRequest } from './retried-request.js'

/**
 * What the simulated nodes or their watchers rely on stays theirs: the members, the clock, how long history,
 * deliveries and idempotency keys are kept, what expires, and the webhooks with their owner.
 */
const LEFT_OUT =
  /^(member|clock|effects|prune|row|webhook|deliveries|secret|personal\.tidy|user\.(update|delete))/
const types = commandTypes.filter(type => !LEFT_OUT.test(type))

export class WalkRequestGenerator {
  #mix: Mix | null = null

  constructor(private readonly world: World) {}

  /** null while there is no leader. */
  randomRequest(): ClientRequest | null {
    const leader = this.world.leaderNow()
    if (leader === undefined) return null
    const draw = new Draw(this.world.random, leader.store.reads, leader.store.appliedTimeMs())
    this.#mix ??= new Mix(draw, types)
    const { command, origin, principal } = this.#mix.next(draw, false)
    return { command, asker: { origin, principal } }
  }
}
