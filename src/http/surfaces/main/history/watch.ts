// GET /api/v1/watch: streams every change in order, as server-sent events or over WebSocket.
import { type Static, Type } from '@sinclair/typebox'
import { type ChangePosition, startPosition } from '../../../../service/index.js'
import { unauthorized } from '../../../access/token-errors.js'
import { ApiError } from '../../../answer/api-error.js'
import { recordResponseMetrics, sendText } from '../../../answer/send.js'
import type { Call } from '../../../call.js'
import { SecurityEvent } from '../../../history/security-events.js'
import { defineRoute, type Route } from '../../../route.js'
import { EVENT_STREAM, openEventStream } from '../../../watch/event-stream.js'
import { parsePositionId, sinkOf, type Transport } from '../../../watch/events.js'
import { acceptWebSocket } from '../../../watch/web-socket.js'
import { ErrorBody } from '../schemas.js'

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
  security: Type.Optional(
    Type.Boolean({
      description:
        'Also send sign-ins and changes to users, tokens, teams and grants, each as a SecurityEvent. Only for admins.',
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
  scoped: true,
  reads: true,
  query: WatchQuery,
  takes: ['Last-Event-ID'],
  eventSchemas: [SecurityEvent.schema],
  answers: {
    200: { description: 'A stream of WatchEvent.', type: 'text/event-stream' },
    410: {
      description: 'History no longer reaches back that far; `oldest_revision` is the oldest.',
      schema: ErrorBody,
    },
  },
  handle: (call, { query }) => {
    const { response, upgrade } = call
    const { security = false } = query
    if (security) requireAdmin(call)
    const start = watchStart(call, query)
    if (call.request.method === 'HEAD') {
      // Only validates the start: throws 410, as GET would.
      startPosition(call.view, start)
      sendText(call, 200, '', EVENT_STREAM, undefined)
      return null
    }
    if (upgrade !== null) acceptWebSocket(call, upgrade, open => watch(call, start, security, open))
    else if (!response.destroyed) {
      const unsubscribe = watch(call, start, security, position => openEventStream(call, position))
      response.once('close', () => {
        unsubscribe()
        recordResponseMetrics(call, 200)
      })
    }
    return null
  },
})

/** Like the list of users, security events need an admin even with `auth.core: open`. @throws ApiError 401, 403 */
function requireAdmin({ access }: Call): void {
  if (access.caller === null) throw unauthorized('admin')
  if (access.rights?.permits('admin')) return
  throw new ApiError(
    403,
    'not-permitted',
    'Only an admin may watch security events, and not with a token that is restricted to a scope or level.',
    { permission: 'admin' },
  )
}

function watch(
  call: Call,
  start: ChangePosition | null,
  hasSecurityEvents: boolean,
  open: (position: ChangePosition) => Transport | null,
): () => void {
  return call.access.watch(start, position => {
    const transport = open(position)
    return transport && sinkOf(transport, call.app.metrics, hasSecurityEvents)
  })
}

/** The last event seen takes precedence over `from`, as a reconnecting browser sends both. @returns null = now */
function watchStart(call: Call, query: Static<typeof WatchQuery>): ChangePosition | null {
  const after = call.header('last-event-id') ?? query.after
  if (after !== undefined) return parsePositionId(after)
  return query.from === undefined ? null : { revision: query.from, n: -1 }
}

export const watchRoutes: readonly Route[] = [watchRoute]
