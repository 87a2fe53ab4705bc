// Test harness for the webhook job: in-memory webhooks and history, scripted receivers, and one node that can be leader
// or follower, on virtual time. Attempts are recorded by the real ledger code.
import type { Test } from 'tap'
import {
  WebhookJob,
  type WebhookJobDependencies,
  type WebhookJobOptions,
  webhookJobDefaults,
} from '../../../src/effects/index.js'
import type { WebhookAnswer, WebhookPost } from '../../../src/effects/webhooks/webhook-transport.js'
import type { CommandContext } from '../../../src/ledger/core/command-context.js'
import { recordDeliveries } from '../../../src/ledger/features/webhooks/deliveries.js'
import { updateWebhook } from '../../../src/ledger/features/webhooks/webhooks.js'
import type { Change, Command, Outcome, Webhook } from '../../../src/ledger/index.js'
import { COMMAND_VERSION, comparePositions } from '../../../src/ledger/index.js'
import { noCredentials, noWebhookOptions } from '../../support/ledger-rows-webhooks.js'
import { SIM_EPOCH_MS, SimClock } from '../../support/sim-clock.js'
import { MemoryWebhookRows } from './memory-webhook-rows.js'

export const SECOND_MS = 1000

/** A post as a receiver sees it. */
export type ReceivedPost = {
  readonly webhookId: number
  readonly revision: number
  readonly attempt: number
  readonly deliveryId: string
  readonly atMs: number
}
export type Answer = WebhookAnswer | Promise<WebhookAnswer>

/** The responses of a receiver that accepts a delivery, and of one that fails. */
export const okResponse: WebhookAnswer = { statusCode: 200, error: null }
export const serverErrorResponse: WebhookAnswer = {
  statusCode: 500,
  error: 'answered with status 500',
}

export class WebhookWorld {
  readonly clock = new SimClock()
  readonly rows = new MemoryWebhookRows()
  readonly changes: Change[] = []
  readonly received: ReceivedPost[] = []
  readonly posts: WebhookPost[] = []
  readonly submitted: Command[] = []
  readonly warnings: string[] = []
  /** The result of each finished delivery, as reported to the metrics. */
  readonly deliveryResults: string[] = []
  #term: number | null = 1
  #effectsOff = false
  readonly #listeners = new Set<() => void>()
  /** Users who may not sign in. */
  readonly inactiveUserIds = new Set<number>()
  /** The offset added to the timestamp of log entries, to simulate a clock change. */
  clockOffsetMs = 0
  readFailure: Error | null = null
  /** Thrown by every submit while set. */
  submitFailure: Error | null = null
  /** Commands that are committed, but not applied on this node until its next linearizable read. */
  unappliedCommands: Command[] = []
  /** The number of linearizable reads. */
  linearizableReadCount = 0
  /** The number of reads of history. */
  historyReadCount = 0
  /** The number of transports opened. */
  transportsOpened = 0
  /** The number of checks of the hourly quota. */
  quotaChecks = 0
  answer: (received: ReceivedPost) => Answer = () => okResponse
  revision = 100
  #lastId = 0

