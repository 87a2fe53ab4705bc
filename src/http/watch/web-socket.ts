// Sends the change stream over WebSocket: the same JSON as the server-sent events, one message per change. Client
// messages are ignored.

import { type WebSocket, WebSocketServer } from 'ws'
import type { ServiceClock } from '../../service/index.js'
import { recordResponseMetrics } from '../answer/send.js'
import type { Call, Upgrade } from '../call.js'
import { WATCH_CLOSE_GRACE_MS } from './event-stream.js'
import type { Transport } from './events.js'

/** Sending pauses while more than this is buffered. It is small, because only a paused watcher draws on the memory budget. */
const UNREAD_BYTES_MAX = 16 * 1024
/** Close codes: RFC 6455, 7.4.1; 4000–4999 are ours. */
const GOING_AWAY = 1001
const INTERNAL_ERROR = 1011
const HISTORY_DAMAGED = 4503
const HISTORY_PRUNED = 4410
const SIGNED_OUT = 4401
const NOT_PERMITTED = 4403
const CLOSE_REASON_BYTES_MAX = 123

/** Small, as clients have nothing to send. */
const INBOUND_BYTES_MAX = 1024

const webSocketServer = new WebSocketServer({
  noServer: true,
  clientTracking: false,
  perMessageDeflate: false,
  maxPayload: INBOUND_BYTES_MAX,
})

/**
 * Completes the handshake and starts a watch. Errors thrown by `begin` are still answered as plain HTTP.
 * @param begin starts the watch and returns its cleanup function. It calls `open` to complete the handshake and get the
 * transport to write changes to (null if the handshake failed).
 */
export function acceptWebSocket(
  call: Call,
  { socket, head }: Upgrade,
  begin: (open: () => Transport | null) => () => void,
): void {
  const opened: WebSocket[] = []
  const onClose = begin(() => {
    call.response.detachSocket(call.request.socket)
    webSocketServer.handleUpgrade(call.request, socket, head, webSocket => opened.push(webSocket))
    const [webSocket] = opened
    return webSocket === undefined ? null : transportOf(webSocket, call.app.clock)
  })
  const [webSocket] = opened
  // Records the response in the HTTP metrics.
  recordResponseMetrics(call, webSocket === undefined ? 400 : 101)
  webSocket?.on('close', onClose)
  // An unhandled 'error' would crash the process. The 'close' event that follows does the cleanup.
  webSocket?.on('error', () => undefined)
}

const closeCodes = {
  closing: GOING_AWAY,
  'history-pruned': HISTORY_PRUNED,
  'history-damaged': HISTORY_DAMAGED,
  internal: INTERNAL_ERROR,
  'signed-out': SIGNED_OUT,
  'grant-ended': NOT_PERMITTED,
  'role-ended': NOT_PERMITTED,
} as const

function transportOf(socket: WebSocket, clock: ServiceClock): Transport {
  let gotPong = true
  socket.on('pong', () => {
    gotPong = true
  })
  return {
    write: (events, onDrain) => {
      for (const { json } of events.slice(0, -1)) socket.send(json)
      const last = events.at(-1)?.json ?? ''
      let isBackedUp = false
      socket.send(last, () => {
        if (isBackedUp) onDrain()
      })
      isBackedUp = socket.bufferedAmount > UNREAD_BYTES_MAX
      return !isBackedUp
    },
    heartbeat: () => {
      // No pong since the previous heartbeat: the client is gone.
      if (!gotPong) socket.terminate()
      gotPong = false
      socket.ping()
    },
    end: ({ code, message }) => {
      socket.close(closeCodes[code], message.slice(0, CLOSE_REASON_BYTES_MAX))
      // The library would wait half a minute for a client that is gone.
      socket.once(
        'close',
        clock.after(WATCH_CLOSE_GRACE_MS, () => socket.terminate()),
      )
    },
    drop: () => socket.terminate(),
  }
}
