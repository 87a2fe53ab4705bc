// Tests the page of DNS zones, in a real browser against a real node.
import type { Page } from 'playwright-core'
import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { CalledEndpoints } from './endpoints.js'
import { keyboardAccessProblems } from './keyboard-access.js'
import { undoResponse } from './undo-response.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

const ZONE = 'api/v1/zones/lab.example'
const SECRET = Buffer.alloc(32, 7).toString('base64')
const MARKUP = '<b>bold</b>'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const field = (page: Page, name: string) => page.locator(`.panel [name="${name}"]`)
const row = (page: Page, text: string) => page.getByRole('row').filter({ hasText: text })
const wrongField = (page: Page) => page.locator('[aria-invalid="true"]')

async function addRecord(page: Page, name: string, type: string, data: string): Promise<void> {
  await button(page, 'New record').click()
  await field(page, 'name').fill(name)
  await page.getByLabel('Type', { exact: true }).selectOption(type)
  await field(page, 'data').fill(data)
  await page.keyboard.press('Enter')
}

/** @returns a list that grows by each request that fails */
function failuresOf(page: Page): string[] {
  const failures: string[] = []
  page.on('response', response => {
    if (response.status() >= 400) failures.push(`${response.status()} ${response.url()}`)
  })
  return failures
}

