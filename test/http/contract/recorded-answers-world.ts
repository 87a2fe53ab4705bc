// One caller's server for the recorded answers, with a real store and a fixed clock. It notes the answer to each request.
// What the caller may not write, the admin then writes, so that every caller meets the same things.
import { once } from 'node:events'
import { Agent, type IncomingHttpHeaders, type IncomingMessage, request } from 'node:http'
import type { Test } from 'tap'
import { defaultHttpOptions, type HttpOptions } from '../../../src/http/index.js'
import { operationsSurface } from '../../../src/http/operations/surface.js'
import type { Route } from '../../../src/http/route.js'
import { mainSurface } from '../../../src/http/surfaces/main/surface.js'
import { netboxSurface } from '../../../src/http/surfaces/netbox/surface.js'
import { poolsSurface } from '../../../src/http/surfaces/pools/surface.js'
import { regionSurface } from '../../../src/http/surfaces/region/surface.js'
import { subnetSurface } from '../../../src/http/surfaces/subnet/surface.js'
import type { Admission } from '../../../src/service/index.js'
import { type IpamHarness, startIpam } from '../region/ipam.js'
import { OpenApiValidator } from './openapi-validator.js'

/** @param username null sends no token */
export type Caller = { readonly username: string | null; readonly auth: HttpOptions['auth'] }
export type Reply = {
  readonly status: number
  readonly headers: IncomingHttpHeaders
  readonly text: string
  readonly json: ReturnType<typeof JSON.parse>
}

/** A stream of changes never ends, so only its first events are read. */
const STREAM_EVENTS = 100

const apis = [mainSurface, poolsSurface, regionSurface, subnetSurface, netboxSurface]
export const routes: readonly Route[] = [
  ...apis,
  operationsSurface([], '1.0.0', defaultHttpOptions),
].flatMap(surface => surface.routes)

export function nameOf({ method, paths: [path] }: Route): string {
  return `${method} ${path}`
}

/** Paths without parameters come first, as `/api/ips/search` also fits `/api/ips/:ip_address`. */
const patterns = routes
  .map(route => ({ route, pattern: new RegExp(`^${nameOf(route).replace(/:\w+/g, '[^/]+')}$`) }))
  .sort((a, b) => a.route.paths[0].split(':').length - b.route.paths[0].split(':').length)

/** Every invitation contains its fingerprint. Nobody has its key. */
const CA_CERT = `-----BEGIN CERTIFICATE-----
MIIBNDCB56ADAgECAhQv2AXFM4U8BA9u1C2Uvk2Uvdp39jAFBgMrZXAwDzENMAsG
A1UEAwwEdGVzdDAgFw0yNjEyMjgwNDU3NDdaGA8yMTI2MTIwNDA0NTc0N1owDzEN
MAsGA1UEAwwEdGVzdDAqMAUGAytlcAMhAOk6PFperQS+WAHD08ANIRaovCqbCpbx
08Upj0o/3EfUo1MwUTAdBgNVHQ4EFgQUz/XrqFczTs2oFjoO8JmMVWsDWywwHwYD
VR0jBBgwFoAUz/XrqFczTs2oFjoO8JmMVWsDWywwDwYDVR0TAQH/BAUwAwEB/zAF
BgMrZXADQQAul0fuvG7RXCSWycTAV5z9zSgLJ/EWYm+ywvtSzQ0CtbLwNsbVrSql
kIxu6RzOn/osrx4ZmiCj+27pYrDrAUsF
-----END CERTIFICATE-----`

const admission: Admission = {
  options: { cluster_id: 100 },
  readCredentials: () => ({ secret: 'the secret', caCert: CA_CERT, caKey: 'the key' }),
  mayCertify: async () => true,
  expectGreeting: async () => null,
}

export class World {
  /** By the name of the route, and the note of the request if it has one. */
  readonly answers = new Map<string, Reply>()
  readonly #agent = new Agent({ keepAlive: true })

  private constructor(
    readonly ipam: IpamHarness,
    readonly caller: Caller,
  ) {}

  /** The users are admin, manager, reader and other, with the ids 1 to 4. */
  static async open(t: Test, caller: Caller): Promise<World> {
    const world = new World(await startIpam(t, { auth: caller.auth }, admission), caller)
    t.teardown(() => world.#agent.destroy())
    return world
  }

  /**
   * Sends a request as the caller, and notes the answer.
   * @param line method, path and an optional note, such as 'GET /ipam/shares?all=true of everybody'
   * @returns the admin's answer if the caller may not write this
   */
  async ask(line: string, body?: unknown): Promise<Reply> {
    const [method = '', path = '', ...note] = line.split(' ')
    const found = patterns.find(({ pattern }) => pattern.test(`${method} ${path.split('?')[0]}`))
    if (found === undefined) throw new Error(`No route has ${line}.`)
    const name = nameOf(found.route) + (note.length > 0 ? ` (${note.join(' ')})` : '')
    if (this.answers.has(name)) throw new Error(`${name} is asked twice.`)
    this.ipam.gateway.timeMs += 1000
    const reply = await this.send(this.caller.username, line, body)
    this.answers.set(name, reply)
    const isDenied = reply.status === 401 || reply.status === 403
    return isDenied && method !== 'GET' ? this.send('admin', line, body) : reply
  }

  /** Sends a request without noting the answer. A body that is a string is sent as CSV. */
  async send(username: string | null, line: string, body?: unknown): Promise<Reply> {
    const [method = '', path = ''] = line.split(' ')
    const content = typeof body === 'string' ? body : (JSON.stringify(body) ?? '')
    const type = typeof body === 'string' ? 'text/csv' : 'application/json'
    const headers = {
      host: 'localhost',
      'x-request-id': 'recorded',
      'content-length': Buffer.byteLength(content),
      ...(body === undefined ? {} : { 'content-type': type }),
      ...(username === null ? {} : { authorization: `Bearer ${this.ipam.tokens[username]}` }),
    }
    const { port, url, openApiValidator } = this.ipam.office.harness
    const sent = request({ host: '127.0.0.1', port, method, path, headers, agent: this.#agent })
    const [response] = await once(sent.end(content), 'response')
    const reply = await readReply(response)
    for (const validator of [openApiValidator, await OpenApiValidator.at(`${url}/api/schema/`)]) {
      const mismatch = validator?.findHeaderMismatch(
        method,
        path,
        reply.status,
        Object.keys(reply.headers),
      )
      if (mismatch) throw new Error(mismatch)
    }
    return reply
  }
}

async function readReply(response: IncomingMessage): Promise<Reply> {
  const { statusCode: status = 0, headers } = response
  const type = headers['content-type'] ?? ''
  let text = ''
  for await (const chunk of response.setEncoding('utf8')) {
    text += chunk
    if (!type.startsWith('text/event-stream')) continue
    const events = text.split('\n\n').filter(event => !event.startsWith(':'))
    if (events.length > STREAM_EVENTS)
      return { status, headers, text: events.slice(0, STREAM_EVENTS).join('\n\n'), json: null }
  }
  const isJson = type.includes('json') && text !== ''
  return { status, headers, text, json: isJson ? JSON.parse(text) : null }
}
