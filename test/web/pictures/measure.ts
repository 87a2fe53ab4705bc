// Measures the console's load and search times in the browser, with 5,000 networks and 1,000,000 allocations.
import { loadavg } from 'node:os'
import type { BrowserContext, Page } from 'playwright-core'
import { open, type Site } from './pages.js'

const TIMEOUT_MS = 120_000
const VISITS = 5
const SEARCHES = 100

/** Runs before the page's own scripts. Records when the tree and grid first appear, and counts clicks and keys. */
const INSTRUMENT_PAGE = `
  const wanted = { tree: '.tree-row.network a', grid: '.grid-row .cell.used' }
  window.seen = {}
  window.pressed = { pointerdown: 0, keydown: 0 }
  new MutationObserver(() => {
    for (const name of Object.keys(wanted))
      if (!(name in seen) && document.querySelector(wanted[name])) seen[name] = performance.now()
  }).observe(document, { childList: true, subtree: true })
  for (const name of Object.keys(pressed))
    addEventListener(name, event => { if (event.isTrusted) pressed[name]++ }, true)`

/** Runs in the browser: enters a search text, and returns the time in ms until the first result contains it. */
const TIME_SEARCH = `text => new Promise(done => {
  const field = document.querySelector('dialog.search input')
  const begun = performance.now()
  Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value').set.call(field, text)
  field.dispatchEvent(new Event('input', { bubbles: true }))
  const look = () =>
    document.querySelector('#found [role=option]')?.textContent.includes(text)
      ? done(performance.now() - begun)
      : requestAnimationFrame(look)
  look()
})`

export async function measure(site: Site): Promise<void> {
  report('load of the machine, last minute', (loadavg()[0] ?? 0).toFixed(1))
  const [cold, warm, grid]: [Timing[], Timing[], Timing[]] = [[], [], []]
  for (let visit = 0; visit < VISITS; visit++) {
    const { context, page } = await freshBrowser(site)
    const bytes = await countBytes(page)
    cold.push(await timeUntilVisible(page, 'tree', () => page.goto(`${site.url}/ui/`)))
    if (visit === 0) {
      report('first page over the wire', `${kilobytes(bytes.files)} of files`)
      report('its 5,000 networks', kilobytes(bytes.data))
    }
    warm.push(await timeUntilVisible(page, 'tree', () => page.reload()))
    grid.push(await timeUntilVisible(page, 'grid', () => open(page, site, '172.16.0.0/16')))
    await context.close()
  }
  reportTimings('the tree can be used, cold', cold)
  reportTimings('the tree can be used, again', warm)
  reportTimings('the grid of a /16', grid)
  await measureSearches(site)
  await measureAllocation(site, 'by keyboard', async page => {
    await page.keyboard.press('/')
    await page.keyboard.type('application rtm')
    await page.getByRole('option', { name: 'Application' }).first().waitFor()
    await page.keyboard.press('Enter')
    await page.getByRole('button', { name: /Next free/ }).waitFor()
    await page.keyboard.press('n')
  })
  await measureAllocation(site, 'by mouse', async page => {
    const links = page.getByRole('region', { name: 'Map' }).getByRole('link')
    await page.getByRole('link', { name: '10.1.0.0/16' }).click()
    await links.filter({ hasText: '10.1.0.0/20' }).click()
    await links.filter({ hasText: '10.1.1.0/24' }).click()
    await page.getByRole('button', { name: /Next free/ }).click()
  })
}

const report = (label: string, value: string): void => console.log(`${label}: ${value}`)
const reportTimings = (what: string, visits: readonly Timing[]): void =>
  report(
    what,
    `${percentiles(visits.map(({ ms }) => ms))}; work ${percentiles(visits.map(timing => timing.workMs))}`,
  )
const kilobytes = (bytes: number): string => `${Math.round(bytes / 1000)} kB`

function percentiles(times: readonly number[]): string {
  const sorted = times.toSorted((a, b) => a - b)
  const percentile = (fraction: number): number =>
    Math.round(sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * fraction))] ?? 0)
  return `p50 ${percentile(0.5)} ms, p95 ${percentile(0.95)} ms, of ${times.length}`
}

