// Keeps the server up to date until the signal aborts, through outages of ipam and of the server.
import { setTimeout as sleep } from 'node:timers/promises'
import { RefusedError, UnreachableError } from '../client/index.js'
import { RESEND_MS, type Row } from './compare.js'
import { ServerUnreachableError } from './errors.js'
import type { Pusher } from './pusher.js'
import { DoubtfulNamesError } from './record-set.js'
import { type PushOptions, type Session, withSession } from './session.js'

const TICK_MS = 500
const RETRY_MS = 1000
/** How often the state is searched for sets that must be sent again. */
const RESEND_CHECK_MS = 3_600_000

export type WatchEvents = {
  readonly onRow: (row: Row) => void
  readonly onNotice: (text: string) => void
}

/** Whether the error may pass without anybody's help. */
export function isOutage(error: unknown): boolean {
  if (error instanceof RefusedError) return error.status >= 500 || error.status === 429
  return error instanceof UnreachableError || error instanceof ServerUnreachableError
}

/** @throws PushError, or a refusal of the first read */
export async function watch(options: PushOptions, events: WatchEvents): Promise<void> {
  try {
    await withSession(options, session => new Watcher(options, session, events).run())
  } catch (error) {
    if (!options.signal.aborted) throw error
  }
}

type Topic = 'ipam' | 'server' | 'hold' | 'metrics'

class Watcher {
  /** The present trouble of each kind, which is reported once. */
  readonly #troubles = new Map<Topic, string>()
  readonly #ending = new AbortController()
  #mustAnnounce = true

  constructor(
    private readonly options: PushOptions,
    private readonly session: Session,
    private readonly events: WatchEvents,
  ) {}

  async run(): Promise<void> {
    const { signal, adopt } = this.options
    signal.addEventListener('abort', () => this.#ending.abort(), { once: true })
    signal.throwIfAborted()
    const pusher = await this.#createPusher()
    pusher.start(adopt)
    const loops = [this.#follow(pusher), this.#supervise(pusher)]
    try {
      await Promise.race(loops)
    } finally {
      this.#ending.abort()
      await Promise.allSettled(loops)
    }
  }

  async #createPusher(): Promise<Pusher> {
    for (;;) {
      try {
        return await this.session.createPusher(this.events.onRow)
      } catch (error) {
        if (!isOutage(error)) throw error
        this.#note('server', `${(error as Error).message}; trying again`)
        await this.#wait(RETRY_MS)
      }
    }
  }

  /** Queues the names that change in ipam. */
  async #follow(pusher: Pusher): Promise<never> {
    const { wanted } = this.options
    const { signal } = this.#ending
    let comparedMs = performance.now()
    let mustReadAll = false
    for (;;) {
      try {
        const isDaily = performance.now() - comparedMs >= RESEND_MS
        if (mustReadAll || isDaily) {
          pusher.replace(await wanted.readAll(signal), isDaily ? 'all' : 'outdated')
          if (isDaily) comparedMs = performance.now()
          mustReadAll = false
        } else {
          const changes = await wanted.nextChanges(signal)
          if (changes.kind === 'sets') pusher.add(pusher.inventory.change(changes.sets), true)
          else mustReadAll = true
        }
        if (!mustReadAll) this.#note('ipam', null)
      } catch (error) {
        const isFromIpam = error instanceof RefusedError || error instanceof DoubtfulNamesError
        if (signal.aborted || !(isFromIpam || isOutage(error))) throw error
        // What is queued may be out of date by now.
        pusher.pause()
        this.#note('ipam', `${(error as Error).message}; trying again`)
        await this.#wait(RETRY_MS)
      }
    }
  }

  /** Does what depends on time: retries, the daily resend and the metrics. */
  async #supervise(pusher: Pusher): Promise<never> {
    let checkedMs = performance.now()
    for (;;) {
      await this.#wait(TICK_MS)
      const { failure, inventory } = pusher
      if (failure !== null && !isOutage(failure)) throw failure
      await this.session.state.flush()
      await this.#publish(pusher)
      if (failure !== null) {
        this.#note('server', `${failure.message}; trying again`)
        await this.#wait(RETRY_MS)
      }
      if (pusher.isIdle) this.session.closeIdle()
      if (this.#troubles.has('ipam')) continue
      if (pusher.failure === failure) pusher.resume()
      pusher.retryDue()
      if (performance.now() - checkedMs < RESEND_CHECK_MS) continue
      checkedMs = performance.now()
      pusher.add(inventory.names('outdated', Date.now()), false)
    }
  }

  async #publish(pusher: Pusher): Promise<void> {
    const { figures, isIdle } = pusher
    const { hold } = pusher.inventory
    const advice = 'If the removals are intended, run the command once with --force'
    // The numbers in the reason keep changing, so only the first one is reported.
    if (hold === null || !this.#troubles.has('hold'))
      this.#note('hold', hold && `${hold}, so removals are held back. ${advice}`)
    if (isIdle) this.#note('server', null)
    const isSuccess = figures.pending === 0 && !this.#troubles.has('ipam')
    await this.session.metrics?.update(figures, isSuccess, isSuccess && this.#mustAnnounce).then(
      () => this.#troubles.delete('metrics'),
      (error: Error) => this.#note('metrics', error.message),
    )
    if (!isSuccess || !this.#mustAnnounce) return
    this.#mustAnnounce = false
    this.events.onNotice(`${this.options.server.label} is up to date; watching for changes`)
    if (figures.unowned > 0)
      this.events.onNotice(
        `warning: unowned record sets, which will not follow their hosts: ${figures.unowned}. If the state was lost, run the command once with --adopt. If a second push writes these zones, stop it`,
      )
  }

  #note(topic: Topic, trouble: string | null): void {
    if (trouble === null) this.#troubles.delete(topic)
    if (trouble === null || this.#troubles.get(topic) === trouble) return
    this.#troubles.set(topic, trouble)
    this.#mustAnnounce ||= topic !== 'metrics'
    this.events.onNotice(`warning: ${trouble}`)
  }

  #wait(ms: number): Promise<void> {
    return sleep(ms, undefined, { signal: this.#ending.signal })
  }
}
