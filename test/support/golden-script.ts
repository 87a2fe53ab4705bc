// Builds a golden log (a recorded Raft log whose replay must always give the same result) command by command, as three
// nodes would append it. A ledger executes each command at once, so a script can use the ids it creates and assert each
// outcome.
import type { Network, Source } from '../../src/ledger/index.js'
import {
  type Command,
  commandVersionOf,
  type IdempotencyKey,
  type Import,
  Ledger,
  type Outcome,
  type Principal,
  type Refusal,
  type Result,
} from '../../src/ledger/index.js'
import type { ApplyEntry } from '../../src/raft/index.js'
import { decodeRequest, encodeRequest } from '../../src/store/index.js'
import { foundingCommand, membershipWithLearners, START_MS } from './golden-recorder.js'
import { MemoryRows } from './memory-rows.js'

/** The default time between two entries. */
const STEP_MS = 1000

/** Who sends a command, and with which idempotency key. */
export type Caller = {
  /** The signed-in caller, if any. */
  readonly principal?: Principal | null
  /** The caller's name in the history. Default: the principal's username, or `system`. */
  readonly actor?: string
  readonly idempotency?: IdempotencyKey | null
  /** The request's command version. Default: the lowest that the command needs. */
  readonly version?: number
}

export class GoldenScript {
  readonly entries: ApplyEntry[] = []
  /** The timestamp of the next entry. */
  timeMs = START_MS
  #lastMs = START_MS
  #rows = new MemoryRows()
  #ledger = new Ledger(this.#rows)
  /** How often the nodes have been started; also serves as the Raft term. */
  #starts = 1
  /** The last request sequence number, by node id. */
  readonly #sequences = new Map<number, number>()

  /** Appends the entries that every cluster starts with. */
  begin(): void {
    this.#push('empty', new Uint8Array())
    this.run(foundingCommand)
  }

  /** Runs the command. @returns the id of the (first) entity it created or changed @throws if it is refused */
  runAndGetId(command: Command, caller: Caller = {}): number {
    return idOf(this.run(command, caller))
  }

  /** Runs the command. @throws if it is refused */
  run(command: Command, caller: Caller = {}): Result {
    const outcome = this.tryRun(command, caller)
    if (outcome.ok) return outcome.result
    throw this.#unexpectedOutcome(command, outcome)
  }

  /** Runs the command. @throws unless it is refused with `code` */
  expectRefusal(code: Refusal['code'], command: Command, caller: Caller = {}): void {
    const outcome = this.tryRun(command, caller)
    if (outcome.ok || outcome.refusal.code !== code) throw this.#unexpectedOutcome(command, outcome)
  }

  /** Runs the command and returns its outcome, even if that is a refusal. */
  tryRun(command: Command, caller: Caller = {}): Outcome {
    const { principal = null, actor, idempotency = null } = caller
    const nodeId = 1 + (this.entries.length % 3)
    const sequence = (this.#sequences.get(nodeId) ?? 0) + 1
    this.#sequences.set(nodeId, sequence)
    const name = principal === null ? 'system' : this.user(principal.userId)?.username
    const data = encodeRequest({
      version: caller.version ?? commandVersionOf(command, principal),
      session: { nodeId, start: this.#starts },
      sequence,
      // As if the node were still waiting for the outcomes of its last 20 requests, which may thus be retried.
      awaitedFrom: Math.max(0, sequence - 20),
      origin: { actor: actor ?? name ?? 'nobody', clientAddress: '192.0.2.1', userAgent: null },
      principal,
      idempotency,
      command,
    })
    return this.#execute(data)
  }

  /** Delays the next entry by `ms`. */
  wait(ms: number): void {
    this.timeMs += ms
  }

  /** The next entry comes at exactly that time. */
  until(timeMs: number): void {
    if (timeMs < this.#lastMs) throw new Error('entry times never go back')
    this.timeMs = timeMs
  }

  /** Simulates a restart of all nodes: a new term, new sessions and a different learner. */
  restart(): void {
    this.#starts++
    this.#sequences.clear()
    this.#ledger = new Ledger(this.#rows)
    // Loading is a generator; run it to its end.
    for (const _slice of this.#ledger.load(this.#rows.image())) void _slice
    this.#push('empty', new Uint8Array())
    this.#push('membership', new Uint8Array([1]), [3 + this.#starts])
  }

  user(id: number) {
    return this.#ledger.identities().user(id)
  }

  /** The user as a caller with a currently valid access token. */
  signedIn(
    userId: number,
    permission: Principal['permission'] = 'read',
    tokenId = `jti-${userId}`,
  ): Caller {
    // A token is valid only while it carries the user's current epoch, which a password change raises.
    const epoch = this.user(userId)?.epoch ?? 0
    return { principal: { kind: 'access', tokenId, epoch, userId, permission } }
  }

  import(uid: string): Import | null {
    return this.#rows.imports.imports.byKey(uid)
  }

  source(name: string): Source | null {
    return this.#rows.sources.byName(name)
  }

  /** The networks that belong to any source, in id order. */
  ownedNetworks(): Network[] {
    return this.#rows.networks.all().filter(({ sourceId }) => sourceId !== undefined)
  }

  #execute(data: Uint8Array): Outcome {
    const { timeMs } = this
    this.#push('command', data)
    const revision = this.entries.length
    return this.#ledger.execute(decodeRequest(data), { revision, timeMs })
  }

  #push(kind: ApplyEntry['kind'], data: Uint8Array, learners: number[] | null = null): void {
    const { timeMs } = this
    const membership = learners === null ? null : membershipWithLearners(learners)
    const index = this.entries.length + 1
    this.entries.push({ index, term: this.#starts, kind, timeMs, data, membership })
    this.#lastMs = timeMs
    this.timeMs = timeMs + STEP_MS
  }

  #unexpectedOutcome(command: Command, outcome: Outcome): Error {
    const answer = outcome.ok ? outcome.result.type : JSON.stringify(outcome.refusal)
    return new Error(`Entry ${this.entries.length}, ${command.type}, was answered with ${answer}.`)
  }
}

function idOf(result: Result): number {
  switch (result.type) {
    case 'network':
    case 'pool':
      return result.network.id
    case 'allocation':
    case 'block':
      return result.allocation.id
    case 'reservation':
      return result.reservation.id
    case 'range':
      return result.range.id
    case 'number':
      return result.number.id
    case 'user':
      return result.user.id
    case 'api-token':
      return result.token.id
    case 'zone':
      return result.zone.id
    case 'record':
      return result.record.id
    case 'team':
      return result.team.id
    case 'grant':
      return result.grant.id
    case 'number-pool':
      return result.pool.id
    case 'vrf':
      return result.vrf.id
    case 'tag':
      return result.tag.id
    case 'custom-field':
      return result.field.id
    case 'bulk':
      return result.allocations[0]?.id ?? 0
    case 'share':
      return result.share.id
    case 'filter':
      return result.filter.id
    case 'rule':
      return result.rule.id
    case 'webhook':
      return result.webhook.id
    case 'job':
      return result.job.id
    default:
      throw new Error(`a ${result.type} has no id`)
  }
}
