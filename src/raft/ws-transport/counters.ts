// Transport counters, read by metrics and tests.

export type TransportCounters = {
  framesSent: number
  frameBytesSent: number
  framesReceived: number
  frameBytesReceived: number
  /** An item is a Raft message or an application message, such as a forwarded command. */
  itemsSent: number
  itemsReceived: number
  /** Handed to `send` or `sendApplication` and not sent: no link, a full queue, or larger than a frame. */
  itemsDropped: number
  /** Malformed frames, each of which closed its connection. */
  framesMalformed: number
  /** TCP connections, whatever came of them. */
  connectionsAccepted: number
  handshakesRefused: number
  /** Connections closed before they had authenticated, for exceeding the time, connection or byte limit. */
  unauthenticatedClosed: number
  linksOpened: number
  linksBroken: number
}

export function newCounters(): TransportCounters {
  return {
    framesSent: 0,
    frameBytesSent: 0,
    framesReceived: 0,
    frameBytesReceived: 0,
    itemsSent: 0,
    itemsReceived: 0,
    itemsDropped: 0,
    framesMalformed: 0,
    connectionsAccepted: 0,
    handshakesRefused: 0,
    unauthenticatedClosed: 0,
    linksOpened: 0,
    linksBroken: 0,
  }
}
