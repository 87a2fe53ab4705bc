// What a node's DHCP server did with a packet, and why.

export type DhcpDecision = {
  /** Cluster time. */
  readonly timeMs: number
  readonly mac: string
  /** The relay's address; null on the node's own wire. */
  readonly relay: string | null
  /** The network whose scope served it; null if there was none. */
  readonly networkId: number | null
  readonly message: 'discover' | 'request' | 'decline' | 'release' | 'inform'
  /** null is silence. */
  readonly answer: 'offer' | 'ack' | 'nak' | null
  /** The address that was asked for or given. */
  readonly ip: string | null
  /** A code for programs, such as `range-full`. */
  readonly reason: string
  /** The same as a sentence. It names nothing outside `networkId`. */
  readonly sentence: string
}
