// Dials one peer once: TCP, TLS, WebSocket, handshake.
import dns from 'node:dns'
import type { LookupFunction } from 'node:net'
import { WebSocket } from 'ws'
import { addressCheckFor } from '../../lib/index.js'
import type { PeerAddress } from '../ports.js'
import {
  CERTIFICATE_MISMATCH,
  causeOfError,
  causeOfRefusal,
  type DialCause,
  dialCause,
  LOOKUP_TIMEOUT,
} from './dial-failure.js'
import {
  type Channel,
  DialerHandshake,
  type HandshakeStep,
  IDENTITY_CHANNEL,
  offersEncryption,
  refusedByUs,
  WRONG_SECRET,
} from './handshake.js'
import type { NodeIdentity } from './identity.js'
import { closeGracefully, type LinkContext, secureContextOf } from './link-context.js'
import { plaintextPolicy } from './plaintext-policy.js'
import { dialerTlsOptions, isWrongKeyError } from './secret-tls.js'

export type DialTarget = PeerAddress & {
  /** What the connection will carry, such as Raft messages. */
  readonly channel: Channel
  /** Largest frame that this side accepts once the handshake is done. */
  readonly frameBytesMax: number
}

/** Exactly one of the two is called, once, unless the dial is cancelled. */
export type DialCallbacks = {
  readonly onOpen: (socket: WebSocket, peer: NodeIdentity) => void
  /** `reason` is the original error, for the log. `cause` explains it in the cluster status. */
  readonly onFailed: (reason: string, cause: DialCause) => void
}

type Encryption = 'certificates' | 'secret' | 'none'

/**
 * Always tries TLS first. A release that cannot encrypt closes such a connection. It is then dialed in plaintext, but only
 * to identify it and to refuse it.
 * @returns a function that cancels the dial without calling either callback
 * @throws SyntaxError if the address is invalid
 */
export function dialPeer(
  context: LinkContext,
  target: DialTarget,
  callbacks: DialCallbacks,
): () => void {
  if (context.tls !== null) return dialWith('certificates', context, target, callbacks)
  let cancel = dialWith('secret', context, target, {
    onOpen: callbacks.onOpen,
    onFailed: (reason, cause) => {
      if (cause.code === 'closed') cancel = dialWith('none', context, target, callbacks)
      else callbacks.onFailed(reason, cause)
    },
  })
  return () => cancel()
}

