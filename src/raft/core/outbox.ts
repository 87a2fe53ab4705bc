// Collects the Raft core's output until the driver takes it: messages to send at once, messages to send after the next
// disk write, and the results of ReadIndex requests. The second kind is called a "promise" here, because a vote or an
// append response assures its receiver that something is on disk. It is unrelated to a DHCP promise.
import type { Message, ReadState } from './types.js'

const nothing: readonly never[] = []

export class Outbox {
  #messages: Message[] = []
  #promises: Message[] = []
  #readStates: ReadState[] = []

  get hasMessages(): boolean {
    return this.#messages.length > 0
  }

  get hasPromises(): boolean {
    return this.#promises.length > 0
  }

  get hasReadStates(): boolean {
    return this.#readStates.length > 0
  }

  /** Queues a message that may be sent without waiting for the disk. */
  send(message: Message): void {
    this.#messages.push(message)
  }

  /** Queues a message that is sent only when the current term, vote and log entries are on disk. */
  promise(message: Message): void {
    const last = this.#promises.at(-1)
    // Acknowledgements are cumulative, so a higher one replaces the one queued before it, which saves the leader work.
    if (
      message.type === 'append-response' &&
      message.accepted &&
      last?.type === 'append-response' &&
      last.accepted &&
      last.to === message.to &&
      last.matchIndex <= message.matchIndex
    ) {
      this.#promises[this.#promises.length - 1] = message
      return
    }
    this.#promises.push(message)
  }

  answerRead(readState: ReadState): void {
    this.#readStates.push(readState)
  }

  /**
   * Called when the term changes. The queued messages must not be sent, because a new leader may overwrite the entries
   * that they acknowledge before those entries reach the disk.
   */
  dropPromises(): void {
    this.#promises = []
  }

  takeMessages(): readonly Message[] {
    if (this.#messages.length === 0) return nothing
    const messages = this.#messages
    this.#messages = []
    return messages
  }

  takePromises(): readonly Message[] {
    if (this.#promises.length === 0) return nothing
    const promises = this.#promises
    this.#promises = []
    return promises
  }

  takeReadStates(): readonly ReadState[] {
    if (this.#readStates.length === 0) return nothing
    const readStates = this.#readStates
    this.#readStates = []
    return readStates
  }
}
