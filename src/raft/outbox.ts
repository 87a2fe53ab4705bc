// Batches outgoing messages per peer, and fills in the fields that the pure Raft core cannot know.
import type { Index, Message, NodeId } from './core/index.js'
import type { Transport } from './ports.js'

export type OutboxDependencies = {
  readonly transport: Transport
  /** This node's wall clock. */
  readonly wallMs: () => number
  /** The last index that every member has, which the leader sends in heartbeats. */
  readonly compactable: () => Index
}

export class Outbox {
  readonly #dependencies: OutboxDependencies
  readonly #byPeer = new Map<NodeId, Message[]>()
  #closed = false

  constructor(dependencies: OutboxDependencies) {
    this.#dependencies = dependencies
  }

  add(messages: readonly Message[]): void {
    if (this.#closed) return
    for (const message of messages) {
      const queue = this.#byPeer.get(message.to)
      if (queue === undefined) this.#byPeer.set(message.to, [message])
      else queue.push(message)
    }
  }

  send(): void {
    for (const [peer, messages] of this.#byPeer)
      this.#dependencies.transport.send(
        peer,
        messages.map(message => this.#withDriverFields(message)),
      )
    this.#byPeer.clear()
  }

  /** Drops what was not sent yet. */
  close(): void {
    this.#closed = true
    this.#byPeer.clear()
  }

  #withDriverFields(message: Message): Message {
    switch (message.type) {
      case 'heartbeat':
        return { ...message, compactable: this.#dependencies.compactable() }
      case 'heartbeat-response':
      case 'vote-response':
        return { ...message, clockMs: Math.floor(this.#dependencies.wallMs()) }
      default:
        return message
    }
  }
}
