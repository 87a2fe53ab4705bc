// Drives the split-brain state machine: passes events to it, and carries out its effects. It has no rules of its own.
import { deferred } from '../../lib/index.js'
import type { Clock, DataDirectory } from '../../raft/index.js'
import {
  type Address,
  type ForeignNode,
  foreignNodes,
  type GuardEffect,
  type GuardEvent,
  type GuardOptions,
  type GuardState,
  initialState,
  isAddressUnconfirmed,
  isServing,
  isUnused,
  nextTickMs,
  type Peer,
  type Place,
  type Report,
  reportOf,
  type StopCause,
  transition,
  type View,
} from '../../split-brain/index.js'

export type GuardDependencies = {
  readonly clock: Pick<Clock, 'monotonicMs' | 'after'>
  readonly directory: Pick<DataDirectory, 'identity' | 'recordChange'>
  readonly view: () => Omit<View, 'nowMs'>
  /** Called when `report` may have changed, before any effect of that change is carried out. */
  readonly onChange?: () => void
}

/** The parts of an opened node that the effects need. No effect occurs before `start`. */
export type GuardHost = {
  ask(address: Address): Promise<Peer | null>
  locate(former: readonly Address[]): Promise<Place>
  announce(): void
  /** Resolves once the handshakes that have ended so far have reached the guard. */
  catchUp(): Promise<void>
  serve(): void
  refuse(cause: StopCause): void
  exit(cause: StopCause): void
  fail(error: Error): void
}

/** What the node must be opened with again, so that it serves nothing. */
export type Sideline = { readonly copyRefusal?: string }

export class SplitBrainGuard {
  readonly #dependencies: GuardDependencies
  readonly #sidelined = deferred<Sideline>()
  #state: GuardState
  #host: GuardHost | null = null
  /** The effects so far. It stays rejected after a failed write, so that nothing which depends on that write happens. */
  #effects: Promise<void> = Promise.resolve()
  #cancelTick = (): void => {}

  constructor(options: GuardOptions, dependencies: GuardDependencies) {
    this.#state = initialState(options)
    this.#dependencies = dependencies
  }

  /** Resolves when a node that was serving must be closed and opened again. */
  get sidelined(): Promise<Sideline> {
    return this.#sidelined.promise
  }

  get isServing(): boolean {
    return isServing(this.#state)
  }

  get isUnused(): boolean {
    return isUnused(this.#state.identity)
  }

  get isAddressUnconfirmed(): boolean {
    return isAddressUnconfirmed(this.#state, this.#view())
  }

  report(): Report {
    return reportOf(this.#state, this.#view())
  }

  foreignNodes(): ForeignNode[] {
    return foreignNodes(this.#state, this.#view())
  }

  start(host: GuardHost): void {
    this.#host = host
    // The node may have founded its cluster since this guard was created.
    this.#state = { ...this.#state, identity: this.#dependencies.directory.identity }
    this.dispatch({ type: 'start' })
  }

  close(): void {
    this.#host = null
    this.#cancelTick()
  }

  /**
   * Call this before a client learns that its write may have taken effect.
   * @returns whether the node is durably recorded as used and still serves
   */
  async recordWrite(): Promise<boolean> {
    if (this.#host === null) return false
    if (this.isUnused) this.dispatch({ type: 'client-write' })
    return this.#effects.then(
      () => this.isServing,
      () => false,
    )
  }

  dispatch(event: GuardEvent): void {
    const view = this.#view()
    const { state, effects } = transition(this.#state, event, view)
    this.#state = state
    this.#dependencies.onChange?.()
    const host = this.#host
    if (host === null) return
    for (const effect of effects) {
      this.#effects = this.#effects.then(() => this.#run(effect, host))
      this.#effects.catch(host.fail)
    }
    this.#cancelTick()
    const tickMs = nextTickMs(state)
    if (tickMs === null) return
    const delayMs = Math.max(0, tickMs - view.nowMs)
    this.#cancelTick = this.#dependencies.clock.after(delayMs, () => {
      this.#tick(host).catch(host.fail)
    })
  }

  /**
   * After a stall of this thread, timers run before the messages that have waited. Without catching up, a check would
   * time out although its answer has arrived, and an old node would start beside the cluster that was recovered from it.
   */
  async #tick(host: GuardHost): Promise<void> {
    await host.catchUp()
    if (this.#host === host) this.dispatch({ type: 'tick' })
  }

  async #run(effect: GuardEffect, host: GuardHost): Promise<void> {
    switch (effect.type) {
      case 'store':
        return this.#dependencies.directory.recordChange(effect.change)
      case 'ask':
        return void host
          .ask(effect.address)
          .then(peer => this.dispatch({ type: 'answer', round: effect.round, peer }))
          .catch(host.fail)
      case 'locate':
        return void host
          .locate(effect.former)
          .then(place => this.dispatch({ type: 'located', place }))
          .catch(host.fail)
      case 'announce':
        return host.announce()
      case 'serve':
        return host.serve()
      case 'refuse':
        return host.refuse(effect.cause)
      case 'exit':
        return host.exit(effect.cause)
      case 'reopen':
        return this.#sidelined.resolve(
          effect.copyRefusal === null ? {} : { copyRefusal: effect.copyRefusal },
        )
    }
  }

  #view(): View {
    return { ...this.#dependencies.view(), nowMs: this.#dependencies.clock.monotonicMs() }
  }
}
