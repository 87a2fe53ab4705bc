// /livez, /readyz, /metrics, /version.
import { Type } from '@sinclair/typebox'
import { programCommit } from '../../lib/index.js'
import { sendText } from '../answer/send.js'
import { defineRoute, type Route } from '../route.js'

const tag = 'Operations'
const TEXT = 'text/plain; charset=utf-8'

const livez = defineRoute({
  method: 'GET',
  paths: ['/livez'],
  id: 'livez',
  tag,
  summary: 'Whether the process is alive',
  permission: 'open',
  answers: { 200: { description: 'Alive.', type: 'text/plain' } },
  whileStarting: () => ({ status: 200, body: 'ok\n', type: TEXT }),
  handle: call => {
    sendText(call, 200, 'ok\n', TEXT, undefined)
    return null
  },
})

const readyz = defineRoute({
  method: 'GET',
  paths: ['/readyz'],
  id: 'readyz',
  tag,
  summary: 'Whether this node should get requests, one line per check',
  permission: 'open',
  answers: {
    200: { description: 'Every check passes.', type: 'text/plain' },
    503: { description: 'A check fails; its line says why.', type: 'text/plain' },
  },
  whileStarting: ({ why }) => ({
    status: 503,
    body: `[-]node failed: ${why}\nnot ready: node: ${why}\n`,
    type: TEXT,
  }),
  handle: call => {
    const checks = call.app.readiness()
    const failed = checks.find(({ why }) => why !== null)
    // `disk-speed` is listed only when it fails, so that a ready node gives the same body as in release 1.4.0.
    const listed = checks.filter(({ name, why }) => why !== null || name !== 'disk-speed')
    const lines = listed.map(({ name, why }) =>
      why === null ? `[+]${name} ok` : `[-]${name} failed: ${why}`,
    )
    // The node stays ready: the cause is likely to hit all nodes alike, and allocation needs no search index.
    const searchIndexFailure = call.view.searchIndexFailure()
    if (searchIndexFailure !== null) lines.push(`[!]search failed: ${searchIndexFailure}`)
    lines.push(failed === undefined ? 'ready' : `not ready: ${failed.name}: ${failed.why}`)
    const headers = failed === undefined ? undefined : ['Retry-After', '1']
    sendText(call, failed === undefined ? 200 : 503, `${lines.join('\n')}\n`, TEXT, headers)
    return null
  },
})

const metrics = defineRoute({
  method: 'GET',
  paths: ['/metrics'],
  id: 'metrics',
  tag,
  summary: 'Metrics for Prometheus',
  permission: 'read',
  // Concerns only this node, so it takes no read consistency level.
  direct: true,
  answers: { 200: { description: 'Text exposition format.', type: 'text/plain' } },
  handle: async call => {
    const { registry } = call.app
    sendText(call, 200, await registry.metrics(), registry.contentType, undefined)
    return null
  },
})

const Version = Type.Object(
  {
    version: Type.String(),
    commit: Type.Union([Type.String(), Type.Null()]),
    service: Type.String(),
    runtime: Type.String(),
  },
  { title: 'Version', additionalProperties: false },
)

const version = defineRoute({
  method: 'GET',
  paths: ['/version'],
  id: 'version',
  tag,
  summary: 'Read the running version',
  permission: 'open',
  answers: { 200: { description: 'The version.', schema: Version } },
  whileStarting: versionAnswer,
  handle: ({ app }) => versionAnswer(app),
})

function versionAnswer({ version }: { readonly version: string }) {
  const runtime = `node ${process.version}`
  const body = { version, commit: programCommit, service: 'ipam', runtime }
  return { status: 200, body: JSON.stringify(body) }
}

export const probeRoutes: readonly Route[] = [livez, readyz, metrics, version]
