// Records delivery attempts in the Raft log. They are batched briefly, submitted one command at a time, and retried
// until committed. Any node may do this.
import { GatewayError, type GatewayView } from '../../gateway/index.js'
import {
  type Command,
  comparePositions,
  type HistoryPosition,
  REPORTED_ATTEMPTS_MAX,
  type ReportedAttempt,
} from '../../ledger/index.js'
import { stepContext } from '../step.js'

type Report = Command<'deliveries.record'>['reports'][number]

export type DeliveryReportsOptions = {
  /** How long to collect attempts into a batch, ms. */
  readonly gatherMs: number
  /** Delay before a failed command is retried, ms. */
  readonly againMs: number
}

export type DeliveryReportsDependencies = {
  readonly gateway: Pick<GatewayView, 'submit'>
  readonly clock: { after(delayMs: number, callback: () => void): () => void }
  readonly log: { warn(fields: object, message: string): void }
  /** Called once the reports are applied locally. */
  readonly recorded: (reports: readonly Report[]) => void
  /** Called when the ledger permanently refuses a report. */
  readonly refused: (report: Report) => void
}

/** Webhooks per command. Each reports at most two attempts, so this stays within the ledger's limit. */
const WEBHOOKS_OF_COMMAND_MAX = REPORTED_ATTEMPTS_MAX / 2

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

  /** @param attempt null to record only the webhook's history position */
  add(webhookId: number, seen: HistoryPosition, attempt: ReportedAttempt | null): void {
    const before = this.#waiting.get(webhookId)
    const attempts = [...(before?.attempts ?? []), ...(attempt === null ? [] : [attempt])]
    this.#waiting.set(webhookId, {
      webhookId,
      seen: before !== undefined && comparePositions(before.seen, seen) > 0 ? before.seen : seen,
      attempts: attempts.sort((one, other) => comparePositions(one.position, other.position)),
    })
    this.#sending ??= this.#sendAll()
  }

  /** Resolves when the queue is empty. If the log accepts no writes, it resolves only after `close`. */
  async ended(): Promise<void> {
    while (this.#sending !== null) await this.#sending
  }

  /** Drops any reports not yet recorded. */
  close(): void {
    this.#closed = true
  }

  async #sendAll(): Promise<void> {
    await this.#wait(this.#options.gatherMs)
    while (this.#waiting.size > 0 && !this.#closed) await this.#send(this.#take())
    this.#sending = null
  }

  #take(): readonly Report[] {
    const reports = [...this.#waiting.values()].slice(0, WEBHOOKS_OF_COMMAND_MAX)
    for (const { webhookId } of reports) this.#waiting.delete(webhookId)
    return reports
  }

  /** Retries the same command until it succeeds. This is safe because the ledger skips duplicates. */
  async #send(reports: readonly Report[]): Promise<void> {
    const { log } = this.#dependencies
    const warning = 'recording webhook deliveries failed; will retry'
    while (!this.#closed) {
      try {
        return await this.#submit(reports)
      } catch (error) {
        if (!(error instanceof GatewayError)) log.warn({ error: String(error) }, warning)
      }
      await this.#wait(this.#options.againMs)
    }
  }

  /** If a batch is refused, its reports are resubmitted singly, so that a bad one does not block the others. */
  async #submit(reports: readonly Report[]): Promise<void> {
    const { gateway, recorded, refused, log } = this.#dependencies
    const outcome = await gateway.submit({ type: 'deliveries.record', reports }, stepContext)
    const [only, ...others] = reports
    if (outcome.ok || only === undefined) return recorded(reports)
    if (others.length > 0) {
      for (const report of reports) await this.#send([report])
      return
    }
    const { webhookId } = only
    log.warn(
      { webhookId, refusal: outcome.refusal },
      'a webhook delivery was not recorded: the cluster refused the record',
    )
    refused(only)
  }

  #wait(durationMs: number): Promise<void> {
    return new Promise(resolve => void this.#dependencies.clock.after(durationMs, resolve))
  }
}
