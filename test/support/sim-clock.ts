// Virtual time for whole clusters in one process: what runs next is decided by the event list alone.
import type { Clock } from '../../src/raft/ports.js'

/** The order within one turn of the event loop: timers, then disk and network I/O, then `soon` (like setImmediate). */
const PHASE = { timer: 0, arrival: 1, soon: 2 } as const

type Phase = (typeof PHASE)[keyof typeof PHASE]
type SimEvent = {
  readonly atMs: number
  readonly phase: Phase
  readonly sequence: number
  readonly owner: SimProcess | null
  callback: (() => void) | null
}

/** Tolerance for rounding errors in sums of floating-point times. */
const TIMER_ERROR_MS = 0.001

/** Wall clock at the beginning of every simulation: 2026-01-01. */
export const SIM_EPOCH_MS = 1_767_225_600_000

export class SimClock {
  nowMs = 0
  #sequence = 0
  readonly #heap: SimEvent[] = []

  /** One process's view of time. @param wallOffsetMs how far its wall clock is off. */
  node(wallOffsetMs = 0): SimProcess {
    return new SimProcess(this, wallOffsetMs)
  }

  /** @param owner the event's process. The event waits while that is paused, and is dropped if it has died. */
  schedule(
    delayMs: number,
    phase: Phase,
    owner: SimProcess | null,
    callback: () => void,
  ): SimEvent {
    const event: SimEvent = {
      atMs: this.nowMs + Math.max(0, delayMs),
      phase,
      sequence: ++this.#sequence,
      owner,
      callback,
    }
    this.#push(event)
    return event
  }

  /** Schedules an event that belongs to no process, such as a fault or a check. */
  at(delayMs: number, callback: () => void): void {
    this.schedule(delayMs, PHASE.timer, null, callback)
  }

  /** Lets `durationMs` of virtual time pass. */
  async run(durationMs: number): Promise<void> {
    const endMs = this.nowMs + durationMs
    for (let next = this.#heap[0]; next !== undefined && next.atMs <= endMs; next = this.#heap[0])
      await this.step()
    this.nowMs = endMs
  }

  /** Runs until the condition holds. @throws when it does not within `limitMs` of virtual time. */
  async runUntil(condition: () => boolean, limitMs = 60_000): Promise<void> {
    const endMs = this.nowMs + limitMs
    await settle()
    while (!condition()) {
      const next = this.#heap[0]
      if (next === undefined || next.atMs > endMs)
        throw new Error(`the condition was not met within ${limitMs} virtual ms`)
      await this.step()
    }
  }

  /** Runs the next event and all promises that follow from it. */
  async step(): Promise<void> {
    const event = this.#pop()
    if (event === undefined || event.callback === null || event.owner?.dead) return
    this.nowMs = event.atMs
    if (event.owner?.holdBack(event)) return
    event.callback()
    await settle()
  }

  #push(event: SimEvent): void {
    const heap = this.#heap
    let position = heap.push(event) - 1
    while (position > 0) {
      const parent = (position - 1) >> 1
      const above = heap[parent]
      if (above === undefined || !runsBefore(event, above)) break
      heap[position] = above
      position = parent
    }
    heap[position] = event
  }

  #pop(): SimEvent | undefined {
    const heap = this.#heap
    const top = heap[0]
    const last = heap.pop()
    if (top === undefined || last === undefined || heap.length === 0) return top
    let position = 0
    for (;;) {
      let child = 2 * position + 1
      const [left, right] = [heap[child], heap[child + 1]]
      if (left === undefined) break
      if (right !== undefined && runsBefore(right, left)) child += 1
      const below = right !== undefined && runsBefore(right, left) ? right : left
      if (!runsBefore(below, last)) break
      heap[position] = below
      position = child
    }
    heap[position] = last
    return top
  }
}

/** One process: it can be stopped as by SIGSTOP, and it can die. */
export class SimProcess implements Clock {
  dead = false
  /** Time since boot, including time spent suspended. */
  readonly uptimeMs = (): number => this.clock.nowMs
  #paused = false
  #sleptMs = 0
  /** null while the machine is awake. */
  #asleepFromMs: number | null = null
  readonly #waitingEvents: SimEvent[] = []

  constructor(
    readonly clock: SimClock,
    public wallOffsetMs: number,
  ) {}

  get isPaused(): boolean {
    return this.#paused
  }

  monotonicMs(): number {
    return (this.#asleepFromMs ?? this.clock.nowMs) - this.#sleptMs
  }

  wallMs(): number {
    return SIM_EPOCH_MS + this.clock.nowMs + this.wallOffsetMs
  }

  after(delayMs: number, callback: () => void): () => void {
    let event: SimEvent
    const dueMs = this.monotonicMs() + delayMs
    const arm = (waitMs: number): void => {
      event = this.clock.schedule(waitMs, PHASE.timer, this, () => {
        // Time spent suspended does not count towards a timer.
        const leftMs = dueMs - this.monotonicMs()
        if (leftMs > TIMER_ERROR_MS) arm(leftMs)
        else callback()
      })
    }
    arm(delayMs)
    return () => {
      event.callback = null
    }
  }

  soon(callback: () => void): void {
    this.clock.schedule(0, PHASE.soon, this, callback)
  }

  /** Schedules an I/O event for this process. Used by the fake disk and network. */
  scheduleIo(delayMs: number, callback: () => void): void {
    this.clock.schedule(delayMs, PHASE.arrival, this, callback)
  }

  /** Like SIGSTOP: nothing runs, and the process's events wait. */
  pause(): void {
    this.#paused = true
  }

  /** Suspends the machine: its monotonic clock stops while its wall clock keeps running. */
  suspend(): void {
    this.#asleepFromMs = this.clock.nowMs
    this.pause()
  }

  /** Like SIGCONT: the waiting events run, in the order of `PHASE`. */
  resume(): void {
    if (this.#asleepFromMs !== null) this.#sleptMs += this.clock.nowMs - this.#asleepFromMs
    this.#asleepFromMs = null
    this.#paused = false
    for (const { phase, callback } of this.#waitingEvents.splice(0))
      if (callback !== null) this.clock.schedule(0, phase, this, callback)
  }

  /** Like SIGKILL: nothing of this process ever runs again. */
  kill(): void {
    this.dead = true
    this.#waitingEvents.length = 0
  }

  /** @returns whether the event has to wait, because the process is paused. */
  holdBack(event: SimEvent): boolean {
    if (this.#paused) this.#waitingEvents.push(event)
    return this.#paused
  }
}

function runsBefore(one: SimEvent, other: SimEvent): boolean {
  if (one.atMs !== other.atMs) return one.atMs < other.atMs
  if (one.phase !== other.phase) return one.phase < other.phase
  return one.sequence < other.sequence
}

/** Resolves once all pending promise callbacks have run. */
export function settle(): Promise<void> {
  return new Promise(resolve => setImmediate(resolve))
}

/** A small seeded generator (mulberry32), uniform in [0, 1). */
export function seededRandom(seed: number): () => number {
  let state = seed | 0
  return () => {
    state = (state + 0x6d2b79f5) | 0
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state)
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32
  }
}
