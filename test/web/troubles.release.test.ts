// Tests how the console of a single node shows troubles and backups, in a real browser.
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { Page } from 'playwright-core'
import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

const STATUS = '**/api/v1/cluster/status'
const BACKUP = '**/api/v1/backup'
const NAME = 'Hamburg warehouse'
const WIDTHS = [1280, 800, 390]

const headline = (page: Page) => page.getByRole('heading', { level: 1 })

t.test('troubles of a single node', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  await world.post('api/v1/networks', { cidr: '10.0.0.0/8', description: 'Company' })
  const ids: unknown[] = []
  for (let n = 100; n < 108; n++) {
    const { id } = await world.post('api/v1/networks', {
      cidr: `10.2.${n}.0/24`,
      description: NAME,
    })
    const span = { first: `10.2.${n}.100`, last: `10.2.${n}.199` }
    const range = await world.post('api/v1/ranges', { network_id: id, name: 'Laptops', ...span })
    await world.put(`api/v1/networks/${id}/dhcp`, { ranges: [range.id] })
    ids.push(id)
  }
  const page = await world.open(t)
  await page.clock.install()
  await world.signIn(page.context(), 'admin')
  const visit = (path: string) => page.goto(`${world.daemon.url}/ui/${path}`)

  await t.test('scopes that are unserved for one reason give it once', async t => {
    for (const path of ['overview', 'dhcp']) {
      await visit(path)
      await page.getByText('No node serves DHCP.').first().waitFor()
      t.equal(await page.getByText('No node serves DHCP.').count(), 1, path)
      t.match(await headline(page).textContent(), /^8 DHCP scopes are not served\./)
    }
  })

  await t.test('the mark cuts no name, and follows the scope without an event', async t => {
    await visit('')
    const marks = page.locator('.scope-mark')
    await marks.first().waitFor()
    for (const width of WIDTHS) {
      await page.setViewportSize({ width, height: 800 })
      await page
        .locator('.marked')
        .first()
        .waitFor({ state: width < 720 ? 'visible' : 'detached' })
      const isCut = await page
        .getByText(NAME)
        .first()
        .evaluate(name => name.scrollWidth > name.clientWidth)
      t.equal(isCut, false, `at ${width}`)
    }
    t.equal(await marks.first().textContent(), 'DHCP not served')
    const scopes = (await world.get('api/v1/dhcp/scopes')) as object[]
    const json = scopes.map(scope => ({ ...scope, served: true }))
    await page.route('**/api/v1/dhcp/scopes?*', route => route.fulfill({ json }))
    await page.clock.fastForward(15_000)
    await marks.getByText('not served').first().waitFor({ state: 'detached' })
    t.equal(await marks.first().textContent(), 'DHCP')
    await page.unrouteAll()
  })

  await t.test('the sign of a scan covers no digit in a range', async t => {
    const ip = '10.2.100.188'
    await world.post('api/v1/allocations', { network_id: ids[0], ip, hostname: 'laptop' })
    await world.post('api/v1/sightings', { sightings: [{ ip, source: 'neighbor' }] })
    for (const width of WIDTHS) {
      await page.setViewportSize({ width, height: 800 })
      await visit(`networks/${ids[0]}?view=grid`)
      await page.locator('.cell').first().waitFor()
      await page.locator('.grid-scroll').evaluate(grid => grid.scrollTo(0, grid.scrollHeight * 0.6))
      const gap = await page.locator('.cell.ranged .seen-mark').evaluate(sign => {
        const digits = sign.ownerDocument.createRange()
        digits.selectNode(sign.previousSibling)
        return sign.getBoundingClientRect().left - digits.getBoundingClientRect().right
      })
      t.ok(gap >= 0, `${gap} px at ${width}`)
    }
    await page.setViewportSize({ width: 1280, height: 800 })
  })

  await t.test('what needs attention in the cluster is on Overview', async t => {
    const status = (await world.get('api/v1/cluster/status')) as object
    const attention = [{ code: 'disk', node_id: 1, message: 'The disk of node 1 is 97 % full.' }]
    await page.route(STATUS, route => route.fulfill({ json: { ...status, attention } }))
    await visit('overview')
    await page.locator('#cluster').getByText('The disk of node 1 is 97 % full.').waitFor()
    t.equal(
      (await headline(page).textContent())?.trim(),
      '8 DHCP scopes are not served. One cluster issue needs attention.',
    )
    t.strictSame(await accessibilityViolations(page), [])
    await page.locator('#cluster').getByRole('link', { name: 'Node 1' }).click()
    await page.getByRole('list', { name: 'Needs attention' }).getByText('97 % full').waitFor()
    await page.unrouteAll()
  })

  await t.test('a held upgrade is named, with the way back', async t => {
    const status = (await world.get('api/v1/cluster/status')) as object
    const upgrade = { held_by: [1], held_since: null, back_to: '1.3.0' }
    await page.route(STATUS, route => route.fulfill({ json: { ...status, upgrade } }))
    await visit('cluster')
    const note = await page.getByText('The upgrade hold is set').textContent()
    t.match(note, /upgrade\.hold: 1\. You can still roll back to 1\.3\.0\.$/)
    await page.unrouteAll()
  })

  await t.test('a change of the secret shows its next step', async t => {
    const status = (await world.get('api/v1/cluster/status')) as object
    const section = page.getByRole('region', { name: 'Secret rotation' })
    for (const [next, keptFrom, expected] of [
      ['swap', null, /Step 2: .* on: 2, 3\. .*old secret: 4\.$/],
      [
        'delete',
        new Date().toISOString(),
        /Step 3: .* This step ends older sessions\. .* wait until .*\d/,
      ],
    ] as const) {
      const secret_change = {
        next,
        node_ids: [2, 3],
        sealed_with_old: 4,
        logins_kept_from: keptFrom,
      }
      await page.route(STATUS, route => route.fulfill({ json: { ...status, secret_change } }))
      await visit('cluster')
      t.match(await section.textContent(), expected)
    }
    t.strictSame(await accessibilityViolations(page), [])
    await page.unrouteAll()
  })

  await t.test('Overview does without a status that fails or never comes', async t => {
    for (const fails of [true, false]) {
      await page.route(STATUS, route => fails && route.fulfill({ status: 500, json: {} }))
      await visit('overview')
      t.equal((await headline(page).textContent())?.trim(), '8 DHCP scopes are not served.')
      await page.unrouteAll()
    }
  })

  const backups = page.getByRole('region', { name: 'Backups' })
  const askForBackup = () => page.getByRole('button', { name: 'Download a backup' }).click()

  await t.test('a failed download says why, and saves nothing', async t => {
    const onDownload = () => t.fail('a file was saved')
    page.on('download', onDownload)
    await visit('cluster')
    await backups.getByText('No backup has been recorded.').waitFor()
    await backups.getByText('systemctl enable --now ipam-backup.timer').waitFor()
    for (const [status, reason, expected] of [
      [429, 'backup-under-way', 'This node is already sending a backup.'],
      [507, 'no-room', 'The disk is full.'],
      [200, undefined, 'a response that the console cannot read'],
    ] as const) {
      const json = reason ? { reason, error: 'The disk is full.' } : {}
      await page.route(BACKUP, route => route.fulfill({ status, json }), { times: 1 })
      await askForBackup()
      await backups.getByRole('alert').getByText(expected).waitFor()
    }
    const halfway = createServer((_, response) => {
      response.writeHead(200, { 'Content-Type': 'application/octet-stream', 'Content-Length': 4e6 })
      response.write(Buffer.alloc(2e6))
    }).listen(0, '127.0.0.1')
    t.teardown(() => halfway.close())
    await once(halfway, 'listening')
    const url = `http://127.0.0.1:${(halfway.address() as AddressInfo).port}/`
    await page.route(BACKUP, route => route.continue({ url }), { times: 1 })
    await askForBackup()
    await backups.getByText('2 MB received.').waitFor()
    halfway.closeAllConnections()
    await backups.getByText('No backup was saved. The connection to the node was lost.').waitFor()
    page.off('download', onDownload)
  })

  await t.test('a download is the last backup, and a checked one is named', async t => {
    const [file] = await Promise.all([page.waitForEvent('download'), askForBackup()])
    t.match(file.suggestedFilename(), /^ipam-[\d-]{10}\.backup$/)
    t.ok(readFileSync(await file.path()).includes('SQLite format 3'))
    await backups
      .getByText(/^Last backup: .*, from node 1\. It was not verified\. Backups/)
      .waitFor()
    t.strictSame(await accessibilityViolations(page), [])
    const status = (await world.get('api/v1/cluster/status')) as object
    const hoursAgo = (hours: number) => new Date(Date.now() - hours * 3_600_000).toISOString()
    const madeAt = hoursAgo(5)
    for (const [checkedAt, expected] of [
      [madeAt, /^Last backup: 5 hrs?\.? ago, from node 1\. It passed a trial restore\.$/],
      [
        hoursAgo(72),
        /It was not verified\. Last backup that passed a trial restore: 3 days ago\.$/,
      ],
    ] as const) {
      const json = {
        ...status,
        last_backup: { made_at: madeAt, node_id: 1, checked_at: checkedAt },
      }
      await page.route(STATUS, route => route.fulfill({ json }))
      await visit('cluster')
      await backups.getByText(expected).waitFor()
      t.equal(await backups.getByText('systemctl').count(), 0)
    }
    await page.unrouteAll()
  })

  await t.test('Why? shows a packet that has neither a MAC nor a type', async t => {
    const decision = {
      ...{ time: new Date().toISOString(), node_id: 1, node_ids: [1], mac: '00:00:00:00:00:00' },
      ...{ message: 'unknown', answer: null, reason: 'new-code', sentence: 'It is too short.' },
      ...{ rules: [], rule: null },
    }
    const json = { decisions: [decision], unreachable_nodes: [] }
    await page.route('**/dhcp/decisions?*', route => route.fulfill({ json }))
    await visit('dhcp/why')
    await page.getByText('It is too short.').waitFor()
    t.match(await page.locator('tbody tr').textContent(), '–Unreadable → no answer')
    await page.unrouteAll()
  })

  await t.test('a member learns nothing of the cluster, and is told what Why? hides', async t => {
    const anna = { username: 'anna', email: 'anna@example.com', role: 'member' }
    await world.post('api/users', { ...anna, password: PASSWORD })
    const scope = { vrf: 'default', cidr: '10.2.100.0/24' }
    await world.post('api/v1/grants', { user: 'anna', level: 'view', scope })
    const member = await world.open(t)
    member.on('request', request => request.url().includes('/cluster/') && t.fail(request.url()))
    await world.signIn(member.context(), 'anna')
    await member.goto(`${world.daemon.url}/ui/overview`)
    t.equal((await headline(member).textContent())?.trim(), 'One DHCP scope is not served.')
    await member.goto(`${world.daemon.url}/ui/dhcp/why?mac=02:00:00:00:00:0b`)
    await member.getByText('You see only the decisions in your networks.').waitFor()
    t.notMatch(await member.locator('main').textContent(), 'cable')
  })
})
