// Records delivery attempts in the Raft log. They are batched briefly, submitted one command at a time, and retried
// until committed. This also works after the node has lost leadership.

import { GatewayError, type GatewayView } from '../../gateway/index.js'
import {
  type Command,
  comparePositions,
  type HistoryPosition,
  REPORTED_ATTEMPTS_MAX,
  type ReportedAttempt,
  type Webhook,
} from '../../ledger/index.js'
import type { Log } from '../../lib/index.js'
import { jobSubmitContext } from '../job-commands.js'

/** One webhook's finished attempts and its cursor (`seen`): the history position up to which events were attempted. */
type Report = Command<'deliveries.record'>['reports'][number]

export type DeliveryReportsOptions = {
  /** How long to collect attempts into a batch, ms. */
  readonly batchMs: number
  /** Delay before a failed command is retried, ms. */
  readonly retryMs: number
}

export type DeliveryReportsDependencies = {
  readonly gateway: Pick<GatewayView, 'submit'>
  readonly clock: { after(delayMs: number, callback: () => void): () => void }
  readonly log: Pick<Log, 'warn'>
  /** Called once the reports are applied locally. */
  readonly onRecorded: (reports: readonly Report[]) => void
  /** Called when the state machine permanently refuses a report. */
  readonly onRefused: (report: Report) => void
}

/** Webhooks per command. Each reports at most two attempts, so this stays within REPORTED_ATTEMPTS_MAX. */
const WEBHOOKS_PER_COMMAND_MAX = REPORTED_ATTEMPTS_MAX / 2

export class DeliveryReports {
  readonly #options: DeliveryReportsOptions
  readonly #dependencies: DeliveryReportsDependencies
  /** Keyed by webhook id. Each has at most two attempts, since no more start until these are recorded. */
  readonly #waiting = new Map<number, Report>()
  #sending: Promise<void> | null = null
  #closed = false

  constructor(options: DeliveryReportsOptions, dependencies: DeliveryReportsDependencies) {
    this.#options = options
    this.#dependencies = dependencies
  }

  /** @param attempt null to record only the cursor, `seen` */
  add(
    { id: webhookId, resends }: Pick<Webhook, 'id' | 'resends'>,
    seen: HistoryPosition,
    attempt: ReportedAttempt | null,
  ): void {
    const waiting = this.#waiting.get(webhookId)
    // A report from before a resend has no attempts, because a resend waits until they are recorded.
    const previous = (waiting?.resends ?? 0) === resends ? waiting : undefined
    const attempts = [...(previous?.attempts ?? []), ...(attempt === null ? [] : [attempt])]
    this.#waiting.set(webhookId, {
      webhookId,
      seen:
        previous !== undefined && comparePositions(previous.seen, seen) > 0 ? previous.seen : seen,
      attempts: attempts.sort((left, right) => comparePositions(left.position, right.position)),
      ...(resends === 0 ? {} : { resends }),
    })
    this.#sending ??= this.#sendAll()
  }

  /** Resolves when the queue is empty. If the log accepts no writes, it resolves only after `close`. */
  async drained(): Promise<void> {
    while (this.#sending !== null) await this.#sending
  }

  /** Drops any reports not yet recorded. */
  close(): void {
    this.#closed = true
  }

  async #sendAll(): Promise<void> {
    await this.#wait(this.#options.batchMs)
    while (this.#waiting.size > 0 && !this.#closed) await this.#send(this.#takeBatch())
    this.#sending = null
  }

  #takeBatch(): readonly Report[] {
    const reports = [...this.#waiting.values()].slice(0, WEBHOOKS_PER_COMMAND_MAX)
    for (const { webhookId } of reports) this.#waiting.delete(webhookId)
    return reports
  }

  /** Retries the same command until it succeeds. This is safe because the state machine skips duplicates. */
  async #send(reports: readonly Report[]): Promise<void> {
    const { log } = this.#dependencies
    const warning = 'recording webhook deliveries failed; will retry'
    while (!this.#closed) {
      try {
        return await this.#submit(reports)
      } catch (error) {
        if (!(error instanceof GatewayError)) log.warn({ error: String(error) }, warning)
      }
      await this.#wait(this.#options.retryMs)
    }
  }

  /** If a batch is refused, its reports are resubmitted singly, so that a bad one does not block the others. */
  async #submit(reports: readonly Report[]): Promise<void> {
    const { gateway, onRecorded, onRefused, log } = this.#dependencies
    // `jobSubmitContext` submits it as the system user, like every command of a background job.
    const outcome = await gateway.submit({ type: 'deliveries.record', reports }, jobSubmitContext)
    const [first, ...others] = reports
    if (outcome.ok || first === undefined) return onRecorded(reports)
    if (others.length > 0) {
      for (const report of reports) await this.#send([report])
      return
    }
    const { webhookId } = first
    log.warn(
      { webhookId, refusal: outcome.refusal },
      'a webhook delivery was not recorded: the cluster refused the record',
    )
    onRefused(first)
  }

  #wait(durationMs: number): Promise<void> {
    return new Promise(resolve => void this.#dependencies.clock.after(durationMs, resolve))
  }
}
