// The context shared by all parts of the transport, and a helper that closes sockets with a timeout.
import type { WebSocket } from 'ws'
import type { Clock, Log, Random } from '../ports.js'
import type { CopyGuard } from './copy-guard.js'
import type { TransportCounters } from './counters.js'
import type { LinkLimits } from './limits.js'
import type { LinkKeys } from './link-keys.js'
import type { PeerPolicy } from './peer-policy.js'
import { makeNonce } from './proof.js'
import type { RefusalLog } from './refusal-log.js'

/** PEM contents, reread for each connection. Both sides present a certificate signed by `ca`. */
export type PeerTls = { readonly cert: string; readonly key: string; readonly ca: string }

export type LinkContext = {
  readonly keys: LinkKeys
  readonly policy: PeerPolicy
  readonly limits: LinkLimits
  /** null if the node has no certificates, and encrypts with its secret instead. */
  readonly tls: PeerTls | null
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly counters: TransportCounters
  /** Logs refused connections. */
  readonly refusals: RefusalLog
  /** Has the last word on each peer, except on the identity channel. */
  readonly copies: CopyGuard
}

/** TLS options used by both ends of a link. */
export function secureContextOf({ cert, key, ca }: PeerTls) {
  return { cert, key, ca, minVersion: 'TLSv1.3' as const }
}

/** Resolves to true if the other side answers this very ping, and to false once the socket is closed. */
export function answersPing(socket: WebSocket): Promise<boolean> {
  return new Promise(resolve => {
    const question = makeNonce()
    const onPong = (answer: Buffer): void => {
      if (answer.toString() === question) end(true)
    }
    const onClose = (): void => end(false)
    const end = (hasAnswered: boolean): void => {
      socket.off('pong', onPong).off('close', onClose)
      resolve(hasAnswered)
    }
    if (socket.readyState !== socket.OPEN) return resolve(false)
    socket.on('pong', onPong).on('close', onClose).ping(question)
  })
}

/** A WebSocket close code (RFC 6455, 7.4.1). */
const GOING_AWAY = 1001

/** Flushes queued data and sends a close frame. Destroys the socket if the other side takes too long. */
export function closeGracefully(socket: WebSocket, { clock, limits }: LinkContext): Promise<void> {
  return new Promise(resolve => {
    if (socket.readyState === socket.CLOSED) return resolve()
    const cancel = clock.after(limits.closeMs, () => socket.terminate())
    socket.once('close', () => {
      cancel()
      resolve()
    })
    socket.close(GOING_AWAY)
  })
}
