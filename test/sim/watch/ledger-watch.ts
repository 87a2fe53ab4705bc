// Checks every entry that any node applies, across restarts, against the ledger's simple reference model and against
// the other nodes' outcomes.
import { isDeepStrictEqual } from 'node:util'
import {
  type Allocation,
  type Command,
  DEFAULT_VRF_ID,
  formatAddress,
  type Member,
  type Outcome,
  type Request,
  reshapeCommands,
  type User,
} from '../../../src/ledger/index.js'
import type { ApplyEntry } from '../../../src/raft/index.js'
import { decodeRequest } from '../../../src/store/codec/request-codec.js'
import type { Reads } from '../../../src/store/index.js'
import { Model } from '../../ledger/model.js'
import { agrees, isExpected } from '../../ledger/model-agreement.js'
import type { Verdict } from '../../ledger/model-refused.js'
import type { ModelSpace } from '../../ledger/model-space.js'
import { check } from '../../raft/core/invariants.js'
import { checkConversions, modelUsageLines, nodeUsageLines } from './space-watch.js'

type Applied = { readonly entry: ApplyEntry; readonly outcome: Outcome | null }

/** State hashes and address usage are compared at every index that is a multiple of this. */
export const COMPARE_EVERY_ENTRIES = 25
/** Commands that the model does not implement. For these it is enough that the nodes agree. */
const notModelled: ReadonlySet<Command['type']> = new Set<Command['type']>([
  'prune',
  'alerts.review',
  'alert.mailed',
  'settings.update',
  'webhook.create',
  'deliveries.record',
  'share.create',
  'rule.create',
  'rules.review',
  'personal.tidy',
])
const singlePage = { afterId: 0, limit: Number.MAX_SAFE_INTEGER }

export class LedgerWatch {
  readonly #model = new Model()
  /** By index, from 1 on. */
  readonly #applied: Applied[] = []
  /** The live allocations at each index, as text; [0] is before the first entry. */
  readonly #allocationsByIndex: string[] = ['']
  readonly #hashes = new Map<number, string>()
  readonly #addressUsageByIndex = new Map<number, readonly string[]>()
  readonly #commandCounts = new Map<Command['type'], number>()

  /** How often each command that reshapes networks was accepted. */
  readonly #reshapeCounts: Record<string, number> = {}

  /** @param hasModel if false, the model stays empty, and the first node to reach an index takes its place */
  constructor(private readonly hasModel: boolean) {}

