// /api/v1/cluster/clock (and /cluster/clock): the cluster time used for leases, and the expiries deferred after an
// outage. Also available on a standalone node.

import { Type } from '@sinclair/typebox'
import { graceEndMs, pausedEndMs, UNCORRECTED_TIME } from '../../../../ledger/index.js'
import { type LeaderView, tryLeaderView } from '../../../../service/index.js'
import { timestamp, timestampOrNull } from '../../../answer/timestamps.js'
import { view } from '../../../answer/view.js'
import type { App } from '../../../app.js'
import type { Call } from '../../../call.js'
import { submit } from '../../../commands/submit.js'
import { defineRoute, type Route } from '../../../route.js'

const tag = 'Cluster'

/**
 * `waitingMs`: how long the whole cluster was down, while the leases that expired then await release; otherwise 0.
 * `movingMs`: after a clock correction, the shift that expiry times have yet to receive.
 */
const clockStateOf = ({ service }: App) =>
  service.nodeView.reads.cluster()?.time ?? UNCORRECTED_TIME

/** When the grace period after an outage ends; null if there is none. */
function releaseMsOf(app: App): number | null {
  const time = clockStateOf(app)
  const nowMs = app.nowMs()
  const pauseEndMs = pausedEndMs(time, nowMs)
  return pauseEndMs > nowMs ? Math.max(pauseEndMs, graceEndMs(time) ?? 0) : graceEndMs(time)
}

export const Clock = view<App, LeaderView | null>('Clock', {
  time: [
    Type.String({ description: 'Cluster time, used for leases and dates.' }),
    app => timestamp(app.nowMs()),
  ],
  clocks_ahead_seconds: [
    Type.Integer({
      nullable: true,
      description:
        "How far the nodes' clocks are ahead of cluster time (negative: behind). If the gap exceeds 10 minutes for a minute, cluster time is set to match, and leases keep their remaining time. Null unless a majority of the clocks are known.",
    }),
    (_, leader) => {
      const aheadMs = leader?.clocksAheadMs ?? null
      return aheadMs === null ? null : Math.round(aheadMs / 1000)
    },
  ],
  standstill_seconds: [
    Type.Integer({
      description:
        'How long all nodes were off, if that was more than 10 minutes and leases that expired then await release; otherwise 0.',
    }),
    app => Math.round(clockStateOf(app).waitingMs / 1000),
  ],
  waiting: [
    Type.Integer({ description: 'Leases, holds and reservations awaiting release.' }),
    app => (releaseMsOf(app) === null ? 0 : app.service.nodeView.reads.expiredCountAt(app.nowMs())),
  ],
  released_at: [
    Type.String({
      nullable: true,
      description:
        'When the grace period after an outage ends; null if there is none or effects are off.',
    }),
    app => {
      // "Effects" are background work such as lease expiry; an admin can switch them off.
      const effectsAreOff = app.service.nodeView.reads.cluster()?.effects === 'off'
      return effectsAreOff ? null : timestampOrNull(releaseMsOf(app))
    },
  ],
  ends_moving: [
    Type.Boolean({
      description:
        'Lease end times are being shifted after a clock change. None expires until that is done.',
    }),
    app => clockStateOf(app).movingMs !== 0,
  ],
  dhcp_extended_seconds: [
    Type.Optional(
      Type.Integer({
        description:
          'DHCP leases from before a full outage were extended by this much, as the clocks may be wrong. Only while there are such leases.',
      }),
    ),
    app => Math.round((clockStateOf(app).keptMs ?? 0) / 1000) || undefined,
  ],
  effects_off: [
    Type.Optional(
      Type.Boolean({ description: 'true while effects are off and no lease ends, else omitted.' }),
    ),
    app => app.service.nodeView.reads.cluster()?.effects === 'off' || undefined,
  ],
})

const readClock = defineRoute({
  method: 'GET',
  paths: ['/api/v1/cluster/clock', '/cluster/clock'],
  id: 'clock',
  tag,
  summary: 'Read cluster time and the releases pending after an outage',
  permission: 'read',
  reads: true,
  answers: { 200: { description: 'The current state.', schema: Clock.schema } },
  handle: call => {
    return clockAnswer(call)
  },
})

const settleClock = defineRoute({
  method: 'POST',
  paths: ['/api/v1/cluster/clock', '/cluster/clock'],
  id: 'settleClock',
  tag,
  summary: 'Release or extend leases that expired during an outage',
  description:
    'Without this request they are released after six times the length of the outage, or an hour at most, unless effects are off. After all nodes were off, DHCP leases keep the time that they had left.',
  permission: 'admin',
  body: Type.Object(
    {
      standstill: Type.String({
        enum: ['count', 'keep'],
        description:
          'count: release them now, DHCP leases too. keep: extend all leases and reservations from before the outage by `standstill_seconds`.',
      }),
    },
    { additionalProperties: false },
  ),
  example: { standstill: 'keep' },
  answers: { 200: { description: 'Done.', schema: Clock.schema } },
  handle: async (call, { body }) => {
    const keep = body.standstill === 'keep'
    const confirmed = !keep && { isConfirmed: true }
    const { headers } = await submit(call, { type: 'clock.settle', keep, ...confirmed }, body)
    return { ...(await clockAnswer(call)), headers }
  },
})

async function clockAnswer(call: Call) {
  return { status: 200, body: Clock.toJson(call.app, await tryLeaderView(call.app.service)) }
}

export const clockRoutes: readonly Route[] = [readClock, settleClock]
