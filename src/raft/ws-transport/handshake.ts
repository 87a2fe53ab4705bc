// The mutual handshake as two state machines over text frames, without sockets so that forgeries are easy to test.
//
//   acceptor  challenge  versions, nonce, whether it can encrypt
//   dialer    hello      versions, nonce, expected node id, channel, identity; proof
//   acceptor  answer     identity, refusal or null; proof
//   dialer    ready, or a refusal
//
// The dialer authenticates first, so a client that merely connects learns a nonce and nothing about this node.
// A proof shows that its sender knows the cluster's secret, and covers all frames so far.
// Frames are JSON, so only JSON.parse ever handles unauthenticated input.
import type { NodeId } from '../core/index.js'
import { isCount, isNodeId, isObject, type NodeIdentity, parseNodeIdentity } from './identity.js'
import { REFUSAL_LENGTH_MAX } from './limits.js'
import {
  checkSameCluster,
  type PeerPolicy,
  type PeerRefusal,
  type PeerRefusalCode,
  peerRefusal,
} from './peer-policy.js'
import { makeNonce, proofMatches, prove } from './proof.js'

/** Supported range of protocol versions. The highest version both sides support is used. */
export const PROTOCOL_LOWEST = 1
export const PROTOCOL_HIGHEST = 1

/** What a connection is for; `messages` is the Raft link, other names are streams (snapshots). */
export type Channel = string
const CHANNEL = /^[a-z][a-z-]{0,31}$/
/** Nothing is sent on it: the handshake asks who is there. Whoever that is, a member or not, is no mistake. */
export const IDENTITY_CHANNEL = 'identity'

export type HandshakeStep =
  | { readonly type: 'continue'; readonly send: string; readonly welcome?: Welcome }
  | {
      readonly type: 'done'
      readonly send: string | null
      readonly peer: NodeIdentity
      readonly channel: Channel
    }
  | {
      readonly type: 'refused'
      readonly send: string | null
      readonly refusal: PeerRefusal
      readonly by: 'us' | 'them'
      /** null if the other side has not authenticated. */
      readonly peer: NodeIdentity | null
      /** The member that a refused dialer expected here. Absent if it only asked who is here. */
      readonly calledAs?: NodeId
    }

/** The acceptor's answer would admit this dialer. Until that is sent, `refuse` gives another step in its place. */
export type Welcome = {
  readonly peer: NodeIdentity
  readonly channel: Channel
  readonly refuse: (refusal: PeerRefusal) => HandshakeStep
}

export type HandshakeContext = {
  readonly key: Uint8Array
  /** An acceptor takes this one too, and then answers with it. */
  readonly alsoKey?: Uint8Array | undefined
  /** An acceptor says so in its challenge. The proofs cover that, so nobody on the path can remove it unnoticed. */
  readonly canEncrypt?: boolean
  readonly policy: PeerPolicy
}

export interface Handshake {
  /** Takes the other side's next frame. Not to be called again after 'done' or 'refused'. */
  receive(text: string): HandshakeStep
}

type Fields = Readonly<Record<string, unknown>>
type Dialer = { readonly peer: NodeIdentity; readonly channel: Channel; readonly expected: NodeId }

/** The dialer's side. `target.expected` is the node that the member list has at the dialed address. */
export class DialerHandshake implements Handshake {
  readonly #context: HandshakeContext
  readonly #expected: NodeId
  readonly #channel: Channel
  #challenge: string | null = null
  #hello = ''

  constructor(context: HandshakeContext, target: { expected: NodeId; channel: Channel }) {
    this.#context = context
    this.#expected = target.expected
    this.#channel = target.channel
  }

