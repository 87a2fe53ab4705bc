// npm run bench -- table [DIRECTORY]: the console's table of a million addresses beside its tree of networks, in a
// browser. The data is made on the first run and kept; by default it is that of `npm run pictures`.
import { mkdirSync } from 'node:fs'
import { loadavg } from 'node:os'
import { join } from 'node:path'
import { type Browser, chromium, type Page } from 'playwright-core'
import { Harness } from '../http/harness.js'
import { freePorts, projectRoot } from '../support/processes.js'
import { chromiumOptions, noBrowser } from '../web/browser.js'
import { openLargeSampleStore } from '../web/pictures/large-sample-store.js'
import { waitForIndex } from './search-index.js'
import { median, print } from './statistics.js'

const ROUNDS = Number(process.env.TABLE_ROUNDS ?? 5)
const RATIO_MAX = 3
const TIMEOUT_MS = 120_000
const PORTS = { first: 22_000, last: 22_999 }
const NOW_MS = Date.UTC(2026, 11, 23, 10)
const TREE = '.tree-row.network a'
const ROWS = 'table[aria-busy=false] tbody tr'

/** Runs in the page. `shown` gets the time from the navigation, or the last click or input, until rows are there. */
const INSTRUMENT_PAGE = `
  let [begun, urlBefore] = [0, null]
  window.shown = null
  for (const name of ['pointerdown', 'input'])
    addEventListener(name, () => { [begun, urlBefore, shown] = [performance.now(), location.href, null] }, true)
  new MutationObserver(() => {
    if (shown === null && location.href !== urlBefore && document.querySelector('${TREE}, ${ROWS}'))
      shown = performance.now() - begun
  }).observe(document, { childList: true, subtree: true, attributes: true })`

const sortBy = (name: string) => (page: Page) =>
  page.getByRole('columnheader').getByRole('button', { name }).click()
const type = (label: string, text: string) => (page: Page) =>
  page.getByLabel(label, { exact: true }).fill(text)
/** Each starts from the view that the one before left. */
const steps: Readonly<Record<string, (page: Page) => Promise<void>>> = {
  'sort by owner': sortBy('Owner'),
  'sort by host name': sortBy('Host name'),
  'the same reversed': sortBy('Host name'),
  'filter: a common word': type('Filter', 'pod'),
  'filter: one host': type('Filter', 'pod-7-33333'),
  'filter: an address': type('Filter', '10.4.0.251'),
}

if (noBrowser) throw new Error(noBrowser)
const directory = process.argv[2] ?? join(projectRoot(), 'dist', 'pictures', 'company')
mkdirSync(directory, { recursive: true })
const gateway = await openLargeSampleStore(directory, NOW_MS, new AbortController().signal)
const harness = new Harness(gateway)
harness.mode = 'standalone'
const [port = 0] = await freePorts(1, PORTS)
await harness.start({ listen: [{ host: '127.0.0.1', port }] })
try {
  await waitForIndex(harness.url)
  const { json } = await harness.call('GET', '/api/v1/addresses?limit=1')
  print(`\n${json.total} addresses at ${harness.url}`)
  const browser = await chromium.launch(chromiumOptions())
  await measure(browser).finally(() => browser.close())
} finally {
  await harness.server.close()
  await gateway.store.close()
}

async function measure(browser: Browser): Promise<void> {
  const times = new Map<string, number[]>()
  // waitForFunction evaluates scripts, which the page's Content Security Policy forbids.
  const viewport = { width: 1440, height: 900 }
  const context = await browser.newContext({ viewport, bypassCSP: true, locale: 'en-GB' })
  context.setDefaultTimeout(TIMEOUT_MS)
  await context.addInitScript(INSTRUMENT_PAGE)
  const page = await context.newPage()
  const time = async (name: string, action: Promise<unknown>): Promise<void> => {
    await action
    await page.waitForFunction('shown !== null')
    times.set(name, [...(times.get(name) ?? []), Number(await page.evaluate('shown'))])
  }
  for (let round = 0; round < ROUNDS; round++) {
    await time('tree', page.goto(`${harness.url}/ui/`))
    await time('first rows', page.goto(`${harness.url}/ui/addresses`))
    for (const [name, step] of Object.entries(steps)) await time(name, step(page))
  }
  print(`medians of ${ROUNDS}; load of the machine ${loadavg()[0]?.toFixed(1)}`)
  const treeMs = median(times.get('tree') ?? [])
  for (const [name, values] of times) {
    const ratio = median(values) / treeMs
    print(`${name.padEnd(24)} ${median(values).toFixed(0).padStart(6)} ms  ${ratio.toFixed(2)}`)
    if (ratio > RATIO_MAX) process.exitCode = 1
  }
}
