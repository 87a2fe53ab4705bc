// A real node of one build, and the requests that the judge sends to it.
import { once } from 'node:events'
import { type IncomingHttpHeaders, type IncomingMessage, request } from 'node:http'
import { buffer } from 'node:stream/consumers'
import type { Reply } from '../http/contract/recorded-answers-world.js'
import { ADMIN } from '../support/api-examples.js'
import { type Daemon, makeCluster } from '../support/processes.js'
import { signIn } from '../system/signed-in.js'
import { until } from '../system/until.js'
import { documentOf, Table } from './output.js'
import type { Transcript } from './transcript.js'

export type Answer = Reply & { readonly bytes: Buffer }

export type Setting = {
  /** The path of `dist/bin/ipam.js`. */
  readonly program: string
  readonly directory: string
  /** The arguments of `node` that set the clock. */
  readonly clockArgs: readonly string[]
  /** The judge's own server, where all webhooks go. */
  readonly hookUrl: string
}

const ANSWER_MS_MAX = 120_000
const CONNECTION_HEADERS = /^(connection|keep-alive|transfer-encoding|content-length|date)$/
const environment = {
  IPAM_ADMIN_PASSWORD: ADMIN.password,
  IPAM_AUTH_CORE: 'required',
  IPAM_LIMITS_ENABLED: 'false',
  // What the leader finds by the clock would appear at another step in each run.
  IPAM_ALERTS_REVIEW_EVERY: '1d',
  IPAM_ALERTS_AFTER: '1d',
  IPAM_NOTIFICATIONS_REVIEW_EVERY: '1d',
}

export class Site {
  /** By user name. */
  readonly tokens = new Map<string, string>()

  private constructor(
    readonly setting: Setting,
    readonly daemon: Daemon,
    readonly transcript: Transcript,
  ) {}

  /** Starts an empty node for the time of `work`. */
  static async with<T>(
    setting: Setting,
    transcript: Transcript,
    work: (site: Site) => Promise<T>,
  ): Promise<T> {
    const { program, directory, clockArgs: nodeArgs } = setting
    const [daemon] = await makeCluster({ directory, nodes: 1, program, nodeArgs, environment })
    if (daemon === undefined) throw new Error('A cluster of one has a node.')
    daemon.start()
    try {
      await daemon.ready()
      const site = new Site(setting, daemon, transcript)
      await until('admin signs in', () => site.signIn('admin'))
      // A session could end on a slow machine.
      const made = await site.ask('POST /api/auth/permanent-tokens', { description: 'Judge' })
      site.tokens.set('admin', made.json.token)
      if (transcript.old !== null) await site.#shiftRevisions()
      return await work(site)
    } finally {
      await daemon.end('SIGKILL')
    }
  }

  get url(): string {
    return this.daemon.url
  }

  get token(): string {
    return this.tokens.get('admin') ?? ''
  }

  async addUser(username: string, role: string): Promise<void> {
    const email = `${username}@example.com`
    await this.ask('POST /api/users', { username, password: ADMIN.password, email, role })
  }

  async signIn(username: string): Promise<void> {
    this.tokens.set(username, await signIn(this.url, { username, password: ADMIN.password }))
  }

  /** Sends a request, and notes the answer. @param line method, path and an optional note */
  async ask(line: string, body?: unknown, username: string | null = 'admin'): Promise<Answer> {
    const answer = await this.send(username, line, body)
    this.transcript.note(username === 'admin' ? line : `${line} as ${username}`, resultOf(answer))
    return answer
  }

  /** The same without a note. A body that is text or bytes is sent as a file. */
  async send(username: string | null, line: string, body?: unknown): Promise<Answer> {
    const isReady = (answer: Answer) => answer.headers['ipam-reason'] !== 'search-not-ready'
    const first = await this.#sendOnce(username, line, body)
    if (isReady(first)) return first
    return until('the search index is ready', async () => {
      const answer = await this.#sendOnce(username, line, body)
      return isReady(answer) && answer
    })
  }

  /** Replaces each URL of a webhook, so that no request leaves this machine. */
  withOwnHooks(text: string): string {
    return text.replace(/(?<=url":"|webhook add |--url )https?:\/\/[\w.:-]+/g, this.setting.hookUrl)
  }

  /**
   * A node's own entries shift the revisions by chance. A refused write shifts them for certain, so a revision that is
   * not masked shows in every run, and not in one of ten.
   */
  async #shiftRevisions(): Promise<void> {
    const lastIndex = async (): Promise<number> =>
      (await this.send('admin', 'GET /api/v1/cluster/status')).json.applied_index
    const before = await lastIndex()
    await this.send('admin', 'POST /api/v1/vrfs', { name: 'default' })
    if ((await lastIndex()) === before) throw new Error('The refused write left no entry.')
  }

  async #sendOnce(username: string | null, line: string, body: unknown): Promise<Answer> {
    const [method = '', path = ''] = line.split(' ')
    const isFile = typeof body === 'string' || Buffer.isBuffer(body)
    const content = isFile ? body : this.withOwnHooks(JSON.stringify(body) ?? '')
    const headers: IncomingHttpHeaders = {
      'x-request-id': 'judge',
      'request-timeout': String(ANSWER_MS_MAX / 1000),
      'content-length': String(Buffer.byteLength(content)),
    }
    if (body !== undefined)
      headers['content-type'] = isFile ? 'application/octet-stream' : 'application/json'
    if (username !== null) headers.authorization = `Bearer ${this.tokens.get(username)}`
    const signal = AbortSignal.timeout(ANSWER_MS_MAX)
    const sent = request(this.url + path, { method, headers, signal })
    const [response] = (await once(sent.end(content), 'response')) as [IncomingMessage]
    const bytes = await buffer(response)
    const text = bytes.toString()
    const isJson = response.headers['content-type']?.includes('json') && text !== ''
    const json = isJson ? JSON.parse(text) : null
    return { status: response.statusCode ?? 0, headers: response.headers, bytes, text, json }
  }
}

export function resultOf({ status, headers, text }: Answer): object {
  const kept = Object.entries(headers).filter(([name]) => !CONNECTION_HEADERS.test(name))
  const body = bodyOf(headers['content-type'] ?? '', text)
  return { status, headers: Object.fromEntries(kept), body }
}

function bodyOf(type: string, text: string): unknown {
  if (type.includes('csv')) return new Table(text)
  // Workbooks and PDF files have their time packed inside.
  return /json|text|^$/.test(type) ? documentOf(text) : 'a binary file'
}
