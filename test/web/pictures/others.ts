// `node dist/test/web/pictures/others.js` starts three nodes and takes screenshots of all but the network pages, into
// dist/pictures. --only=pools,phone-dark takes only the screenshots with one of these in their name.
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import type { Test } from 'tap'
import { freePorts, makeCluster, projectRoot } from '../../support/processes.js'
import { BrowserFixture, noBrowser, PASSWORD } from '../world.js'
import { createSampleData, type SampleDataIds } from './sample-data.js'

const directory = join(projectRoot(), 'dist', 'pictures')
const only =
  process.argv.find(argument => argument.startsWith('--only='))?.slice('--only='.length) ?? ''
const nameFilters = only.split(',')

const PORTS = { first: 22_000, last: 22_999 }

const wide = { width: 1440, height: 900 }
const phone = { width: 390, height: 844 }
const variants = [
  { name: 'wide-light-en', viewport: wide, colorScheme: 'light', locale: 'en-GB' },
  { name: 'wide-dark-en', viewport: wide, colorScheme: 'dark', locale: 'en-GB' },
  { name: 'phone-light-en', viewport: phone, colorScheme: 'light', locale: 'en-GB' },
  { name: 'phone-dark-en', viewport: phone, colorScheme: 'dark', locale: 'en-GB' },
  { name: 'wide-light-de', viewport: wide, colorScheme: 'light', locale: 'de-DE' },
  { name: 'phone-light-de', viewport: phone, colorScheme: 'light', locale: 'de-DE' },
  { name: 'wide-light-zh', viewport: wide, colorScheme: 'light', locale: 'zh-CN' },
  { name: 'wide-dark-zh', viewport: wide, colorScheme: 'dark', locale: 'zh-CN' },
  { name: 'phone-light-zh', viewport: phone, colorScheme: 'light', locale: 'zh-CN' },
  { name: 'phone-dark-zh', viewport: phone, colorScheme: 'dark', locale: 'zh-CN' },
]

type Screenshot = {
  readonly name: string
  /** Relative to /ui/. */
  readonly path: string
  /** Steps to perform before the screenshot. They must work in any language. */
  readonly prepare?: (page: Page) => Promise<void>
}

/** Has new rows, an invalid address, an existing address and one outside all networks. */
const importCsv = [
  'ip_addr,hostname,mac,description,owner,switch',
  '10.64.1.11,ceph-osd-11.fra,a4:bb:6d:11:02:9e,Rack A4,Storage,sw-a4-1',
  '10.64.1.12,存储网关-1.fra,a4:bb:6d:11:02:a1,Rack A4,Storage,sw-a4-1',
  '10.64.1.256,ceph-osd-14.fra,a4:bb:6d:11:02:c0,Rack A5,Storage,sw-a5-1',
  '10.64.0.1,varnish-01.fra,a4:bb:6d:11:02:c4,Rack A5,Web,sw-a5-1',
  '10.99.0.7,old-nas.fra,00:50:56:aa:19:20,Cellar,Office IT,',
  ...Array.from(
    { length: 12 },
    (_, n) => `10.64.1.${40 + n},nas-${n}.fra,,Rack A6,Storage,sw-a6-1`,
  ),
].join('\n')