function dialWith(
  encryption: Encryption,
  context: LinkContext,
  target: DialTarget,
  callbacks: DialCallbacks,
): () => void {
  const { limits, clock, keys } = context
  const isPlaintext = encryption === 'none'
  const policy = isPlaintext ? plaintextPolicy(context.policy) : context.policy
  const key = keys.main
  let isLookingUp = false
  const socket = openSocket(encryption, context, target, (hostname, options, done) => {
    isLookingUp = true
    dns.lookup(hostname, options, (error, address, family) => {
      isLookingUp = false
      done(error, address, family)
    })
  })
  let settled = false
  const settle = (callback: () => void) => {
    if (settled) return
    settled = true
    cancelDeadline()
    callback()
  }
  const fail = (reason: string, cause = dialCause('other', reason)) =>
    settle(() => {
      socket.terminate()
      if (isLookingUp) callbacks.onFailed('the lookup of the host name timed out', LOOKUP_TIMEOUT)
      else callbacks.onFailed(reason, cause)
    })
  const startDeadline = () =>
    clock.after(limits.handshakeMs, () => fail('the handshake took too long', dialCause('timeout')))
  let cancelDeadline = startDeadline()
  const handshake = new DialerHandshake(
    { key, policy },
    {
      expected: target.nodeId,
      channel: target.channel,
    },
  )
  const onError = (error: Error): void => {
    const cause = causeOfError(error)
    if (encryption !== 'secret' || cause.code !== 'tls') fail(error.message, cause)
    else if (!isWrongKeyError(error)) fail(error.message, CERTIFICATE_MISMATCH)
    else proceed({ type: 'refused', send: null, refusal: WRONG_SECRET, by: 'them', peer: null })
  }
  // Never removed, because an 'error' event without a listener would crash the process.
  socket.on('error', onError)
  socket.on('close', () => fail('the connection was closed', dialCause('closed')))
  const onMessage = (data: Buffer, isBinary: boolean) => {
    if (isBinary) return fail('a frame came before the handshake was done', dialCause('not-raft'))
    if (settled) return
    // Whatever has closed the encrypted connection must not make two nodes that can both encrypt identify themselves in plaintext.
    if (isPlaintext && offersEncryption(data.toString()))
      return fail('the encrypted connection was closed', dialCause('tls-blocked'))
    // Each of the peer's two messages renews the deadline. With TLS, a dial takes four round trips, and the peer may
    // spend `signOfLifeMs` on checking for a copy. At a round trip of 600 ms, that does not fit into one deadline.
    cancelDeadline()
    cancelDeadline = startDeadline()
    const step = handshake.receive(data.toString())
    if (step.type !== 'continue') socket.off('message', onMessage)
    if (step.type !== 'done' || target.channel === IDENTITY_CHANNEL) return proceed(step)
    void context.copies
      .check(step.peer, { direction: 'dialed', address: target.raftAddress })
      .then(refusal => proceed(refusal === null ? step : refusedByUs(refusal, step.peer)))
  }
  const proceed = (step: HandshakeStep): void => {
    if (step.type === 'done' && !keys.adopt(socket, key)) fail('the secret has changed')
    if (settled) return
    if (step.type !== 'refused' && step.send !== null) socket.send(step.send)
    if (step.type === 'done') settle(() => callbacks.onOpen(socket, step.peer))
    if (step.type !== 'refused') return
    settle(() => {
      closeRefused(context, target, socket, step)
      callbacks.onFailed(step.refusal.message, causeOfRefusal(step))
    })
  }
  socket.on('message', onMessage)
  return () => settle(() => socket.terminate())
}

function openSocket(
  encryption: Encryption,
  { limits, tls, keys }: LinkContext,
  target: DialTarget,
  lookup: LookupFunction,
): WebSocket {
  const scheme = encryption === 'none' ? 'ws' : 'wss'
  // The types of ws have a wrong signature for this option, which it passes on to Node.
  const addressCheck: object = addressCheckFor(target.raftAddress.replace(/:\d+$/, ''))
  const secretOptions: object = encryption === 'secret' ? dialerTlsOptions(keys.main) : {}
  return new WebSocket(`${scheme}://${target.raftAddress}/`, {
    ...(tls === null ? secretOptions : { ...secureContextOf(tls), ...addressCheck }),
    lookup,
    perMessageDeflate: false,
    maxPayload: target.frameBytesMax,
    handshakeTimeout: limits.handshakeMs,
    // Masking protects web caches from browsers and is useless here. A mask of zeros is valid (RFC 6455, 5.3), and ws
    // then skips the work: frames of 256 entries are five times as fast.
    generateMask: mask => mask.fill(0),
  })
}

function closeRefused(
  context: LinkContext,
  target: DialTarget,
  socket: WebSocket,
  step: HandshakeStep & { type: 'refused' },
): void {
  if (step.send !== null) socket.send(step.send)
  void closeGracefully(socket, context)
  // `by`: which side refused.
  const { refusal, by, peer } = step
  context.counters.handshakesRefused += 1
  context.refusals.report({ refusal, by, direction: 'dialed', peer: `node ${target.nodeId}` })
  if (peer === null) return
  context.policy.onRefused(peer, refusal, by)
  const way = { direction: 'dialed', address: target.raftAddress } as const
  void context.copies.onRefused(context.policy.self(), peer, refusal, way)
}
