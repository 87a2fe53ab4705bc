// `npm run pictures` renews the manual's pictures in docs/use/pictures. It then saves console screenshots to
// dist/pictures, with 5,000 networks and 1,000,000 allocations. --manual takes only the manual's pictures.
// --measure reports load and search times instead. --only=phone-dark selects pictures by a part of their name.
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { type Browser, chromium } from 'playwright-core'
import { waitForIndex } from '../../bench/search-index.js'
import { Harness } from '../../http/harness.js'
import { freePorts, projectRoot } from '../../support/processes.js'
import { chromiumOptions, noBrowser } from '../browser.js'
import { openLargeSampleStore } from './large-sample-store.js'
import { noManualPictures, takeManualPictures } from './manual.js'
import { measure } from './measure.js'
import { takePictures } from './pages.js'

const directory = join(projectRoot(), 'dist', 'pictures')
const PORTS = { first: 22_000, last: 22_999 }
/** A fixed time, so that screenshots change only when the pages do. */
const NOW_MS = Date.UTC(2026, 11, 23, 10)

const only =
  process.argv.find(argument => argument.startsWith('--only='))?.slice('--only='.length) ?? ''
const isManualOnly = process.argv.includes('--manual')
const isMeasuring = process.argv.includes('--measure')

const interruption = new AbortController()
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => interruption.abort())

if (noBrowser) throw new Error(noBrowser)
const cleanups: (() => unknown)[] = []
try {
  const browser = await chromium.launch(chromiumOptions())
  cleanups.push(() => browser.close())
  if (!isMeasuring) await renewManual(browser)
  if (!isManualOnly) await visitLargeCompany(browser)
} finally {
  for (const cleanup of cleanups.reverse()) await cleanup()
}

async function renewManual(browser: Browser): Promise<void> {
  if (!noManualPictures) return takeManualPictures(browser, only)
  const message = `The manual's pictures cannot be taken here: ${noManualPictures}`
  if (isManualOnly) throw new Error(message)
  process.stderr.write(`${message}\n`)
}

async function visitLargeCompany(browser: Browser): Promise<void> {
  mkdirSync(directory, { recursive: true })
  // The sample data is that of a fictional company.
  const gateway = await openLargeSampleStore(
    join(directory, 'company'),
    NOW_MS,
    interruption.signal,
  )
  cleanups.push(() => gateway.store.close())
  const harness = new Harness(gateway)
  harness.mode = 'standalone'
  const [port = 0] = await freePorts(1, PORTS)
  await harness.start({ listen: [{ host: '127.0.0.1', port }] })
  cleanups.push(() => harness.server.close())
  await waitForIndex(harness.url)
  const site = { browser, url: harness.url, nowMs: NOW_MS }
  if (isMeasuring) await measure(site)
  else await takePictures(site, directory, only)
}