  /** The cluster's member list (its "address book") as of the newest applied entry. */
  get clusterMembers(): readonly Member[] {
    return [...(this.#model.members.book?.values() ?? [])]
  }

  /** Idempotency keys of everything that was applied. */
  readonly appliedIdempotencyKeys = new Set<string>()

  /** Networks and allocations as of the newest applied entry; not to be changed. */
  get space(): ModelSpace {
    return this.#model.space
  }

  /** As of the newest applied entry. */
  get users(): readonly User[] {
    return this.#model.users.users
  }

  /** The ids of removed nodes, which are never reused. */
  get removed(): ReadonlySet<number> {
    return this.#model.members.removed
  }

  /** Highest index that any node has applied. */
  get index(): number {
    return this.#applied.length
  }

  /**
   * Checks an entry that a node has applied.
   * @param outcome null for entries that are not commands
   * @throws if it differs from the model or another node
   */
  applied(nodeId: number, entry: ApplyEntry, outcome: Outcome | null): void {
    const known = this.#applied[entry.index - 1]
    if (known === undefined) {
      check(entry.index === this.index + 1, `node ${nodeId} applies ${entry.index} too early`)
      this.#applied.push({ entry, outcome })
      const request = entry.kind === 'command' ? decodeRequest(entry.data) : null
      if (request !== null) this.#note(request, outcome)
      if (this.hasModel) this.#checkAgainstModel(entry, request, outcome)
      return
    }
    check(known.entry.term === entry.term, `node ${nodeId} applies another entry ${entry.index}`)
    check(
      isDeepStrictEqual(known.outcome, outcome),
      `node ${nodeId} decided ${entry.index} differently: ${outcomeText(outcome)}, not ${outcomeText(known.outcome)}`,
    )
  }

  /** Checks an installed snapshot. @throws if no node has applied that far, since a snapshot holds committed state */
  checkInstalledSnapshot(nodeId: number, index: number): void {
    check(index <= this.index, `node ${nodeId} installs a state of ${index}, which nobody applied`)
  }

  /** @throws if another node, or this one before a restart, had a different state at that index */
  checkStateHash(nodeId: number, index: number, hash: string): void {
    const known = this.#hashes.get(index) ?? hash
    check(known === hash, `the state of node ${nodeId} at ${index} is not that of the others`)
    this.#hashes.set(index, hash)
  }

  /** Checks a client's response. @throws unless it is the outcome applied at that revision */
  checkOutcome(outcome: Outcome): void {
    const decided = this.#applied[outcome.revision - 1]?.outcome
    check(
      isDeepStrictEqual(decided, outcome),
      `a client was answered ${outcomeText(outcome)}, and ${outcomeText(decided)} was decided there`,
    )
  }

  /** Checks a node's live allocations at that index. @throws unless the model had the same */
  checkAllocations(nodeId: number, index: number, claims: readonly Allocation[]): void {
    const actual = claimsText(claims)
    if (!this.hasModel) this.#allocationsByIndex[index] ??= actual
    const expected = this.#allocationsByIndex[index]
    check(actual === expected, `node ${nodeId} shows ${actual} at ${index}, not ${expected}`)
  }

  /** @throws if the node's address usage differs from the model's at that index, or an address is used twice */
  checkAddressUsage(nodeId: number, index: number, reads: Reads): void {
    if (!this.hasModel && !this.#addressUsageByIndex.has(index))
      this.#addressUsageByIndex.set(index, nodeUsageLines(reads))
    const isNewest = index === this.index
    const expected =
      this.#addressUsageByIndex.get(index) ?? (isNewest ? modelUsageLines(this.space) : null)
    if (expected === null) return
    const actual = nodeUsageLines(reads)
    const count = Math.max(actual.length, expected.length)
    for (let at = 0; at < count; at += 1)
      check(
        actual[at] === expected[at],
        `node ${nodeId} at ${index} has ${actual[at]}, not ${expected[at]}`,
      )
  }

  /** Compares an up-to-date node with the model. @throws on any difference */
  checkMatchesModel(nodeId: number, reads: Reads): void {
    if (!this.hasModel) return
    const { networks, allocations, reservations } = this.space
    const { jobs } = this.#model.tags
    const { countries } = this.#model.countries
    const actual = {
      networks: reads.networkPage(DEFAULT_VRF_ID, singlePage),
      allocations: reads.allocationPage({ networkId: null, ended: true }, singlePage),
      reservations: reservations.map(({ id }) => reads.reservation(id)),
      users: reads.identities().users(),
      countries: reads.regions.countries(),
      jobs: jobs.map(({ id }) => reads.jobs.job(id)),
    }
    const expected = { networks, allocations, reservations, users: this.users, countries, jobs }
    for (const [what, rows] of Object.entries(expected))
      check(
        agrees(actual[what as keyof typeof actual], rows),
        `the ${what} of node ${nodeId} are not those of the model`,
      )
    checkConversions(reservations, actual.allocations)
  }

  /** Counters for the report: reservations by status, users, gateways, alert commands and so on. */
  tally(): Readonly<Record<string, number>> {
    const sums: Record<string, number> = {
      users: this.users.length,
      gateways: this.space.networks.filter(({ subnet }) => subnet?.gateway != null).length,
      'reviews of alerts': this.#commandCounts.get('alerts.review') ?? 0,
      'alerts mailed': this.#commandCounts.get('alert.mailed') ?? 0,
      'regions retired': this.#commandCounts.get('region.retire') ?? 0,
      regions: this.space.networks.filter(({ region }) => region !== null).length,
      'tag jobs': this.#model.tags.jobs.length,
      ...this.#reshapeCounts,
    }
    for (const { status } of this.space.reservations)
      sums[`reservations ${status}`] = (sums[`reservations ${status}`] ?? 0) + 1
    return sums
  }

  #note({ idempotency, command: { type } }: Request, outcome: Outcome | null): void {
    if (idempotency !== null) this.appliedIdempotencyKeys.add(idempotency.scopeHash)
    this.#commandCounts.set(type, (this.#commandCounts.get(type) ?? 0) + 1)
    if (outcome?.ok && type in reshapeCommands)
      this.#reshapeCounts[type] = (this.#reshapeCounts[type] ?? 0) + 1
    const hasFailed = outcome?.ok === false && outcome.refusal.code === 'internal-error'
    check(!hasFailed, `the rule of ${type} failed at ${outcome?.revision}`)
  }

  #checkAgainstModel(entry: ApplyEntry, request: Request | null, outcome: Outcome | null): void {
    if (request !== null) {
      const unmodelledOutcome = notModelled.has(request.command.type) ? outcome : null
      const expected = this.#model.execute(request, entry.index, entry.timeMs, unmodelledOutcome)
      check(
        outcome !== null && isExpected(outcome, expected),
        `entry ${entry.index} was decided ${outcomeText(outcome)}, not ${outcomeText(expected)}`,
      )
    }
    const live = this.#model.space.allocations.filter(({ status }) => status === 'allocated')
    this.#allocationsByIndex.push(claimsText(live))
    if (entry.index % COMPARE_EVERY_ENTRIES === 0)
      this.#addressUsageByIndex.set(entry.index, modelUsageLines(this.space))
  }
}

function claimsText(claims: readonly Allocation[]): string {
  return claims
    .map(({ id, family, first, hostname }) => `${formatAddress(family, first)}=${id}:${hostname}`)
    .sort()
    .join(' ')
}

function outcomeText(outcome: Verdict | null | undefined): string {
  if (outcome === undefined || outcome === null) return 'nothing'
  const { revision, originalRevision } = outcome
  const what = outcome.ok ? resultText(outcome.result) : outcome.refusal.code
  return `${what} (revision ${revision}, first ${originalRevision})`
}

function resultText(result: Extract<Outcome, { ok: true }>['result']): string {
  if (result.type !== 'allocation') return result.type
  const { id, family, first, hostname, status } = result.allocation
  return `${formatAddress(family, first)}=${id}:${hostname} ${status}`
}
