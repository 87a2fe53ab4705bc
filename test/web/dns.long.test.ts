// Tests the page of DNS zones, in a real browser against a real node.
import type { Page } from 'playwright-core'
import t from 'tap'
import { accessibilityViolations } from './axe.js'
import { CalledEndpoints } from './endpoints.js'
import { keyboardAccessProblems } from './keyboard-access.js'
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
    await row(page, MARKUP).getByRole('button').click()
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
    await edit({ ttl: '300' })
    await world.patch(ZONE, { contact: 'noc.lab.example' })
    await save()
    const kept = { tsig_key: 'transfer', contact: 'noc.lab.example' }
    t.match(await world.get(ZONE), { ...kept, ttl: 300, secondaries: ['127.0.0.1:26999'] })
    const undone = page.waitForResponse(response => response.request().method() === 'PATCH')
    await button(page, 'Undo').click()
    await undone
    t.match(await world.get(ZONE), { ...kept, ttl: 60 })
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
    await row(page, 'deleted DNS record lab.example TXT').getByRole('link').click()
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
    await row(anna, 'www.lab.example').getByRole('button').click()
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
    await page.getByRole('complementary', { name: '10.0.0.7' }).waitFor()
    await find('lab.example', /^intranet/)
    await page.getByText('Nothing matches “intranet.lab.example”.').waitFor()
    await row(page, 'intranet').waitFor()
    t.strictSame(await firstCells(), ['intranet.lab.example'])
    await page.getByLabel('Filter').press('Escape')
    await row(page, 'mail.lab.example').waitFor()
    const labels = (await firstCells()).map(name => name.split('.')[0])
    t.strictSame(labels, ['lab', 'intranet', 'www', 'db', 'mail', 'web-1'])
  })

  await t.test('a node that answers DNS says what to ask it', async t => {
    const list = (await world.get('api/v1/zones')) as object
    await page.route('**/api/v1/zones', route =>
      route.fulfill({ json: { ...list, listening: ['[::1]:5300'] } }),
    )
    await visit('dns/zones/lab.example')
    await page.getByText('dig @::1 -p 5300 db.lab.example A').waitFor()
    t.strictSame(endpoints.missingIn((await world.get('openapi.json')) as never), [])
  })
})
