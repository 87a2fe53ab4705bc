// An HTTP server with a generated company. Its state is in memory, so the search index and scans run on this thread.
import { once } from 'node:events'
import { Agent, type IncomingMessage, request } from 'node:http'
import { Sealer, systemRandom } from '../../../src/auth/index.js'
import { type Reply as CheckedReply, Harness } from '../../http/harness.js'
import { OfficeHarness, rotateKey } from '../../http/subnet/office.js'
import { generateCompany, type Site, type SiteSize } from '../../support/company.js'
import { StoreGateway } from '../../support/store-gateway.js'

export const CALLERS = ['admin', 'member'] as const
export type Caller = (typeof CALLERS)[number]
type Reply = {
  readonly status: number
  readonly text: string
  /** The path and query of the next page. */
  readonly next: string | null
}

const SITE_SIZE: SiteSize = { vlans: 12, links: 2, hosts: 36, churn: 6 }

export class CompanyServer {
  /** The site that requests ask about. It is in the middle, so that a scan from either end passes other sites. */
  site!: Site
  readonly #tokens = { admin: '', member: '' }
  readonly #agent = new Agent({ keepAlive: true })
  #writes = 0

  private constructor(readonly harness: Harness) {}

  static async open(sites: number): Promise<CompanyServer> {
    const harness = new Harness(await StoreGateway.open())
    harness.sealer = new Sealer('a secret that all nodes of a test share', systemRandom)
    const office = new OfficeHarness(await harness.start({ auth: 'required' }))
    const server = new CompanyServer(harness)
    rotateKey(harness)
    for (const caller of CALLERS) {
      await office.addUser(caller, caller)
      server.#tokens[caller] = await office.token(caller)
    }
    const all = await generateCompany(server.ask.bind(server), { sites, ...SITE_SIZE })
    server.site = all[Math.floor(sites / 2)] as Site
    await server.ask('PATCH', `/api/v1/teams/${server.site.name}`, { users: ['member'] })
    return server
  }

  /** Sends a request as the admin. @returns the parsed body @throws unless it succeeds */
  async ask(
    method: string,
    path: string,
    body?: object | string,
  ): Promise<ReturnType<typeof JSON.parse>> {
    const { status, text } = await this.send('admin', method, path, body)
    if (status >= 300) throw new Error(`${method} ${path}: ${status} ${text}`)
    return text === '' ? null : JSON.parse(text)
  }

  /** Reads as the caller, and checks the response against the OpenAPI document. */
  get(caller: Caller, path: string): Promise<CheckedReply> {
    const headers = { authorization: `Bearer ${this.#tokens[caller]}` }
    return this.harness.call('GET', path, undefined, headers)
  }

  /** This server has no leader that would advance the import. */
  async applyImport(uid: string): Promise<void> {
    await this.ask('POST', `/api/v1/imports/${uid}/apply`, {})
    const { gateway } = this.harness
    const read = () => gateway.store.reads.imports.import(uid)
    for (let now = read(); now?.state === 'applying'; now = read())
      gateway.apply({ type: 'import.advance', uid, part: now.part, step: now.step })
  }

  /** Edits a host at another site, which empties any cache that only helps while nobody writes. */
  async writeElsewhere(): Promise<void> {
    const description = `Edit ${this.#writes++ % 2}`
    await this.ask('PATCH', '/api/v1/allocations/alloc-20', { description })
    // This waits for the search index, whose update would otherwise count as work of the next request.
    await this.ask('GET', '/api/v1/addresses/192.0.2.1/history')
  }

  /** @param body a string is sent as CSV */
  async send(caller: Caller, method: string, path: string, body?: object | string): Promise<Reply> {
    const isCsv = typeof body === 'string'
    const headers = {
      host: 'localhost',
      authorization: `Bearer ${this.#tokens[caller]}`,
      'content-type': isCsv ? 'text/csv' : 'application/json',
    }
    const { port } = this.harness
    const sent = request({ host: '127.0.0.1', port, method, path, headers, agent: this.#agent })
    sent.end(isCsv ? body : JSON.stringify(body))
    const [response] = (await once(sent, 'response')) as [IncomingMessage]
    let text = ''
    for await (const chunk of response.setEncoding('utf8')) text += chunk
    const link =
      /<([^>]+)>; rel="next"/.exec(String(response.headers.link)) ??
      /"next":"(http[^"]+)"/.exec(text)
    const next = link?.[1] === undefined ? null : new URL(link[1], `http://localhost${path}`)
    return { status: response.statusCode ?? 0, text, next: next && next.pathname + next.search }
  }

  async close(): Promise<void> {
    this.#agent.destroy()
    await this.harness.server.close()
    await this.harness.gateway.store.close()
  }
}
