// The judge's calls of `ipam/client`, as one build's package exports it.
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type * as ClientModule from '../../src/client/client.js'
import { askEachKindOfStep } from '../http/contract/recorded-answers-permissions.js'
import { documentOf } from './output.js'
import type { Site } from './site.js'

const LISTS = ['/api/v1/networks', '/api/v1/allocations', '/api/v1/ranges'] as const
const STREAM_MS_MAX = 120_000

/** @param program the build whose client asks */
export async function callClient(site: Site, program: string): Promise<void> {
  const file = join(dirname(program), '..', 'client', 'client.js')
  const module: typeof ClientModule = await import(pathToFileURL(file).href)
  const note = (step: string, result: unknown) => site.transcript.note(`client: ${step}`, result)
  const attempt = async (step: string, call: () => Promise<unknown>) =>
    note(step, await call().then(answer => ({ answer }), failureOf))
  const client = new module.Client({
    servers: [site.url],
    token: site.token,
    onWarning: warning => note('a warning', warning),
  })
  note('its exports', { ...namesIn(module), methods: namesIn(module.Client.prototype) })

  const send = async (_: unknown, line: string, body?: unknown) => {
    const [method, path] = line.split(' ')
    const call = client.callWithHeaders({ method, path, body } as ClientModule.ApiRequest)
    await attempt(line, () => call)
    const { answer, status = 0, revision } = await call.catch(error => error)
    return { status, headers: { 'ipam-revision': String(revision) }, text: '', json: answer }
  }
  await askEachKindOfStep({ send, ask: (line, body) => send(null, line, body) })

  const body = { cidr: '2001:db8:c::/48' }
  const add = { method: 'POST', path: '/api/v1/networks', body, idempotencyKey: 'once' } as const
  const params = { id: (await client.call(add)).id }
  await attempt('a repeated write', () => client.call(add))
  await attempt('a refusal', () => client.call({ ...add, idempotencyKey: 'twice' }))
  await attempt('a wrong token', () => client.withToken('wrong').call(add))
  await attempt('large counts', () =>
    client.call({ method: 'GET', path: '/api/v1/networks/{id}/stats', params }),
  )
  const path = '/api/v1/networks/{id}'
  await attempt('a stale write', () =>
    client.call({ method: 'PATCH', path, params, body: { description: 'Late' }, ifMatch: 1 }),
  )
  await attempt('a dry run', () => client.dryRun({ method: 'DELETE', path, params }))
  for (const list of LISTS) await attempt(`all pages of ${list}`, () => client.fetchAllPages(list))
  await attempt('a stream', async () => {
    const request = { method: 'GET', path: '/api/v1/watch', query: { from: 1 } } as const
    return firstChangeIn(await client.open(request, AbortSignal.timeout(STREAM_MS_MAX)))
  })
}

function namesIn(object: object): object {
  const names = Object.getOwnPropertyNames(object)
  return Object.fromEntries(names.map(name => [name, 'is there']))
}

function failureOf(error: Error): object {
  return { error: { ...error, message: error.message } }
}

async function firstChangeIn({ body }: ClientModule.Stream): Promise<unknown> {
  let text = ''
  for await (const bytes of body) {
    text += Buffer.from(bytes).toString()
    const change = /^data: (.*)\n/m.exec(text)?.[1]
    if (change !== undefined) return documentOf(change)
  }
  return null
}
