// The two threads of a simulated node, and the channel between them. The Raft thread is the process itself. The main
// thread can be stalled alone, and the channel can be delayed.
import { Channel, type ChannelMessage, type Clock } from '../../src/raft/index.js'
import type { SimProcess } from './sim-clock.js'

/** A thread's view of time. Its callbacks also wait while the whole process is paused. */
export class SimThread implements Clock {
  readonly uptimeMs: () => number
  readonly #process: SimProcess
  /** The callbacks that have become due during a stall; null while the thread runs. */
  #held: { readonly timers: (() => void)[]; readonly others: (() => void)[] } | null = null

  constructor(process: SimProcess) {
    this.#process = process
    this.uptimeMs = process.uptimeMs
  }

  get isStalled(): boolean {
    return this.#held !== null
  }

  monotonicMs(): number {
    return this.#process.monotonicMs()
  }

  wallMs(): number {
    return this.#process.wallMs()
  }

  after(delayMs: number, callback: () => void): () => void {
    let isCancelled = false
    const run = (): void => {
      if (this.#held !== null) this.#held.timers.push(run)
      else if (!isCancelled) callback()
    }
    const cancel = this.#process.after(delayMs, run)
    return () => {
      isCancelled = true
      cancel()
    }
  }

  soon(callback: () => void): void {
    this.#process.soon(() => this.runUnlessStalled(callback))
  }

  runUnlessStalled(callback: () => void): void {
    if (this.#held === null) callback()
    else this.#held.others.push(callback)
  }

  /** Like a busy loop: nothing runs in this thread until `resume`. */
  stall(): void {
    this.#held ??= { timers: [], others: [] }
  }

  /** As in Node, the timers that are due run before the messages that have arrived. */
  resume(): void {
    const { timers = [], others = [] } = this.#held ?? {}
    this.#held = null
    for (const run of timers) this.#process.after(0, run)
    for (const callback of others)
      this.#process.scheduleIo(0, () => this.runUnlessStalled(callback))
  }
}

export class SimChannel {
  readonly main: Channel
  readonly raft: Channel
  /** How long a message takes. Messages stay in order when it changes. */
  delayMs: () => number = () => 0
  readonly #toMain: Direction

  constructor(process: SimProcess, mainThread: SimThread) {
    const delayMs = (): number => this.delayMs()
    this.#toMain = new Direction(process, mainThread, delayMs, () => this.main)
    const toRaft = new Direction(process, new SimThread(process), delayMs, () => this.raft)
    this.main = new Channel(messages => toRaft.post(messages))
    this.raft = new Channel(messages => this.#toMain.post(messages))
  }

  /** The messages that the main thread has not received yet. */
  get waitingForMain(): readonly ChannelMessage[] {
    return this.#toMain.queue.flat()
  }
}

class Direction {
  readonly queue: (readonly ChannelMessage[])[] = []

  constructor(
    readonly process: SimProcess,
    readonly thread: SimThread,
    readonly delayMs: () => number,
    readonly receiver: () => Channel,
  ) {}

  /** An undisturbed message is delivered without an event of its own, which keeps the simulations fast. */
  post(messages: readonly ChannelMessage[]): void {
    const { process, thread, queue } = this
    if (process.dead) return
    const delayMs = this.delayMs()
    const mustWait = delayMs > 0 || queue.length > 0 || process.isPaused || thread.isStalled
    queue.push(messages)
    if (mustWait) process.scheduleIo(delayMs, () => thread.runUnlessStalled(this.#deliverOldest))
    else this.#deliverOldest()
  }

  readonly #deliverOldest = (): void => {
    this.receiver().receive(this.queue.shift() ?? [])
  }
}
