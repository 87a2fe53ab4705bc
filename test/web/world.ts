// The fixture for browser tests: a node that requires sign-in, and a real browser to open its console.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  type Cookie,
  chromium,
  type Page,
} from 'playwright-core'
import type { Test } from 'tap'
import { Daemon, freePorts } from '../support/processes.js'
import { chromiumOptions } from './browser.js'
import { holdUndoNotices } from './hold-undo-notices.js'
import { waitForPreviews } from './wait-for-previews.js'

export { noBrowser } from './browser.js'

export const PASSWORD = 'correct horse battery staple'
/** A narrower range than other tests use, because browsers block some ports, such as 10080. */
const PORTS = { first: 22_000, last: 22_999 }
const TIMEOUT_MS = 120_000
/** Less than the timeout, so that a click on something that a notice covers still succeeds. */
const UNDO_HOLD_MS = TIMEOUT_MS / 2

type Body = { readonly [name: string]: unknown }

type PageOptions = BrowserContextOptions & {
  /** Whether the console reports a slow preview as missing, as it does for users. A busy machine would cause that. */
  readonly givesUpOnPreviews?: boolean
}

/** A node, or a server in the test's own process. */
type Served = Pick<Daemon, 'url' | 'ready'>

export class BrowserFixture<Server extends Served = Daemon> {
  readonly daemon: Server
  readonly #browser: Browser
  /** Cookies by user name. Password hashing is slow by design, so each user signs in only once. */
  readonly #sessions = new Map<string, Cookie[]>()
  #adminContext: BrowserContext | null = null

  private constructor(daemon: Server, browser: Browser) {
    this.daemon = daemon
    this.#browser = browser
  }

  static async start(t: Test): Promise<BrowserFixture> {
    const directory = mkdtempSync(join(tmpdir(), 'ipam-web-'))
    t.teardown(() => rmSync(directory, { recursive: true, force: true }))
    const [port] = await freePorts(1, PORTS)
    const daemon = new Daemon({
      url: `http://127.0.0.1:${port}`,
      logFile: join(directory, 'log'),
      args: ['--listen', `127.0.0.1:${port}`, '--data-dir', join(directory, 'data')],
      environment: { IPAM_ADMIN_PASSWORD: PASSWORD, IPAM_AUTH_CORE: 'required' },
    })
    t.teardown(() => daemon.end('SIGKILL'))
    daemon.start()
    return BrowserFixture.attachTo(t, daemon)
  }

  /** Launches a browser for a node that has already been started. */
  static async attachTo<Server extends Served>(
    t: Test,
    daemon: Server,
  ): Promise<BrowserFixture<Server>> {
    const browser = await chromium.launch(chromiumOptions())
    t.teardown(() => browser.close())
    await daemon.ready()
    return new BrowserFixture(daemon, browser)
  }

  /** Opens a blank page in a new browser context, which is not signed in. */
  async open(t: Test, { givesUpOnPreviews, ...options }: PageOptions = {}): Promise<Page> {
    const permissions = ['clipboard-read', 'clipboard-write']
    const context = await this.#browser.newContext({ locale: 'en-GB', permissions, ...options })
    context.setDefaultTimeout(TIMEOUT_MS)
    t.teardown(() => context.close())
    await holdUndoNotices(context, UNDO_HOLD_MS)
    if (!givesUpOnPreviews) await waitForPreviews(context)
    const page = await context.newPage()
    page.on('pageerror', error => t.fail(`the page threw: ${error.stack}`))
    return page
  }

  /** Opens the console, signed in as this user. @param path relative to /ui/ */
  async openAs(t: Test, username: string, path = '', options = {}): Promise<Page> {
    const page = await this.open(t, options)
    await this.signIn(page.context(), username)
    await page.goto(`${this.daemon.url}/ui/${path}`)
    return page
  }

  async signIn(context: BrowserContext, username: string): Promise<void> {
    const cookies = this.#sessions.get(username)
    if (cookies) return context.addCookies(cookies)
    await this.#postFrom(context, 'api/v1/session', { username, password: PASSWORD })
    this.#sessions.set(username, await context.cookies())
  }

  /** For a test that has moved the node's clock past their end. */
  forgetSessions(): void {
    this.#sessions.clear()
  }

  /** Calls the API as admin from outside the page under test, like a concurrent user. So do `patch`, `put` and `get`. */
  async post(path: string, body: Body): Promise<Body> {
    return this.#postFrom(await this.#signedInAdmin(), path, body)
  }

  patch(path: string, body: Body): Promise<void> {
    return this.#send('PATCH', path, body)
  }

  put(path: string, body: Body): Promise<void> {
    return this.#send('PUT', path, body)
  }

  delete(path: string): Promise<void> {
    return this.#send('DELETE', path)
  }

  async #send(method: string, path: string, body?: Body): Promise<void> {
    const { request } = await this.#signedInAdmin()
    const response = await request.fetch(`${this.daemon.url}/${path}`, { method, data: body })
    if (!response.ok()) throw new Error(`${path}: ${response.status()} ${await response.text()}`)
  }

  async get(path: string): Promise<unknown> {
    const { request } = await this.#signedInAdmin()
    return (await request.get(`${this.daemon.url}/${path}`)).json()
  }

  /** A separate browser context, signed in as admin. */
  async #signedInAdmin(): Promise<BrowserContext> {
    this.#adminContext ??= await this.#browser.newContext()
    await this.signIn(this.#adminContext, 'admin')
    return this.#adminContext
  }

  async #postFrom({ request }: BrowserContext, path: string, data: Body): Promise<Body> {
    const response = await request.post(`${this.daemon.url}/${path}`, { data })
    if (!response.ok()) throw new Error(`${path}: ${response.status()} ${await response.text()}`)
    return (await response.json()) as Body
  }
}
