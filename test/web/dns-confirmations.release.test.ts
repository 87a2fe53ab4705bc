// The DNS forms store what the user means, and ask before they take names out of DNS.
import type { Test } from 'tap'
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser } from './world.js'

const ZONE = 'api/v1/zones/corp.example'

t.test('the DNS forms', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  await world.post('api/v1/networks', { cidr: '10.0.0.0/24' })
  await world.post('api/v1/zones', { name: 'corp.example', networks: ['10.0.0.0/24'] })
  for (const hostname of ['mail', 'web'])
    await world.post('api/v1/allocations', { network_id: 'net-1', hostname })
  await world.post(`${ZONE}/records`, { name: '@', type: 'MX', data: '10 mail' })
  const records = async () => (await world.get(`${ZONE}/records`)) as { type: string }[]
  const open = async (t: Test, button: string) => {
    const page = await world.openAs(t, 'admin', 'dns/zones/corp.example')
    await page.getByRole('button', { name: button, exact: true }).first().click()
    return page
  }

  await t.test('a TXT value loses the quotes with which it was pasted', async t => {
    const page = await open(t, 'New record')
    await page.locator('.panel [name=name]').fill('@')
    await page.locator('.panel [name=type]').selectOption('TXT')
    await page.locator('.panel [name=data]').fill('"v=spf1 mx -all"')
    await page.keyboard.press('Enter')
    await page.locator('.panel').waitFor({ state: 'detached' })
    t.has((await records()).at(-1), { data: 'v=spf1 mx -all', strings: null })
  })

  await t.test('the API stores such quotes, and warns of them', async t => {
    const record = await world.post(`${ZONE}/records`, { name: 'q', type: 'TXT', data: '"x"' })
    t.has(record, { data: '"x"', warnings: [{ code: 'txt-keeps-quotes' }] })
  })

  await t.test("a CNAME over a host's name asks first", async t => {
    const page = await open(t, 'New record')
    await page.locator('.panel [name=name]').fill('web')
    await page.locator('.panel [name=data]').fill('shop.example.net')
    await page.keyboard.press('Enter')
    await page.locator('.panel').getByText('web.corp.example is a CNAME').waitFor()
    t.notOk((await records()).some(({ type }) => type === 'CNAME'))
    await page.getByRole('button', { name: 'Create', exact: true }).click()
    await page.locator('.panel').waitFor({ state: 'detached' })
    t.equal((await records()).at(-1)?.type, 'CNAME')
  })

  await t.test(
    "replacing a zone's networks names the hosts and records that it affects",
    async t => {
      const page = await open(t, 'Edit')
      await page.locator('.panel [name=networks]').fill('10.9.0.0/24')
      await page.getByRole('button', { name: 'Save' }).click()
      await page
        .locator('.panel')
        .getByText(/no longer publishes .*mail\.corp\.example/)
        .waitFor()
      await page.locator('.panel').getByText('The MX record of corp.example').waitFor()
      t.has(await world.get(ZONE), { networks: ['10.0.0.0/24'] })
      await page.getByRole('button', { name: 'Save' }).click()
      await page.locator('.panel').waitFor({ state: 'detached' })
      t.has(await world.get(ZONE), { networks: ['10.9.0.0/24'] })
    },
  )
})
