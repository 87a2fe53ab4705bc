// The keys with which links are proved, and which link was proved with which.
import type { WebSocket } from 'ws'
import { deriveLinkKey } from './proof.js'

/** `also` is accepted from a dialer, but this node never dials with it. */
export type LinkSecrets = { readonly secret: Uint8Array; readonly also?: Uint8Array }

export class LinkKeys {
  #main: Uint8Array
  #also: Uint8Array | undefined
  readonly #provedWith = new Map<WebSocket, Uint8Array>()

  constructor({ secret, also }: LinkSecrets) {
    this.#main = deriveLinkKey(secret)
    this.#also = also && deriveLinkKey(also)
  }

  get main(): Uint8Array {
    return this.#main
  }

  get also(): Uint8Array | undefined {
    return this.#also
  }

  get accepted(): readonly Uint8Array[] {
    return this.#also === undefined ? [this.#main] : [this.#main, this.#also]
  }

  /** Closes the connections that were proved with a secret which is no longer accepted. */
  use({ secret, also }: LinkSecrets): void {
    this.#main = deriveLinkKey(secret)
    this.#also = also && deriveLinkKey(also)
    for (const [socket, key] of this.#provedWith) if (!this.accepts(key)) socket.terminate()
  }

  accepts(key: Uint8Array): boolean {
    return this.accepted.some(own => Buffer.compare(own, key) === 0)
  }

  /** Call it when a handshake is done. @returns false if the secrets have changed since it began */
  adopt(socket: WebSocket, key: Uint8Array): boolean {
    if (!this.accepts(key)) return false
    if (socket.readyState === socket.CLOSED) return true
    this.#provedWith.set(socket, key)
    socket.once('close', () => this.#provedWith.delete(socket))
    return true
  }
}