t.test('DNS in the console', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const lan = await world.post('api/v1/networks', { cidr: '10.0.0.0/24' })
  await world.post('api/v1/allocations', { network_id: lan.id, ip: '10.0.0.5', hostname: 'web-1' })
  for (const username of ['anna', 'ben']) {
    const email = `${username}@example.com`
    await world.post('api/users', { username, role: 'member', email, password: PASSWORD })
  }
  const page = await world.openAs(t, 'admin', 'dns')
  const endpoints = new CalledEndpoints()
  endpoints.recordRequests(page.context())
  const visit = (path: string) => page.goto(`${world.daemon.url}/ui/${path}`)
  const zoneNames = async () => {
    const { zones } = (await world.get('api/v1/zones')) as { zones: { name: string }[] }
    return zones.map(({ name }) => name).sort()
  }

  await t.test('the first zone is added with its reverse zone, after a wrong value', async t => {
    await page.getByText('A zone turns host names into DNS names').waitFor()
    await page.getByText('This node does not answer DNS').waitFor()
    await button(page, 'New zone').click()
    await field(page, 'name').fill('Lab.Example')
    await page.getByLabel('Add their reverse zones too').check()
    await field(page, 'networks').fill('10.0.0.0/33')
    await button(page, 'Create').click()
    t.equal(await wrongField(page).getAttribute('name'), 'networks')
    t.strictSame(await accessibilityViolations(page), [])
    await field(page, 'networks').fill('10.0.0.0/24\n10.0.0.0/25')
    await button(page, 'Create').click()
    await row(page, 'web-1.lab.example').waitFor()
    t.strictSame(await zoneNames(), ['0.0.10.in-addr.arpa', 'lab.example'])
  })

  await t.test('a name appears by itself, and leads to its address', async t => {
    await world.post('api/v1/allocations', { network_id: lan.id, ip: '10.0.0.6', hostname: 'db' })
    await page.getByRole('link', { name: 'db.lab.example' }).click()
    const panel = page.getByRole('complementary', { name: '10.0.0.6' })
    t.equal(await panel.getByText('.lab.example').textContent(), 'db.lab.example')
    await page.goBack()
  })

  await t.test('a record is added, stays text, and comes back with Undo', async t => {
    await addRecord(page, 'vpn', 'A', 'nonsense')
    t.equal(await wrongField(page).getAttribute('name'), 'data')
    await button(page, 'Cancel').click()
    await addRecord(page, '@', 'TXT', MARKUP)
    await row(page, MARKUP).waitFor()
    t.strictSame(await accessibilityViolations(page), [])
    t.strictSame(await keyboardAccessProblems(page), [])
    await row(page, MARKUP).getByRole('button', { name: 'Delete' }).click()
    await row(page, MARKUP).waitFor({ state: 'detached' })
    await button(page, 'Undo').click()
    await row(page, MARKUP).waitFor()
    t.match(await world.get(`${ZONE}/records`), [{ name: 'lab.example', data: MARKUP }])
  })

  await t.test('an edit keeps the key and what others changed', async t => {
    const edit = async (values: Record<string, string>): Promise<void> => {
      await button(page, 'Edit').click()
      await page.locator('summary').click()
      for (const [name, value] of Object.entries(values)) await field(page, name).fill(value)
    }
    const save = async (): Promise<void> => {
      await button(page, 'Save').click()
      await page.locator('.panel').waitFor({ state: 'detached' })
    }
    await edit({ secondaries: 'nowhere', tsig: 'transfer', 'tsig.secret': 'short' })
    await page.locator('summary').click()
    await button(page, 'Save').click()
    await wrongField(page).waitFor({ state: 'visible' })
    t.equal(await wrongField(page).getAttribute('name'), 'tsig.secret')
    await field(page, 'tsig.secret').fill(SECRET)
    await button(page, 'Save').click()
    await field(page, 'secondaries').and(wrongField(page)).waitFor()
    await field(page, 'secondaries').fill('127.0.0.1:26999')
    await save()
    await edit({ ttl: '2592000', ns_ttl: '86400' })
    await world.patch(ZONE, { contact: 'noc.lab.example' })
    await button(page, 'Save').click()
    await page.getByText('Someone changed this item after you opened').waitFor()
    await save()
    const kept = { tsig_key: 'transfer', contact: 'noc.lab.example' }
    t.match(await world.get(ZONE), {
      ...kept,
      ttl: 2592000,
      ns_ttl: 86400,
      secondaries: ['127.0.0.1:26999'],
    })
    const undone = undoResponse(page)
    await button(page, 'Undo').click()
    await undone
    t.match(await world.get(ZONE), { ...kept, ttl: 60, ns_ttl: null })
  })

  await t.test('a zone is deleted, and History words it all', async t => {
    await visit('dns/zones/0.0.10.in-addr.arpa')
    await row(page, '5.0.0.10.in-addr.arpa').waitFor()
    await button(page, 'Edit').click()
    await button(page, 'Delete zone').click()
    await button(page, 'Delete zone').click()
    await page.getByRole('heading', { name: 'One DNS zone.' }).waitFor()
    await visit('history')
    await row(page, 'deleted DNS zone 0.0.10.in-addr.arpa').waitFor()
    await page
      .getByRole('link', { name: 'deleted DNS record lab.example TXT', exact: true })
      .click()
    await page.locator('.panel').getByText(MARKUP).waitFor()
    t.notMatch(await page.content(), SECRET)
  })

  await t.test('a member gets the page with a grant, and only what it allows', async t => {
    await world.post('api/v1/zones', { name: 'other.example' })
    await world.post('api/v1/grants', { user: 'ben', level: 'manage', scope: { vrf: 'default' } })
    await visit('settings/grants/new?user=anna')
    await page.getByLabel('Part of the plan').selectOption({ label: 'Zone lab.example' })
    await button(page, 'Grant').click()
    await page.getByText('anna has access to Zone lab.example.').waitFor()

    const ben = await world.openAs(t, 'ben', 'dns')
    await ben.getByText('You have no access to this page.').waitFor()
    t.equal(await ben.getByRole('link', { name: 'DNS' }).count(), 0)

    const anna = await world.open(t)
    const failures = failuresOf(anna)
    await world.signIn(anna.context(), 'anna')
    await anna.goto(`${world.daemon.url}/ui/`)
    await anna.getByRole('link', { name: 'DNS' }).click()
    await anna.getByRole('heading', { name: 'One DNS zone.' }).waitFor()
    t.equal(await button(anna, 'New zone').count(), 0)
    t.equal(await anna.getByRole('link', { name: 'Import, export' }).count(), 0)
    await anna.getByRole('link', { name: 'lab.example' }).click()
    await addRecord(anna, 'www', 'CNAME', 'localhost.')
    await row(anna, 'www.lab.example').getByRole('button', { name: 'Delete' }).click()
    await row(anna, 'www.lab.example').waitFor({ state: 'detached' })
    await button(anna, 'Undo').click()
    await anna.getByRole('cell', { name: 'localhost', exact: true }).waitFor()
    t.equal(await button(anna, 'Edit').count(), 0)
    await world.post('api/v1/grants', { user: 'anna', level: 'manage', scope: { vrf: 'default' } })
    await anna.goto(`${world.daemon.url}/ui/history`)
    const asked = anna.waitForResponse(/changeable/)
    await row(anna, 'created DNS record www.lab.example').getByRole('link').first().click()
    await asked
    t.strictSame(failures, [])
  })

  await t.test('the preview of an import names zones and records', async t => {
    const csv =
      'entry,zone,name,type,data,vrf\nzone,new.example,,,,\nrecord,new.example,a.new.example,TXT,hi,\n'
    await visit('import')
    const file = { name: 'plan.csv', mimeType: 'text/csv', buffer: Buffer.from(csv) }
    await page.locator('input[type=file]').setInputFiles(file)
    await row(page, 'DNS record a.new.example TXT hi').waitFor()
    t.equal(await row(page, 'DNS zone new.example').count(), 1)
    await visit('import')
    const buffer = Buffer.from('$TTL 60\n@ IN SOA ns1 noc 1 2 3 4 5\nftp IN CNAME files\n')
    await page.locator('input[type=file]').setInputFiles({ ...file, name: 'db', buffer })
    await page.getByLabel('Name of the zone').fill('lab.example')
    await page.keyboard.press('Enter')
    await row(page, 'ftp.lab.example CNAME files.lab.example').waitFor()
    await page.getByLabel('Name of the zone').fill('other.example')
    await page.keyboard.press('Enter')
    await row(page, 'ftp.other.example CNAME files.other.example').waitFor()
  })

  await t.test('search finds names, records and former addresses; a zone is filtered', async t => {
    const find = async (text: string, option: RegExp): Promise<void> => {
      await page.locator('.search-button').click()
      await page.locator('dialog.search input').fill(text)
      await page.getByRole('option', { name: option }).click()
    }
    const firstCells = () => page.locator('.dns-list td:first-child').allTextContents()
    await world.post(`${ZONE}/records`, { name: 'intranet', type: 'CNAME', data: 'web-1' })
    const old = await world.post('api/v1/allocations', {
      network_id: lan.id,
      ip: '10.0.0.7',
      hostname: 'web-1',
    })
    await world.patch(`api/v1/allocations/${old.id}`, { hostname: 'mail' })
    await find('WEB-1.lab.example.', /10.0.0.7/)
    await page.waitForURL(/history\?network=10\.0\.0\.7/)
    await find('lab.example', /^intranet/)
    await page.getByText('Nothing matches “intranet.lab.example”.').waitFor()
    await row(page, 'intranet').waitFor()
    t.strictSame(await firstCells(), ['intranet.lab.example'])
    await page.getByLabel('Filter').press('Escape')
    await row(page, 'mail.lab.example').waitFor()
    const labels = (await firstCells()).map(name => name.split('.')[0])
    t.strictSame(labels, ['lab', 'intranet', 'www', 'db', 'mail', 'web-1'])
  })

  const stored = async (label: string) => {
    const records = (await world.get(`${ZONE}/records`)) as { id: string; name: string }[]
    return records.filter(({ name }) => name === `${label}.lab.example`)
  }
  const editRecord = async (label: string, values: Record<string, string>): Promise<void> => {
    await button(page, `${label}.lab.example`).first().click()
    for (const [name, value] of Object.entries(values)) await field(page, name).fill(value)
    await button(page, 'Save').click()
  }
  const cell = (text: string) => page.getByRole('cell', { name: text, exact: true })

  await t.test('a record is edited in one step, and keeps its strings', async t => {
    const strings = ['txtvers=1', ' two\nlines ', '']
    await world.post(`${ZONE}/records`, { name: 'ipp', type: 'TXT', strings })
    await world.post(`${ZONE}/records`, { name: 'ipp', type: 'TXT', data: 'zeta' })
    await editRecord('ipp', { ttl: 'soon' })
    t.equal(await wrongField(page).getAttribute('name'), 'ttl')
    t.strictSame(await accessibilityViolations(page), [])
    await field(page, 'ttl').fill('30')
    await button(page, 'Save').click()
    await cell('30').nth(1).waitFor()
    t.match(await stored('ipp'), [{ strings, ttl: 30 }, { ttl: 30 }])
    await button(page, 'Undo').click()
    await cell('30').first().waitFor({ state: 'detached' })
    t.match(await stored('ipp'), [{ strings, ttl: null }, { ttl: null }])
    await editRecord('ipp', { name: 'print', strings: 'txtvers=2\nrp=labels\n' })
    await cell('"txtvers=2" "rp=labels"').waitFor()
    t.has(await stored('print'), [{ strings: ['txtvers=2', 'rp=labels'] }])
  })

  const custom_fields = { dns_ttl: 45 }
  await world.post('api/v1/allocations', { network_id: lan.id, hostname: 'vip', custom_fields })

  await t.test('an edit overwrites nobody, and History undoes it', async t => {
    const [www] = await stored('www')
    await button(page, 'www.lab.example').click()
    t.equal(await field(page, 'data').inputValue(), 'localhost.')
    await world.patch(`${ZONE}/records/${www?.id}`, { data: 'db' })
    await field(page, 'data').fill('mail')
    await button(page, 'Save').click()
    await page.locator('.panel [role="alert"]').waitFor()
    t.match(await stored('www'), [{ data: 'db.lab.example' }])
    await visit('history')
    const change = row(page, 'changed DNS record www.lab.example')
    t.match(await change.textContent(), 'Value localhost db.lab.example')
    await change.getByRole('link').click()
    const undone = undoResponse(page)
    await page.locator('.panel').getByRole('button', { name: 'Undo' }).click()
    await undone
    t.match(await stored('www'), [{ data: /^localhost$/ }])
  })

  await t.test('delegations, other types, TTLs of hosts, and a reverse zone', async t => {
    await visit('dns/zones/lab.example')
    await row(page, 'vip.lab.example').getByRole('cell', { name: '45' }).waitFor()
    await addRecord(page, 'branch', 'NS', 'ns.other.net')
    await row(page, 'branch.lab.example').getByText('delegated').waitFor()
    await addRecord(page, 'host', 'CAA', 'issue')
    t.equal(await wrongField(page).getAttribute('name'), 'data')
    await page.getByLabel('Type', { exact: true }).selectOption('other')
    await field(page, 'type').fill('SOA')
    await button(page, 'Create').click()
    await field(page, 'type').and(wrongField(page)).waitFor()
    await field(page, 'type').fill('65280')
    await field(page, 'data').fill('\\# 2 0102')
    await button(page, 'Create').click()
    await cell('TYPE65280').waitFor()
    await world.post('api/v1/zones', { name: '0.0.10.in-addr.arpa' })
    await visit('dns/zones/0.0.10.in-addr.arpa')
    await addRecord(page, '99', 'PTR', 'printer.other.net')
    await cell('printer.other.net').waitFor()
    await button(page, 'New record').click()
    t.strictSame(await page.locator('.panel option').allTextContents(), [
      'PTR',
      'CNAME',
      'NS',
      'TXT',
      'Other…',
    ])
  })

  await t.test('a node that answers DNS says what to ask it', async t => {
    const list = (await world.get('api/v1/zones')) as object
    await page.route('**/api/v1/zones?*', route =>
      route.fulfill({ json: { ...list, listening: ['[::1]:5300'] } }),
    )
    await visit('dns/zones/lab.example')
    await page.getByText('dig @::1 -p 5300 db.lab.example A').waitFor()
    t.strictSame(endpoints.missingIn((await world.get('openapi.json')) as never), [])
  })
})
