// GET /api/v1/watch: streams every change in order, as server-sent events or over WebSocket.
import { type Static, Type } from '@sinclair/typebox'
import { recordResponseMetrics, sendText } from '../../answer/send.js'
import type { Call } from '../../call.js'
import { defineRoute, type Route } from '../../route.js'
import { EVENT_STREAM, openEventStream } from '../../watch/event-stream.js'
import { startPosition, type WatchStart } from '../../watch/position.js'
import { acceptWebSocket } from '../../watch/web-socket.js'
import { ErrorBody } from './schemas.js'

const WatchQuery = Type.Object({
  from: Type.Optional(
    Type.Integer({
      minimum: 0,
      maximum: Number.MAX_SAFE_INTEGER,
      description:
        'First revision to send; default: from now on. For a future revision, the stream waits.',
    }),
  ),
  after: Type.Optional(
    Type.String({
      maxLength: 32,
      description: 'Continue after this event, `revision.n`; the same as the header Last-Event-ID.',
    }),
  ),
})

const watchRoute: Route = defineRoute({
  method: 'GET',
  paths: ['/api/v1/watch'],
  id: 'watch',
  tag: 'Watch',
  summary: 'Stream changes live, in order, without gaps or duplicates',
  description:
    'Server-sent events: `id: revision.n`, `event: <action>`, `data:` a WatchEvent. With `Upgrade: websocket` the same JSON comes as one message per change. `event: end` gives a `reason`; after `closing`, `history-damaged` or `internal`, resume on another node.',
  permission: 'read',
  reads: true,
  query: WatchQuery,
  answers: {
    200: { description: 'A stream of WatchEvent.', type: 'text/event-stream' },
    410: {
      description: 'History no longer reaches back that far; `oldest_revision` is the oldest.',
      schema: ErrorBody,
    },
  },
  handle: async (call, { query }) => {
    await call.awaitRead()
    const { app, response, upgrade } = call
    const start = watchStart(call, query)
    const isAuthorized = () => call.access.isStillAuthorized()
    if (call.request.method === 'HEAD') {
      // Only validates the start: throws 400 or 410, as GET would.
      startPosition(app, start)
      sendText(call, 200, '', EVENT_STREAM, undefined)
      return null
    }
    if (upgrade !== null)
      acceptWebSocket(call, upgrade, open => app.watchHub.begin(start, open, isAuthorized))
    else if (!response.destroyed) {
      const unsubscribe = app.watchHub.begin(
        start,
        position => openEventStream(call, position),
        isAuthorized,
      )
      response.once('close', () => {
        unsubscribe()
        recordResponseMetrics(call, 200)
      })
    }
    return null
  },
})

/** Browsers send the header when they reconnect; other clients may use the parameter. */
function watchStart(call: Call, query: Static<typeof WatchQuery>): WatchStart {
  return { from: query.from, after: call.header('last-event-id') ?? query.after }
}

export const watchRoutes: readonly Route[] = [watchRoute]
