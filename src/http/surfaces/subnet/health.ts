// GET /api/health: the readiness and machine load of this node.
import { Type } from '@sinclair/typebox'
import { noExtraFields, timestampOptions as timestampText } from '../../answer/schema-parts.js'
import { timestamp } from '../../answer/timestamps.js'
import { defineRoute, type Route } from '../../route.js'
import { MachineLoad } from './machine-load.js'

const DATABASE_CHECK = 'database'
const healthStatus = Type.String({ enum: ['healthy', 'unhealthy'] })
const percent = Type.Number({ minimum: 0, maximum: 100 })

const OfficeHealth = Type.Object(
  {
    status: healthStatus,
    timestamp: Type.String(timestampText),
    version: Type.String(),
    reason: Type.Optional(Type.String({ description: 'Why it is unhealthy.' })),
    components: Type.Object(
      {
        database: Type.Object(
          { status: healthStatus, response_time: Type.Number({ description: 'Milliseconds.' }) },
          noExtraFields,
        ),
        redis: Type.Object(
          { status: Type.String({ enum: ['disabled'], description: 'Redis is not used.' }) },
          noExtraFields,
        ),
      },
      noExtraFields,
    ),
    metrics: Type.Object(
      {
        uptime: Type.Integer({ description: 'Seconds.' }),
        memory_usage: percent,
        cpu_usage: percent,
      },
      { ...noExtraFields, description: 'For the whole machine, in percent.' },
    ),
  },
  { title: 'OfficeHealth', ...noExtraFields },
)

const load = new MachineLoad()

const health = defineRoute({
  method: 'GET',
  paths: ['/api/health'],
  id: 'officeHealth',
  tag: 'Health',
  summary: 'Whether this node should get requests, and the load of its machine',
  permission: 'open',
  // Exempt from rate limits.
  unlimited: true,
  answers: {
    200: { description: 'Ready.', schema: OfficeHealth },
    503: { description: 'Not ready; see /readyz.', schema: OfficeHealth },
  },
  whileStarting: ({ why, version, timeMs, uptimeMs }) => ({
    status: 503,
    body: JSON.stringify({
      status: 'unhealthy',
      timestamp: timestamp(timeMs),
      version,
      reason: `node: ${why}`,
      components: componentsOf({ status: 'unhealthy', response_time: 0 }),
      metrics: metricsOf(uptimeMs),
    }),
  }),
  handle: ({ app }) => {
    const { clock } = app
    // Each check has a `why`: the reason it failed, or null if it passed.
    const checks = app.readiness()
    const failed = checks.find(({ why }) => why !== null)
    const databaseProblem = checks.find(({ name }) => name === DATABASE_CHECK)?.why ?? null
    const probeStartMs = clock.monotonicMs()
    // A minimal query, only to measure the database's response time.
    if (databaseProblem === null) app.service.nodeView.reads.changesBefore(null, 1)
    const response_time = Math.round((clock.monotonicMs() - probeStartMs) * 1000) / 1000
    const body = {
      status: failed === undefined ? 'healthy' : 'unhealthy',
      timestamp: timestamp(clock.wallMs()),
      version: app.version,
      ...(failed === undefined ? {} : { reason: `${failed.name}: ${failed.why}` }),
      components: componentsOf({
        status: databaseProblem === null ? 'healthy' : 'unhealthy',
        response_time,
      }),
      metrics: metricsOf(probeStartMs - app.startedMs),
    }
    return {
      status: failed === undefined ? 200 : 503,
      body: JSON.stringify(body),
      headers: failed === undefined ? [] : ['Retry-After', '1'],
    }
  },
})

const componentsOf = (database: { readonly status: string; readonly response_time: number }) => ({
  database,
  redis: { status: 'disabled' },
})

const metricsOf = (uptimeMs: number) => ({
  uptime: Math.floor(uptimeMs / 1000),
  ...load.percents(),
})

export const healthRoutes: readonly Route[] = [health]
