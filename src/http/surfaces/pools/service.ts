// GET / and GET /health: a service summary, a page for browsers, and database health.
import { Type } from '@sinclair/typebox'
import { prefixPageUrls } from '../../answer/public-path.js'
import { noExtraFields } from '../../answer/schema-parts.js'
import { sendText } from '../../answer/send.js'
import { prefersHtml } from '../../request/accepts.js'
import { defineRoute, type Route } from '../../route.js'
import { servicePage } from './service-page.js'

const tag = 'Service'
const SERVICE = 'Network Resource Pool Manager'
/** The readiness check that says whether the state can be read. */
const DATABASE_CHECK = 'database'

const status = Type.String({ enum: ['healthy', 'unhealthy'] })
const reason = Type.Optional(Type.String({ description: 'Why it is unhealthy.' }))

const Service = Type.Object(
  { service: Type.String({ examples: [SERVICE] }), status, version: Type.String(), reason },
  { title: 'Service', ...noExtraFields },
)

const DatabaseHealth = Type.Object(
  { status, database: Type.String({ enum: ['connected', 'disconnected'] }), reason },
  { title: 'DatabaseHealth', ...noExtraFields },
)

const root = defineRoute({
  method: 'GET',
  paths: ['/'],
  id: 'service',
  tag,
  summary: 'Identify the service; browsers go to the console',
  permission: 'open',
  answers: {
    200: { description: 'Ready.', schema: Service },
    302: { description: 'Redirects browsers to the console.' },
    503: { description: 'Not ready.', schema: Service, type: 'text/html' },
  },
  whileStarting: ({ why, version }) => ({
    status: 503,
    body: JSON.stringify(serviceInfo(`node: ${why}`, version)),
  }),
  handle: call => {
    const { app } = call
    const why = app.notReadyReason()
    const code = why === null ? 200 : 503
    const headers = ['Vary', 'Accept', ...retryAfter(why)]
    const info = serviceInfo(why, app.version)
    if (prefersHtml(call.header('accept'))) {
      if (why === null)
        return { status: 302, body: null, headers: [...headers, 'Location', '/ui/'] }
      // `prefixPageUrls` prefixes the page's links with the path under which a proxy serves this server.
      const type = 'text/html; charset=utf-8'
      sendText(
        call,
        code,
        prefixPageUrls(servicePage(info), app.publicPath),
        type,
        headers,
        app.fixedPageHeaders,
      )
      return null
    }
    return { status: code, body: JSON.stringify(info), headers }
  },
})

function serviceInfo(why: string | null, version: string) {
  const { status, ...reasonField } = healthOf(why)
  return { service: SERVICE, status, version, ...reasonField }
}

const health = defineRoute({
  method: 'GET',
  paths: ['/health'],
  id: 'databaseHealth',
  tag,
  summary: 'Whether this node should get requests, and whether its database answers',
  permission: 'open',
  answers: {
    200: { description: 'Ready.', schema: DatabaseHealth },
    503: { description: 'Not ready; see /readyz.', schema: DatabaseHealth },
  },
  whileStarting: ({ why }) => {
    const { status, ...reasonField } = healthOf(`node: ${why}`)
    return {
      status: 503,
      body: JSON.stringify({ status, database: 'disconnected', ...reasonField }),
    }
  },
  handle: ({ app }) => {
    const checks = app.readiness()
    const failed = checks.find(check => check.why !== null)
    const why = failed === undefined ? null : `${failed.name}: ${failed.why}`
    const isReadable = checks.every(check => check.name !== DATABASE_CHECK || check.why === null)
    const { status, ...reasonField } = healthOf(why)
    const database = isReadable ? 'connected' : 'disconnected'
    const body = JSON.stringify({ status, database, ...reasonField })
    return { status: why === null ? 200 : 503, body, headers: retryAfter(why) }
  },
})

const healthOf = (why: string | null) =>
  why === null ? { status: 'healthy' } : { status: 'unhealthy', reason: why }

const retryAfter = (why: string | null) => (why === null ? [] : ['Retry-After', '1'])

export const serviceRoutes: readonly Route[] = [root, health]