  start(
    t: Test,
    options: Partial<WebhookJobOptions> = {},
    dependencyOverrides: Partial<WebhookJobDependencies> = {},
  ): WebhookJob {
    const { clock, rows } = this
    const job = new WebhookJob(
      { ...webhookJobDefaults, retryMs: 2_000, concurrency: 32, perHour: 1000, ...options },
      {
        gateway: {
          submit: async command => this.#submit(command),
          read: async () => {
            this.linearizableReadCount += 1
            for (const command of this.unappliedCommands.splice(0)) this.apply(command)
            return this.revision
          },
        },
        leadingTerm: () => this.term,
        effectsOff: () => this.effectsOff,
        appliedIndex: () => this.revision,
        // Fake decryption: a secret that starts with 'lost' cannot be decrypted.
        openSecret: sealed => (sealed.startsWith('lost') ? null : sealed.replace('sealed ', '')),
        watchEvent: ({ action, after }) => ({ action, json: JSON.stringify({ data: after }) }),
        mayReceive: ({ filter, userId }) => filter === null || !this.inactiveUserIds.has(userId),
        changeSeenBy: (_, change) => change,
        reads: {
          reservation: () => null,
          cluster: () => ({ clusterUuid: 'c-1' }),
          regions: { countryOfX: () => ({ code: 'US' }) },
          changesAfter: (position, limit) => {
            this.historyReadCount += 1
            return this.changes
              .filter(change => comparePositions(change, position) > 0)
              .slice(0, limit)
          },
          webhooks: {
            webhook: id => {
              if (this.readFailure !== null) throw this.readFailure
              return rows.webhook(id)
            },
            activeWebhooks: () =>
              rows
                .all()
                .filter(({ isActive }) => isActive)
                .map(webhook => ({ webhook, isMuted: this.inactiveUserIds.has(webhook.userId) })),
            pendingDeliveries: id => rows.pendingOf(id),
            changeAt: at => this.changes.find(change => comparePositions(change, at) === 0) ?? null,
            attemptPage: (id, { limit }) => ({
              rows: rows.attemptsOf(id).reverse().slice(0, limit),
            }),
            attemptCountSince: (id, sinceMs) => {
              this.quotaChecks += 1
              return rows.attemptsOf(id).filter(({ attemptedMs }) => attemptedMs >= sinceMs).length
            },
          },
        },
        openTransport: () => {
          this.transportsOpened += 1
          return { post: (post, signal) => this.#receive(post, signal), close: () => {} }
        },
        entryTimeMs: () => this.timeMs + this.clockOffsetMs,
        onWake: listener => {
          this.#listeners.add(listener)
          return () => this.#listeners.delete(listener)
        },
        clock: clock.node(),
        log: { warn: (_, message) => void this.warnings.push(message) },
        metrics: { ended: result => void this.deliveryResults.push(result) },
        ...dependencyOverrides,
      },
    )
    // Not awaited: closing waits on virtual time, which no longer advances.
    t.teardown(() => void job.close())
    return job
  }

  /** The Raft term in which this node leads; null while it is a follower. */
  get term(): number | null {
    return this.#term
  }

  set term(term: number | null) {
    this.#term = term
    this.wake()
  }

  /** Whether the leader's jobs are switched off, as they are after a restore. */
  get effectsOff(): boolean {
    return this.#effectsOff
  }

  set effectsOff(isOff: boolean) {
    this.#effectsOff = isOff
    this.wake()
  }

  /** As a node does after an entry, a change of leader or a jump of its time. */
  wake(): void {
    for (const listener of this.#listeners) listener()
  }

  get timeMs(): number {
    return SIM_EPOCH_MS + this.clock.nowMs
  }

  /** Adds a webhook that receives only later events (those after `seen`), and returns its id. */
  addWebhook(overrides: Partial<Webhook> = {}): number {
    const id = this.rows.all().length + 1
    const seen = { revision: this.revision, n: 0 }
    this.rows.saveWebhook({
      ...{ id, userId: 7, url: `http://receiver/${id}`, secret: 'whsec_x', description: null },
      ...{ events: ['host.allocated'], isActive: true, failures: 0, lastDeliveryMs: null, seen },
      ...{ createdMs: 0, updatedMs: 0, revision: this.revision, filter: null },
      ...{ narrowing: null, apiTokenId: null, ...noWebhookOptions, ...noCredentials },
      ...overrides,
    })
    this.wake()
    return id
  }

  /**
   * Adds `count` host allocations to the history.
   * @returns their revisions
   */
  addEvents(count: number): readonly number[] {
    return Array.from({ length: count }, () => this.#addChange({ action: 'allocation.created' }))
  }

  /** Adds `count` changes that trigger no webhook. */
  addOtherChanges(count: number): void {
    for (let at = 0; at < count; at += 1) this.#addChange({ action: 'allocation.moved' })
  }

  /** An entry was applied. @returns its revision */
  addEntry(): number {
    this.wake()
    return ++this.revision
  }

  #addChange({ action }: Pick<Change, 'action'>): number {
    const revision = this.addEntry()
    this.changes.push({
      ...{ revision, n: 0, timeMs: this.timeMs, action, entity: 'allocation' },
      ...{ origin: { actor: 'a', userId: 3, clientAddress: null, userAgent: null } },
      ...{ entityId: revision, regionId: 1, before: null },
      after: { ip: '10.5.23.1', hostname: `host-${revision}` },
    })
    return revision
  }

  apply(command: Command): Outcome {
    const revision = this.addEntry()
    const context = {
      rows: { webhooks: this.rows, nextId: () => ++this.#lastId },
      ...{ revision, timeMs: this.timeMs, record: () => {}, version: COMMAND_VERSION },
      // Edits are made by the webhooks' owner.
      ...{ origin: { userId: 7 }, apiTokenId: null, callerTokenId: null, rights: {} },
    } as unknown as CommandContext
    if (command.type === 'webhook.update') return updateWebhook(context, command) as Outcome
    if (command.type !== 'deliveries.record') throw new Error(command.type)
    return recordDeliveries(context, command) as Outcome
  }

  async #submit(command: Command): Promise<Outcome> {
    this.submitted.push(command)
    if (this.submitFailure !== null) throw this.submitFailure
    return this.apply(command)
  }

  async #receive(post: WebhookPost, signal: AbortSignal): Promise<WebhookAnswer> {
    const body = JSON.parse(post.body.toString())
    const received: ReceivedPost = {
      webhookId: Number(post.url.split('/').at(-1)),
      revision: Number(body.data.hostname.split('-')[1]),
      attempt: Number(post.headers['X-IPAM-Attempt']),
      deliveryId: post.headers['X-IPAM-Delivery'] ?? '',
      atMs: this.clock.nowMs,
    }
    this.posts.push(post)
    this.received.push(received)
    return new Promise((resolve, reject) => {
      const abort = (): void => reject(signal.reason)
      signal.addEventListener('abort', abort)
      void Promise.resolve(this.answer(received)).then(answer => {
        signal.removeEventListener('abort', abort)
        resolve(answer)
      })
    })
  }

  /** A response that arrives after `delayMs`. */
  delayedResponse(delayMs: number, answer: WebhookAnswer = okResponse): Promise<WebhookAnswer> {
    return new Promise(resolve => this.clock.at(delayMs, () => resolve(answer)))
  }

  /** The revisions of the events that this webhook received with the given attempt number. */
  receivedRevisions(webhookId: number, attempt = 1): readonly number[] {
    return this.received
      .filter(each => each.webhookId === webhookId && each.attempt === attempt)
      .map(({ revision }) => revision)
  }

  /** The status codes recorded for the attempts to deliver an event. */
  recordedStatusCodes(webhookId: number, revision: number): readonly (number | null)[] {
    return this.rows
      .attemptsOf(webhookId)
      .filter(({ position }) => position.revision === revision)
      .map(({ statusCode }) => statusCode)
  }
}
