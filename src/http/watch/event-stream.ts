// Sends the change stream as server-sent events (WHATWG HTML, 9.2). An event id is `revision.n`, the n-th change of a
// revision, so browsers resume automatically.

import type { ChangePosition } from '../../service/index.js'
import { commonHeaders } from '../answer/send.js'
import type { Call } from '../call.js'
import { positionId, type Transport, type WatchEvent } from './events.js'

export const EVENT_STREAM = 'text/event-stream; charset=utf-8'
const RETRY_MS = 1000
/** After the stream has ended, how long a client may take to read the last event before it is disconnected. */
export const WATCH_CLOSE_GRACE_MS = 1000

/** Sends the position first, so that a client can resume before its first event. */
export function openEventStream(call: Call, position: ChangePosition): Transport {
  const { response } = call
  const headers = commonHeaders(call)
  // Proxies that buffer responses would hold events back.
  headers.push('Content-Type', EVENT_STREAM, 'X-Accel-Buffering', 'no')
  response.writeHead(200, headers)
  // An id without data fires no event, but browsers resume from it.
  response.write(`retry: ${RETRY_MS}\nid: ${positionId(position)}\n\n`)
  return {
    write: (events, onDrain) => {
      const accepted = response.write(events.map(eventText).join(''))
      if (!accepted) response.once('drain', onDrain)
      return accepted
    },
    heartbeat: current => {
      response.write(`: heartbeat\nid: ${positionId(current)}\n\n`)
    },
    end: ({ code, message }) => {
      const data = JSON.stringify({ error: message, reason: code })
      response.end(`event: end\ndata: ${data}\n\n`)
      response.once(
        'close',
        call.app.clock.after(WATCH_CLOSE_GRACE_MS, () => response.destroy()),
      )
    },
    drop: () => response.destroy(),
  }
}

function eventText({ id, action, json }: WatchEvent): string {
  return `id: ${id}\nevent: ${action}\ndata: ${json}\n\n`
}