  receive(text: string): HandshakeStep {
    const frame = parse(text)
    if (frame?.type === 'refusal') return refusedByThem(frame, null)
    if (this.#challenge === null) return this.#onChallenge(text, frame)
    return this.#onAnswer(frame)
  }

  #onChallenge(text: string, frame: Fields | null): HandshakeStep {
    if (frame?.type !== 'challenge' || typeof frame.nonce !== 'string') return malformed()
    const refusal = checkVersions(frame)
    if (refusal !== null) return refusedByUs(refusal, null)
    this.#challenge = text
    const body = JSON.stringify({
      lowest: PROTOCOL_LOWEST,
      highest: PROTOCOL_HIGHEST,
      nonce: makeNonce(),
      expected: this.#expected,
      channel: this.#channel,
      identity: this.#context.policy.self(),
    })
    const proof = prove(this.#context.key, 'dialer', [text, body])
    this.#hello = JSON.stringify({ type: 'hello', body, proof })
    return { type: 'continue', send: this.#hello }
  }

  #onAnswer(frame: Fields | null): HandshakeStep {
    if (frame?.type !== 'answer' || typeof frame.body !== 'string') return malformed()
    const transcript = [this.#challenge ?? '', this.#hello, frame.body]
    if (!proofMatches(prove(this.#context.key, 'acceptor', transcript), frame.proof))
      return refusedByUs(WRONG_SECRET, null)
    const body = parse(frame.body)
    const peer = parseNodeIdentity(body?.identity)
    if (body === null || peer === null) return malformed()
    if (body.refusal !== null) return refusedByThem(body.refusal, peer)
    const { policy } = this.#context
    const refusal =
      this.#channel === IDENTITY_CHANNEL ? null : checkAcceptor(policy, this.#expected, peer)
    if (refusal !== null) return refusedByUs(refusal, peer)
    return { type: 'done', send: JSON.stringify({ type: 'ready' }), peer, channel: this.#channel }
  }
}

export class AcceptorHandshake implements Handshake {
  /** The first frame, which the acceptor sends as soon as the connection is established. */
  readonly challenge: string
  readonly #context: HandshakeContext
  /** The one with which the dialer has proved itself. */
  #key: Uint8Array
  #dialer: { readonly peer: NodeIdentity; readonly channel: Channel } | null = null

  constructor(context: HandshakeContext) {
    this.#context = context
    this.#key = context.key
    this.challenge = JSON.stringify({
      type: 'challenge',
      lowest: PROTOCOL_LOWEST,
      highest: PROTOCOL_HIGHEST,
      nonce: makeNonce(),
      canEncrypt: context.canEncrypt,
    })
  }

  get key(): Uint8Array {
    return this.#key
  }

  receive(text: string): HandshakeStep {
    const frame = parse(text)
    if (frame?.type === 'refusal') return refusedByThem(frame, this.#dialer?.peer ?? null)
    if (this.#dialer === null) return this.#onHello(text, frame)
    if (frame?.type !== 'ready') return malformed()
    // Check again, as membership may have changed since our answer. The dialer learns the reason when it retries.
    const { peer, channel } = this.#dialer
    const refusal = channel === IDENTITY_CHANNEL ? null : this.#context.policy.checkPeer(peer)
    if (refusal !== null) return { type: 'refused', send: null, refusal, by: 'us', peer }
    return { type: 'done', send: null, ...this.#dialer }
  }

  #onHello(text: string, frame: Fields | null): HandshakeStep {
    if (frame?.type !== 'hello' || typeof frame.body !== 'string') return malformed()
    const body = parse(frame.body)
    const versionRefusal = body === null ? null : checkVersions(body)
    if (versionRefusal !== null) return refusedByUs(versionRefusal, null)
    const transcript = [this.challenge, frame.body]
    const key = [this.#context.key, this.#context.alsoKey].find(
      each => each !== undefined && proofMatches(prove(each, 'dialer', transcript), frame.proof),
    )
    if (key === undefined) return refusedByUs(WRONG_SECRET, null)
    this.#key = key
    const peer = parseNodeIdentity(body?.identity)
    if (peer === null || typeof body?.nonce !== 'string' || !isNodeId(body.expected))
      return malformed()
    if (typeof body.channel !== 'string' || !CHANNEL.test(body.channel)) return malformed()
    const dialer = { peer, channel: body.channel, expected: body.expected }
    return this.#answer(text, dialer, checkDialer(this.#context.policy, dialer))
  }

  #answer(hello: string, dialer: Dialer, refusal: PeerRefusal | null): HandshakeStep {
    const identity = this.#context.policy.self()
    const body = JSON.stringify({ identity, refusal })
    const proof = prove(this.#key, 'acceptor', [this.challenge, hello, body])
    const send = JSON.stringify({ type: 'answer', body, proof })
    const call = dialer.channel === IDENTITY_CHANNEL ? {} : { calledAs: dialer.expected }
    if (refusal !== null)
      return { type: 'refused', send, refusal, by: 'us', peer: dialer.peer, ...call }
    this.#dialer = { peer: dialer.peer, channel: dialer.channel }
    const refuse = (late: PeerRefusal): HandshakeStep => this.#answer(hello, dialer, late)
    return { type: 'continue', send, welcome: { ...this.#dialer, refuse } }
  }
}

/** Whether the frame is the challenge of an acceptor that can encrypt. */
export function offersEncryption(text: string): boolean {
  return parse(text)?.canEncrypt === true
}

/**
 * Parses a connected peer's identity update, which must keep its node id and the UUID of its data directory.
 * @returns null if it is invalid
 */
export function readAnnouncement(text: string, known: NodeIdentity): NodeIdentity | null {
  const frame = parse(text)
  const peer = frame?.type === 'identity' ? parseNodeIdentity(frame.identity) : null
  const same = peer?.nodeId === known.nodeId && peer.dataUuid === known.dataUuid
  return same ? peer : null
}

export function writeAnnouncement(identity: NodeIdentity): string {
  return JSON.stringify({ type: 'identity', identity })
}

function checkDialer(policy: PeerPolicy, { peer, channel, expected }: Dialer): PeerRefusal | null {
  const self = policy.self()
  const refusal = checkSameCluster(self, peer)
  // That refusal is how both sides learn of each other's cluster.
  if (channel === IDENTITY_CHANNEL) return refusal?.code === 'wrong-cluster' ? refusal : null
  if (refusal !== null) return refusal
  return expected === self.nodeId ? policy.checkPeer(peer) : wrongNode(expected, self.nodeId)
}

/** The acceptor must be another node of this cluster (`checkSameCluster`), the expected one, and pass the policy. */
function checkAcceptor(
  policy: PeerPolicy,
  expected: NodeId,
  peer: NodeIdentity,
): PeerRefusal | null {
  const refusal = checkSameCluster(policy.self(), peer)
  if (refusal !== null) return refusal
  return peer.nodeId === expected ? policy.checkPeer(peer) : wrongNode(expected, peer.nodeId)
}

function wrongNode(expected: NodeId, actual: NodeId): PeerRefusal {
  return peerRefusal(
    'wrong-node',
    `node ${actual} answers where node ${expected} was expected; correct the raft addresses, or, if its disk was lost: ipam cluster replace ${expected} ${actual} ADDRESS`,
  )
}

export const WRONG_SECRET = peerRefusal(
  'wrong-secret',
  'the other node does not know this cluster’s secret; compare secret_file on both nodes. A node that was off while the secret changed needs the file of a member, and a restart',
)

function checkVersions(theirs: Fields): PeerRefusal | null {
  if (!isCount(theirs.lowest) || !isCount(theirs.highest))
    return peerRefusal('malformed', 'a handshake frame holds no protocol versions')
  if (theirs.lowest <= PROTOCOL_HIGHEST && theirs.highest >= PROTOCOL_LOWEST) return null
  return peerRefusal(
    'protocol-version',
    `one node speaks peer protocol ${theirs.lowest} to ${theirs.highest}, the other ${PROTOCOL_LOWEST} to ${PROTOCOL_HIGHEST}; upgrade the older one`,
  )
}

function malformed(): HandshakeStep {
  return refusedByUs(peerRefusal('malformed', 'a handshake frame was not understood'), null)
}

export function refusedByUs(refusal: PeerRefusal, peer: NodeIdentity | null): HandshakeStep {
  const send = JSON.stringify({ type: 'refusal', ...refusal })
  return { type: 'refused', send, refusal, by: 'us', peer }
}

const CODES: Readonly<Record<PeerRefusalCode, true>> = {
  malformed: true,
  'protocol-version': true,
  'wrong-secret': true,
  'wrong-cluster': true,
  'wrong-node': true,
  'self-connection': true,
  'same-node-id': true,
  'unknown-node': true,
  removed: true,
  'other-data': true,
  'program-too-old': true,
  plaintext: true,
  copy: true,
}

function refusedByThem(value: unknown, peer: NodeIdentity | null): HandshakeStep {
  const { code, message } = isObject(value) ? value : {}
  const known = typeof code === 'string' && Object.hasOwn(CODES, code)
  const refusal = peerRefusal(
    known ? (code as PeerRefusalCode) : 'malformed',
    typeof message === 'string' ? message.slice(0, REFUSAL_LENGTH_MAX) : 'refused without a reason',
  )
  return { type: 'refused', send: null, refusal, by: 'them', peer }
}

function parse(text: string): Fields | null {
  try {
    const value: unknown = JSON.parse(text)
    return isObject(value) ? value : null
  } catch {
    return null
  }
}