/** `Office` identifies the sample company's data, which `createSampleData` creates. `link` is a public link's token. */
const screenshotsFor = ({
  network,
  region,
  link,
  webhook,
}: SampleDataIds): readonly Screenshot[] => [
  { name: 'overview', path: 'overview' },
  { name: 'import', path: 'import' },
  {
    name: 'import-plan',
    path: 'import',
    prepare: async page => {
      await page.locator('input[type=file]').setInputFiles({
        ...{ name: 'storage-frankfurt.csv', mimeType: 'text/csv', buffer: Buffer.from(importCsv) },
      })
      await page.locator('.import-rows tbody tr').first().waitFor()
      const columns = page.locator('.meanings summary')
      if (await columns.isVisible()) await columns.click()
    },
  },
  { name: 'pools', path: 'pools' },
  { name: 'pool-new', path: 'pools/new' },
  { name: 'pool-ip', path: 'pools/ip/links' },
  {
    name: 'pool-edit',
    path: 'pools/ip/kubernetes-v6',
    prepare: page => page.locator('.way .word-button').click(),
  },
  { name: 'pool-number', path: 'pools/number/vlan-frankfurt' },
  { name: 'history', path: 'history' },
  {
    name: 'history-entry',
    path: 'history?kind=ip',
    prepare: page => page.locator('.row-link').first().click(),
  },
  { name: 'history-network', path: 'history?network=10.64.0.0/24' },
  { name: 'cluster', path: 'cluster' },
  { name: 'cluster-node', path: 'cluster/2' },
  { name: 'cluster-add', path: 'cluster/add' },
  { name: 'users', path: 'settings/users' },
  { name: 'user', path: 'settings/users/3' },
  { name: 'grant-new', path: 'settings/grants/new' },
  { name: 'dhcp', path: 'dhcp' },
  { name: 'tokens', path: 'settings/tokens' },
  {
    name: 'token-new',
    path: 'settings/tokens/new',
    prepare: async page => {
      await page.locator('.panel input').first().fill('Ansible')
      await page.keyboard.press('Enter')
      await page.locator('.snippet').first().waitFor()
    },
  },
  { name: 'tag', path: 'settings/tags/1' },
  { name: 'field', path: 'settings/fields/2' },
  { name: 'vrfs', path: 'vrfs' },
  { name: 'webhook', path: `settings/webhooks/${webhook}` },
  { name: 'webhook-new', path: 'settings/webhooks/new' },
  { name: 'links', path: 'settings/links' },
  { name: 'mail', path: 'settings/mail' },
  { name: 'you', path: 'settings/you' },
  { name: 'places', path: 'places' },
  { name: 'country', path: 'places/DE' },
  { name: 'region', path: `places/DE/${region}` },
  { name: 'shared', path: `shared/${link}` },
  {
    name: 'many',
    path: `networks/${network}?view=list`,
    prepare: async page => {
      const selectAll = page.locator('.list-head .select-box input')
      // The checkbox may be hidden on a phone, which cannot hover.
      if (!(await selectAll.isVisible())) return
      await selectAll.check()
      await page.locator('.many-bar button').first().click()
    },
  },
]

if (noBrowser) throw new Error(noBrowser)
const cleanups: (() => unknown)[] = []
/** A stand-in for tap's Test, with only the methods that BrowserFixture calls. */
const test = {
  teardown: (cleanup: () => unknown) => void cleanups.push(cleanup),
  fail: (text: string) => process.stderr.write(`${text}\n`),
} as unknown as Test
try {
  mkdirSync(directory, { recursive: true })
  const environment = { IPAM_ADMIN_PASSWORD: PASSWORD, IPAM_AUTH_CORE: 'required' }
  const clusterDirectory = join(directory, `office-${process.pid}`)
  const daemons = await makeCluster({
    directory: clusterDirectory,
    nodes: 3,
    environment,
    ports: PORTS,
  })
  for (const daemon of daemons) {
    cleanups.push(() => daemon.end('SIGKILL'))
    daemon.start()
  }
  await Promise.all(daemons.map(daemon => daemon.ready()))
  const [first] = daemons
  if (!first) throw new Error('there is no node')
  const world = await BrowserFixture.attachTo(test, first)
  const office = await createSampleData(first.url, PASSWORD, await freePorts(2, PORTS))
  for (const { name: variant, ...options } of variants) {
    const wanted = screenshotsFor(office).filter(({ name }) =>
      nameFilters.some(part => `${name}-${variant}`.includes(part)),
    )
    if (wanted.length === 0) continue
    const page = await world.openAs(test, 'admin', '', options)
    for (const { name, path, prepare } of wanted) {
      await page.goto(`${first.url}/ui/${path}`)
      await page.getByRole('heading').first().waitFor({ state: 'attached' })
      await page.waitForLoadState('networkidle')
      await page.locator('.loading').first().waitFor({ state: 'detached' })
      await prepare?.(page)
      await page.screenshot({ path: join(directory, `${name}-${variant}.png`) })
      process.stdout.write(`${name}-${variant}.png\n`)
    }
    await page.context().close()
  }
} finally {
  for (const cleanup of cleanups.reverse()) await cleanup()
}
