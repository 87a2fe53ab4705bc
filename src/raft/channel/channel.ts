// The ordered message channel between a node's main thread and its Raft thread. Neither side ever blocks on it.
//
// Each side serves named functions, and invokes those of the other side either as a notice, which has no reply, or as a
// call. Arguments and results must survive a structured clone.
import { assert, type Deferred, deferred } from '../../lib/index.js'

/** `id` is 0 for a notice. A reply has the id of its call, and the name `RESOLVED` or `REJECTED`. */
export type ChannelMessage = readonly [id: number, name: string, ...values: unknown[]]

type Functions<Api> = { readonly [Name in keyof Api]: (...values: never[]) => unknown }

/** The functions that the other side serves. */
export type Remote<Api extends Functions<Api>> = {
  /** An exception in the function is an uncaught exception on the other side. */
  tell<Name extends keyof Api & string>(name: Name, ...values: Parameters<Api[Name]>): void
  call<Name extends keyof Api & string>(
    name: Name,
    ...values: Parameters<Api[Name]>
  ): Promise<Awaited<ReturnType<Api[Name]>>>
}

const RESOLVED = '+'
const REJECTED = '-'

export class Channel {
  readonly #post: (messages: readonly ChannelMessage[]) => void
  readonly #served = new Map<string, (...values: unknown[]) => unknown>()
  readonly #calls = new Map<number, Deferred<unknown>>()
  #outbox: ChannelMessage[] = []
  #nextId = 1
  #closeReason: Error | null = null

  /** @param post must pass the messages to the other side's `receive`, in order and without loss */
  constructor(post: (messages: readonly ChannelMessage[]) => void) {
    this.#post = post
  }

  /** The two ends of a channel within one thread, as on a standalone node. */
  static pair(): readonly [Channel, Channel] {
    const first: Channel = new Channel(messages => second.receive(messages))
    const second: Channel = new Channel(messages => first.receive(messages))
    return [first, second]
  }

  /** Several modules share a channel, so that their messages stay in order. Their names must differ. */
  serve<Api extends Functions<Api>>(functions: Api): void {
    for (const [name, served] of Object.entries(functions)) {
      assert(!this.#served.has(name), `only one module serves ${name}`)
      this.#served.set(name, served as (...values: unknown[]) => unknown)
    }
  }

  remote<Api extends Functions<Api>>(): Remote<Api> {
    return {
      tell: (name, ...values) => this.#send([0, name, ...values]),
      call: (name, ...values) => this.#call(name, values) as Promise<never>,
    }
  }

  receive(messages: readonly ChannelMessage[]): void {
    for (const [id, name, ...values] of messages) {
      if (this.#closeReason !== null) return
      if (name === RESOLVED || name === REJECTED) this.#settle(id, name, values[0])
      else if (id === 0) this.#invoke(name, values)
      else void this.#answer(id, name, values)
    }
  }

  /** Rejects the pending calls and all later ones. Nothing more is sent or received. */
  close(reason: Error): void {
    this.#closeReason ??= reason
    for (const call of this.#calls.values()) call.reject(reason)
    this.#calls.clear()
  }

  #call(name: string, values: readonly unknown[]): Promise<unknown> {
    if (this.#closeReason !== null) return Promise.reject(this.#closeReason)
    const id = this.#nextId++
    const call = deferred<unknown>()
    this.#calls.set(id, call)
    this.#send([id, name, ...values])
    return call.promise
  }

  #invoke(name: string, values: readonly unknown[]): unknown {
    const served = this.#served.get(name)
    if (served === undefined) throw new Error(`Nothing serves ${name} on the channel.`)
    return served(...values)
  }

  async #answer(id: number, name: string, values: readonly unknown[]): Promise<void> {
    try {
      this.#send([id, RESOLVED, await this.#invoke(name, values)])
    } catch (error) {
      this.#send([id, REJECTED, error])
    }
  }

  #settle(id: number, outcome: typeof RESOLVED | typeof REJECTED, value: unknown): void {
    const call = this.#calls.get(id)
    this.#calls.delete(id)
    if (outcome === RESOLVED) call?.resolve(value)
    else call?.reject(value as Error)
  }

  /** The messages of one callback are posted together, because each post may have to wake the other thread. */
  #send(message: ChannelMessage): void {
    if (this.#closeReason !== null) return
    if (this.#outbox.push(message) === 1) void Promise.resolve().then(this.#flush)
  }

  readonly #flush = (): void => {
    const messages = this.#outbox
    this.#outbox = []
    this.#post(messages)
  }
}

/**
 * Returns the bytes in a buffer of their own. A structured clone copies the whole buffer behind a view, which for a
 * few bytes from Node's buffer pool is many kilobytes.
 */
export function ownBytes(bytes: Uint8Array): Uint8Array {
  return bytes.byteLength === bytes.buffer.byteLength ? bytes : new Uint8Array(bytes)
}
