// The change stream as both transports send it: event ids, the JSON of each change, and the words for an end.
import {
  type ChangePosition,
  type ChangeRow,
  type WatchEnd,
  type WatchSink,
  WHOLE_REVISION,
} from '../../service/index.js'
import { HISTORY_DAMAGED_MESSAGE, invalidValueError } from '../answer/api-error.js'
import { type RenderedEvent, watchEvent } from '../history/events.js'
import { securityEvent } from '../history/security-events.js'
import type { HttpMetrics } from '../metrics.js'
import { serviceError } from '../refusals/service-refusals.js'

export type WatchEvent = RenderedEvent & { readonly id: string }

/** Server-sent events or WebSocket. */
export type Transport = Pick<WatchSink, 'heartbeat' | 'drop'> & {
  write(events: readonly WatchEvent[], onDrain: () => void): boolean
  end(reason: { readonly code: WatchEnd['code']; readonly message: string }): void
}

/** How WHOLE_REVISION is written in an event id. */
const ID_WHOLE_REVISION = 999_999_999

/** The event id of a position. The start of a revision is written as the end of the revision before it. */
export function positionId({ revision, n }: ChangePosition): string {
  if (n < 0) return `${Math.max(0, revision - 1)}.${ID_WHOLE_REVISION}`
  return `${revision}.${Math.min(n, ID_WHOLE_REVISION)}`
}

/** @throws ApiError 400 */
export function parsePositionId(id: string): ChangePosition {
  const [, revision, n] = /^(\d{1,15})\.(\d{1,9})$/.exec(id) ?? []
  if (revision === undefined || n === undefined)
    throw invalidValueError('Last-Event-ID', id, 'it must be the id of an event, revision.n')
  const isWhole = Number(n) === ID_WHOLE_REVISION
  return { revision: Number(revision), n: isWhole ? WHOLE_REVISION : Number(n) }
}

/** Counts the transport among the open watches until its watch stops. */
export function sinkOf(
  transport: Transport,
  metrics: HttpMetrics,
  hasSecurityEvents: boolean,
): WatchSink {
  metrics.watchers.inc()
  return {
    needsAdmin: hasSecurityEvents,
    write: (changes, onDrain) => {
      const events = changes.flatMap(hasSecurityEvents ? eventsWithSecurityOf : eventsOf)
      return events.length === 0 || transport.write(events, onDrain)
    },
    heartbeat: transport.heartbeat,
    end: end => transport.end({ code: end.code, message: endMessage(end) }),
    drop: () => {
      metrics.watchersDropped.inc()
      transport.drop()
    },
    onStop: () => metrics.watchers.dec(),
  }
}

/** Watchers share the objects of the newest changes, so each is rendered once for all of them. */
const rendered = new WeakMap<ChangeRow, readonly WatchEvent[]>()

/** One event, or none if /api/v1 does not expose the change. */
function eventsOf(change: ChangeRow): readonly WatchEvent[] {
  const known = rendered.get(change)
  if (known !== undefined) return known
  const event = watchEvent(change)
  const events = event === null ? [] : [{ id: positionId(change), ...event }]
  rendered.set(change, events)
  return events
}

/** Security events stay out of `rendered`, because other watchers read it. */
function eventsWithSecurityOf(change: ChangeRow): readonly WatchEvent[] {
  const event = securityEvent(change)
  return event === null ? eventsOf(change) : [{ id: positionId(change), ...event }]
}

const endMessages = {
  closing: 'The server is closing; connect to another node.',
  'signed-out': 'The session that started this watch has ended.',
  'grant-ended': 'The last grant that let you watch has ended.',
  'role-ended': 'You are no longer an admin, and only admins may watch security events.',
  'history-damaged': HISTORY_DAMAGED_MESSAGE,
  internal: 'Something went wrong on this node; ask another node.',
} as const

function endMessage(end: WatchEnd): string {
  return end.code === 'history-pruned' ? serviceError(end).message : endMessages[end.code]
}
