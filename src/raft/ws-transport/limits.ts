// Limits and timeouts for peer links. Nothing may grow without bound.

export type LinkLimits = {
  /** Largest frame accepted or sent. */
  readonly frameBytesMax: number
  /** A batch of this size is sent at once, without waiting for the end of the event loop turn. */
  readonly frameBytesTarget: number
  /** Bytes waiting for one peer's socket; above it messages are dropped and counted (Raft retries). */
  readonly queueBytesMax: number
  /** Maximum bytes received before the handshake completes. Also the largest frame a dialer accepts. */
  readonly handshakeBytesMax: number
  /** Time allowed from the TCP connection to the end of the handshake. */
  readonly handshakeMs: number
  /** An incomplete frame counts as a sign of life once this much of it has arrived. */
  readonly receivingBytesMin: number
  /** Minimum interval between two such signs of life. */
  readonly receivingMs: number
  readonly pingMs: number
  /** Pings in a row without an answer before a link counts as dead. */
  readonly pingsMissedMax: number
  /** How long a member has to show that it lives, when another process claims its id. Less than `handshakeMs`. */
  readonly signOfLifeMs: number
  /** Maximum concurrent incoming connections per listen address. */
  readonly acceptedMax: number
  /** Maximum unauthenticated connections. The oldest is closed to make room for a new one. */
  readonly unauthenticatedMax: number
  readonly backoffMinMs: number
  readonly backoffMaxMs: number
  /** A link that lived this long resets its backoff. */
  readonly backoffResetMs: number
  /** A warning is logged once a peer has been unreachable for this long. */
  readonly unreachableMs: number
  /** How long a closing link may take to flush before its socket is destroyed. */
  readonly closeMs: number
  /** Minimum interval between log lines for the same refusal. */
  readonly refusalLogMs: number
}

const KIB = 1024
const MIB = 1024 * KIB

export const LINK_LIMITS: LinkLimits = {
  frameBytesMax: 16 * MIB,
  frameBytesTarget: MIB,
  queueBytesMax: 32 * MIB,
  handshakeBytesMax: 64 * KIB,
  receivingBytesMin: 4 * KIB,
  receivingMs: 50,
  handshakeMs: 5_000,
  pingMs: 5_000,
  pingsMissedMax: 4,
  signOfLifeMs: 3_000,
  acceptedMax: 256,
  unauthenticatedMax: 64,
  backoffMinMs: 20,
  backoffMaxMs: 1_000,
  backoffResetMs: 1_000,
  unreachableMs: 5_000,
  closeMs: 500,
  refusalLogMs: 60_000,
}

/** Limits on lists and strings in a handshake, far above what a real cluster needs. */
export const LISTED_NODES_MAX = 100
export const ADDRESS_LENGTH_MAX = 300
/** The length of a peer's software version string. */
export const SOFTWARE_VERSION_LENGTH_MAX = 100
export const REFUSAL_LENGTH_MAX = 600
/** The most members in one snapshot's membership list. */
export const MEMBERS_MAX = 1_000
/** The most messages, Raft's and the application's together, that are batched into one WebSocket frame. */
export const FRAME_ITEMS_MAX = 65_536
