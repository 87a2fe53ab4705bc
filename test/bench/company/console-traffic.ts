// Counts the JSON that an admin's console receives, after decompression and including the change feed.
import { setTimeout as sleep } from 'node:timers/promises'
import { chromium, type Page } from 'playwright-core'
import { COMPANY_PASSWORD } from '../../support/company.js'
import { chromiumOptions, noBrowser } from '../../web/browser.js'
import { print, sum } from '../statistics.js'
import type { CompanyNode } from './company-node.js'

export const CONSOLE_PAGES = [
  '',
  'networks/net-46',
  'networks/net-22',
  'networks/net-1',
  'addresses',
  'sites',
  'sites/site000',
  'vlans',
  'overview',
  'pools',
  'history',
  'dns',
  'dns/zones/site000.corp.example',
  'dhcp',
  'places',
  'settings/teams',
  'settings/grants',
  'settings/tags',
  'vrfs',
].map(page => `/ui/${page}`)

const OPENING_BYTES_MAX = 500_000
const WRITING_BYTES_MAX = 100_000
const WRITES = 20
const WRITE_EVERY_MS = 500
const POLL_MS = 250
const QUIET_MS = 1500
const SETTLE_MS_MAX = 60_000

export async function measureConsole(node: CompanyNode, paths: readonly string[]): Promise<void> {
  if (noBrowser) return print(`The console is not measured: ${noBrowser}`)
  const { url } = node.daemon
  const browser = await chromium.launch(chromiumOptions())
  try {
    const context = await browser.newContext({ reducedMotion: 'reduce' })
    const data = { username: 'admin', password: COMPANY_PASSWORD }
    await context.request.post(`${url}/api/v1/session`, {
      data,
      headers: { origin: url },
      failOnStatusCode: true,
    })
    print('console page | JSON to open it | JSON during ten seconds of writes at another site')
    for (const path of paths) {
      const page = await context.newPage()
      const traffic = await Traffic.of(page)
      await page.goto(url + path)
      await page.locator('main').waitFor({ timeout: SETTLE_MS_MAX })
      const opening = await traffic.takeSummary(OPENING_BYTES_MAX)
      for (let write = 0; write < WRITES; write++)
        await Promise.all([node.editDistantHost(), sleep(WRITE_EVERY_MS)])
      print(`  ${path} | ${opening} | ${await traffic.takeSummary(WRITING_BYTES_MAX)}`)
      await page.close()
    }
  } finally {
    await browser.close()
  }
}

class Traffic {
  /** The path of each unfinished request, by its id. */
  readonly #pending = new Map<string, string>()
  readonly #bytesByPath = new Map<string, number>()
  readonly #problems = new Set<string>()
  #activeMs = Date.now()

  private constructor(readonly page: Page) {}

  static async of(page: Page): Promise<Traffic> {
    const traffic = new Traffic(page)
    const session = await page.context().newCDPSession(page)
    const finish = ({ requestId }: { requestId: string }) => {
      traffic.#pending.delete(requestId)
      traffic.#activeMs = Date.now()
    }
    session.on('Network.requestWillBeSent', ({ requestId, request }) =>
      traffic.#pending.set(requestId, new URL(request.url).pathname),
    )
    session.on('Network.responseReceived', ({ response }) => {
      if (response.status >= 500) traffic.#problems.add(`status ${response.status}`)
    })
    session.on('Network.dataReceived', ({ requestId, dataLength }) => {
      const path = traffic.#pending.get(requestId)
      if (path?.startsWith('/') && !path.startsWith('/ui/')) traffic.#count(path, dataLength)
    })
    session.on('Network.webSocketFrameReceived', ({ response }) =>
      traffic.#count('the change feed', Buffer.byteLength(response.payloadData)),
    )
    session.on('Network.loadingFinished', finish)
    session.on('Network.loadingFailed', finish)
    page.on('pageerror', error => traffic.#problems.add(error.message))
    await session.send('Network.enable')
    return traffic
  }

  /** Waits until the page is quiet, and describes what it has received since the last summary. */
  async takeSummary(bytesMax: number): Promise<string> {
    this.#activeMs = Date.now()
    const deadlineMs = Date.now() + SETTLE_MS_MAX
    const isBusy = () => this.#pending.size > 0 || Date.now() < this.#activeMs + QUIET_MS
    while (isBusy() && Date.now() < deadlineMs) {
      await sleep(POLL_MS)
      // A page that is busy rendering is not quiet, because it may send further requests afterwards.
      const askedMs = Date.now()
      await this.page.evaluate('new Promise(resolve => setTimeout(resolve))')
      if (Date.now() - askedMs > POLL_MS) this.#activeMs = Date.now()
    }
    if (isBusy()) this.#problems.add('still loading')
    const bytes = sum([...this.#bytesByPath.values()])
    const [largest] = [...this.#bytesByPath].sort((a, b) => b[1] - a[1])
    if (largest && bytes >= bytesMax)
      this.#problems.add(`over the target, with ${kilobytes(largest[1])} from ${largest[0]}`)
    const summary = [kilobytes(bytes), ...this.#problems].join(', ')
    this.#bytesByPath.clear()
    this.#problems.clear()
    return summary
  }

  #count(path: string, bytes: number): void {
    this.#bytesByPath.set(path, (this.#bytesByPath.get(path) ?? 0) + bytes)
  }
}

function kilobytes(bytes: number): string {
  return `${Math.round(bytes / 1000)} kB`
}
