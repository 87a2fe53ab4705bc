// Pushes the queued names, and remembers those that must be tried again.
import { setTimeout as sleep } from 'node:timers/promises'
import { type Result, type Row, rowOf } from './compare.js'
import { InvalidNameError, NameError, ReferralError } from './errors.js'
import type { Inventory } from './inventory.js'
import type { Figures } from './metrics-file.js'
import { NameQueue } from './name-queue.js'
import { type Job, pushName, type Tools } from './push-name.js'
import type { WantedSnapshot } from './record-set.js'
import { isBelow } from './server-records.js'

const RETRY_FIRST_MS = 2000
const RETRY_MAX_MS = 300_000
/** How long the names in progress may take after a signal. The journal covers those that do not finish. */
const STOP_MS = 3000
const PROBLEMS: readonly Result[] = ['conflict', 'refused', 'held']

type Problem = { readonly rows: readonly Row[]; readonly delayMs: number; retryAtMs: number }

export class Pusher {
  readonly #queue = new NameQueue(name => this.#push(name))
  readonly #problems = new Map<string, Problem>()
  /** By name, how many sets the server has as ipam publishes them, although this command did not write them. */
  readonly #unowned = new Map<string, number>()
  /** The names of the first comparison, to which --adopt applies. */
  #adoptable = new Set<string>()
  #failure: Error | null = null

  /** @param onRow is not told of a problem again until its reason changes */
  constructor(
    readonly inventory: Inventory,
    private readonly tools: Tools,
    private readonly onRow: (row: Row) => void,
  ) {}

  /** The error that has paused all work. */
  get failure(): Error | null {
    return this.#failure
  }

  get isIdle(): boolean {
    return this.#queue.size === 0
  }

  get figures(): Figures {
    const rows = [...this.#problems.values()].flatMap(problem => problem.rows)
    const conflicts = rows.filter(row => row.result === 'conflict').length
    const pending = rows.length - conflicts + this.#queue.size
    const unowned = [...this.#unowned.values()].reduce((sum, count) => sum + count, 0)
    const { ownedCount: owned, zones } = this.inventory
    return { conflicts, pending, owned, unowned, zones }
  }

  start(adopts: boolean): void {
    const names = this.inventory.names('all', Date.now())
    if (adopts) this.#adoptable = new Set(names)
    this.add(names, false)
  }

  /** @param which see `Inventory.names` @throws PushError */
  replace(snapshot: WantedSnapshot, which: 'all' | 'outdated'): void {
    this.inventory.replace(snapshot)
    this.add(this.inventory.names(which, Date.now()), false)
    // Those that ipam no longer publishes must leave the count.
    this.add([...this.#unowned.keys()], false)
  }

  add(names: Iterable<string>, isUrgent: boolean): void {
    for (const name of names) this.#queue.add(name, isUrgent)
  }

  retryDue(): void {
    const nowMs = performance.now()
    const isHolding = this.inventory.hold !== null
    for (const [name, problem] of this.#problems) {
      const isHeld = problem.rows.every(row => row.result === 'held')
      const isDue = isHeld ? !isHolding && problem.retryAtMs < Infinity : problem.retryAtMs <= nowMs
      if (!isDue) continue
      problem.retryAtMs = Infinity
      this.#queue.add(name, false)
    }
  }

  pause(): void {
    this.#queue.setPaused(true)
  }

  resume(): void {
    this.#failure = null
    this.#queue.setPaused(false)
  }

  atRest(): Promise<void> {
    return this.#queue.atRest()
  }

  async stop(): Promise<void> {
    this.pause()
    await Promise.race([this.atRest(), sleep(STOP_MS, null, { ref: false })])
  }

  async #push(name: string): Promise<void> {
    const { inventory } = this
    const job: Job = {
      name,
      ...inventory.factsOf(name),
      isInFirstPush: inventory.isInFirstPush(name),
      rules: {
        nowMs: Date.now(),
        adopts: this.#adoptable.has(name),
        mayRemove: set => inventory.mayRemove(set),
      },
    }
    try {
      this.#report(name, await pushName(job, this.tools))
      this.#adoptable.delete(name)
    } catch (error) {
      if (error instanceof NameError) this.#report(name, failedRows(job, error))
      else {
        this.#failure ??= error as Error
        this.pause()
        this.#queue.add(name, false)
      }
    }
    inventory.recountName(name)
  }

  #report(name: string, rows: readonly Row[]): void {
    const earlier = this.#problems.get(name)
    const known = new Set(earlier?.rows.map(row => JSON.stringify(row)))
    for (const row of rows) if (known.size === 0 || !known.has(JSON.stringify(row))) this.onRow(row)
    const unownedCount = rows.filter(row => row.result === 'unowned').length
    if (unownedCount === 0) this.#unowned.delete(name)
    else this.#unowned.set(name, unownedCount)
    const failed = rows.filter(row => PROBLEMS.includes(row.result))
    const delayMs = earlier ? Math.min(earlier.delayMs * 2, RETRY_MAX_MS) : RETRY_FIRST_MS
    if (failed.length === 0) this.#problems.delete(name)
    else this.#problems.set(name, { rows: failed, delayMs, retryAtMs: performance.now() + delayMs })
  }
}

/** A cause that cannot affect the whole zone is a conflict, so that it does not hide an outage behind a standing alert. */
function failedRows({ wanted, owned }: Job, error: NameError): Row[] {
  return Object.values({ ...owned, ...wanted }).map(set => {
    const isDelegated = error instanceof ReferralError && isBelow(error.delegated, set.zone)
    const result = isDelegated || error instanceof InvalidNameError ? 'conflict' : 'refused'
    return rowOf(result, set, error.message)
  })
}
