// Runs the transition function for one node, with a clock that the test advances.
import {
  type GuardEffect,
  type GuardEvent,
  type GuardOptions,
  type GuardState,
  initialState,
  nextTickMs,
  type Peer,
  transition,
  type View,
} from '../../src/split-brain/index.js'

export class Machine {
  state: GuardState
  view: View
  readonly effects: GuardEffect[] = []

  constructor(options: Partial<GuardOptions>, view: Omit<View, 'nowMs'>) {
    const self = { nodeId: 1, raftAddress: 'n1:5001' }
    this.state = initialState({
      self,
      hasPeerPort: true,
      identity: { startCount: 1 },
      copyRefusal: null,
      ...options,
    })
    this.view = { ...view, nowMs: 0 }
    this.send({ type: 'start' })
  }

  send(event: GuardEvent): this {
    const { state, effects } = transition(this.state, event, this.view)
    this.state = state
    this.effects.push(...effects)
    return this
  }

  /** Answers a question of the latest round. */
  answer(peer: Peer | null): this {
    if (peer !== null && peer.clusterUuid !== this.view.cluster?.clusterUuid)
      this.send({ type: 'met', peer })
    return this.send({ type: 'answer', round: this.state.lastRound, peer })
  }

  wait(delayMs: number): this {
    const endMs = this.view.nowMs + delayMs
    while (this.view.nowMs < endMs) {
      const tickMs = nextTickMs(this.state)
      this.view = { ...this.view, nowMs: Math.min(tickMs ?? endMs, endMs) }
      if (tickMs === this.view.nowMs) this.send({ type: 'tick' })
    }
    return this
  }
}