/** A new browser context with an empty cache. */
async function freshBrowser({ browser }: Site): Promise<{ context: BrowserContext; page: Page }> {
  const context = await browser.newContext({
    viewport: { width: 1440, height: 900 },
    // waitForFunction evaluates scripts, which the page's Content Security Policy forbids.
    bypassCSP: true,
    locale: 'en-GB',
    permissions: ['clipboard-read', 'clipboard-write'],
  })
  context.setDefaultTimeout(TIMEOUT_MS)
  await context.addInitScript(INSTRUMENT_PAGE)
  return { context, page: await context.newPage() }
}

/** `ms` is wall-clock time. `workMs` is the CPU time of the page's thread, which other load does not affect. */
type Timing = { readonly ms: number; readonly workMs: number }

/** Measures the time from the start of navigation until the tree or grid appears. */
async function timeUntilVisible(
  page: Page,
  what: 'tree' | 'grid',
  visit: () => Promise<unknown>,
): Promise<Timing> {
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable', { timeDomain: 'threadTicks' })
  const cpuTimeMs = async (): Promise<number> => {
    const { metrics } = await session.send('Performance.getMetrics')
    return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0)
  }
  const before = await cpuTimeMs()
  await visit()
  await page.waitForFunction(`seen.${what} !== undefined`)
  const workMs = (await cpuTimeMs()) - before
  return { ms: Number(await page.evaluate(`seen.${what}`)), workMs }
}

/** Returns live counters of the compressed bytes received, for static files and API data. */
async function countBytes(page: Page): Promise<{ files: number; data: number }> {
  const sums = { files: 0, data: 0 }
  const urls = new Map<string, string>()
  const session = await page.context().newCDPSession(page)
  await session.send('Network.enable')
  session.on('Network.requestWillBeSent', ({ requestId, request }) =>
    urls.set(requestId, request.url),
  )
  session.on('Network.loadingFinished', ({ requestId, encodedDataLength }) => {
    sums[urls.get(requestId)?.includes('/api/') ? 'data' : 'files'] += encodedDataLength
  })
  return sums
}

/** Measures the clicks, keys and time from opening the console to allocating an address, then undoes the allocation. */
async function measureAllocation(
  site: Site,
  how: string,
  openAllocationForm: (page: Page) => Promise<void>,
): Promise<void> {
  const { context, page } = await freshBrowser(site)
  await page.goto(`${site.url}/ui/`)
  await page.waitForFunction('seen.tree !== undefined')
  await openAllocationForm(page)
  await page.getByLabel('Host name').waitFor()
  await page.keyboard.type('mine')
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: /used, mine/ }).waitFor()
  const { ms, pointerdown, keydown } = (await page.evaluate(
    '({ ms: performance.now(), ...pressed })',
  )) as { ms: number; pointerdown: number; keydown: number }
  const effort = `${pointerdown} clicks and ${keydown} keys, 4 of them the name`
  report(`from opening to a named address, ${how}`, `${effort}; ${(ms / 1000).toFixed(1)} s`)
  await page.locator('.notice').getByRole('button', { name: 'Undo' }).click()
  await page.getByRole('button', { name: /used, mine/ }).waitFor({ state: 'detached' })
  await context.close()
}

/** Searches for a different text each time, so no result is cached. */
async function measureSearches(site: Site): Promise<void> {
  const { context, page } = await freshBrowser(site)
  await page.goto(`${site.url}/ui/`)
  await page.waitForFunction('seen.tree !== undefined')
  await page.keyboard.press('Control+k')
  const kinds = {
    'an address': (n: number) => `10.${n}.1.${12 + n}`,
    'a name': (n: number) => `bak-${12 + n}.`,
    'a name in another VRF': (n: number) => `pod-${n % 16}-${1000 + n}`,
  }
  for (const [kind, textOf] of Object.entries(kinds)) {
    const times: number[] = []
    for (let n = 0; n < SEARCHES; n++)
      times.push(Number(await page.evaluate(`(${TIME_SEARCH})(${JSON.stringify(textOf(n))})`)))
    report(`search over a million for ${kind}`, percentiles(times))
  }
  await context.close()
}
