// The console with a plan that it loads in parts.
import type { Page } from 'playwright-core'
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser } from './world.js'

const SITES = 3
const SUBNETS = 80

const link = (page: Page, name: string) =>
  page.locator('.tall').getByRole('link', { name, exact: true })

t.test('a large plan', { skip: noBrowser, timeout: 500_000 }, async t => {
  const world = await BrowserFixture.start(t)
  const subnets = Array.from({ length: SUBNETS }, (_, n) => n)
  for (let site = 0; site < SITES; site++) {
    const steps = [
      {
        create_number_pool: {
          name: `s${site}`,
          kind: 'vlan',
          admin_value: `s${site}`,
          range_start: 1,
          range_end: 999,
        },
      },
      { create_network: { cidr: `10.${site}.0.0/16`, tags: [`site=s${site}`] } },
      ...subnets.map(n => ({
        create_network: { cidr: `10.${site}.${2 * n}.0/24`, description: `room-${n}` },
      })),
      ...subnets.map(n => ({ allocate_number: { pool: { step: 0 }, name: `room-${n}` } })),
    ]
    await world.post('api/v1/transactions', { steps })
  }
  const host = await world.post('api/v1/allocations', { ip: '10.2.0.5', hostname: 'db' })

  await t.test('is shown in parts', async t => {
    const page = await world.openAs(t, 'admin', 'cluster')
    const visit = (path: string) => page.goto(`${world.daemon.url}/ui/${path}`)
    const refused: string[] = []
    page.on('response', response => response.status() === 400 && refused.push(response.url()))
    await visit('')
    const site = page.locator('.tree-row', { hasText: '10.1.0.0/16' })
    t.match(await site.textContent(), '176 × /24', 'a collapsed row knows its free space')
    await site.getByRole('button').click()
    await link(page, '10.1.2.0/24').waitFor()
    await page.reload()
    await link(page, '10.1.2.0/24').waitFor()
    await page.getByLabel('Filter').fill('room')
    await page.getByText('240 found').waitFor()
    await page.getByLabel('Filter').fill('site=s2 ROOM-79')
    await page.keyboard.press('Enter')
    await page.getByRole('heading', { name: '10.2.158.0/24' }).waitFor()

    await visit(`networks/${host.network_id}?a=10.2.0.5`)
    await page.getByRole('button', { name: 'Move', exact: true }).click()
    await page.getByText('240 found').waitFor()
    const options = page.locator('[name=network_id] option')
    t.equal(await options.count(), 51)
    t.equal(await options.nth(1).textContent(), '10.2.0.0/24 · room-0 · s2')
    await page.locator('.choice').getByRole('searchbox').fill('room-79')
    await page.getByText('3 found').waitFor()
    t.match(await options.allTextContents(), ['', /s2$/, /s0$/, /s1$/])

    await visit('vlans')
    await page.getByRole('heading', { name: /240/ }).waitFor()
    t.equal(await page.locator('tbody tr').count(), 100)
    await page.getByRole('button', { name: /^Show/ }).click()
    await page.locator('tbody tr').nth(199).waitFor()
    await page.getByLabel('Filter').fill('room-79 s1')
    await page.getByRole('cell', { name: 'room-79' }).waitFor()
    t.equal(await page.locator('tbody tr').count(), 1)
    t.same(refused, [], 'no request is refused')
  })

  await t.test('a change refreshes the part of the tree that shows it, and no other', async t => {
    const page = await world.openAs(t, 'admin')
    const row = (cidr: string) => page.locator('.tree-row.network', { hasText: cidr })
    await row('10.1.0.0/16').getByRole('button').click()
    await link(page, '10.1.2.0/24').waitFor()
    const asked: string[] = []
    page.on(
      'request',
      request => request.url().includes('networks/tree') && asked.push(request.url()),
    )
    await world.post('api/v1/allocations', { ip: '10.0.0.9' })
    await world.post('api/v1/networks', { cidr: '10.0.2.0/25' })
    await world.post('api/v1/allocations', { ip: '10.1.2.9' })
    await row('10.1.2.0/24').getByText('253').waitFor()
    t.same(
      asked.map(url => url.includes('children_of')),
      [true],
    )

    await world.post('api/v1/networks', { cidr: '10.0.1.0/24' })
    await row('10.0.0.0/16').getByText('175 × /24').waitFor()
    const { id } = await world.post('api/v1/networks', { cidr: '10.1.1.0/24' })
    await link(page, '10.1.1.0/24').waitFor()
    await world.delete(`api/v1/networks/${id}`)
    await link(page, '10.1.1.0/24').waitFor({ state: 'detached' })
    await page.getByLabel('Filter').fill('renamed')
    await page.getByText('0 found').waitFor()
    await world.patch(`api/v1/networks/${host.network_id}`, { description: 'renamed' })
    await link(page, '10.2.0.0/24').waitFor()
  })
})
