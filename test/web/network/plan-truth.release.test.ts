// Tests in a real browser that the pages of the address plan say what will happen, and change only what the user changed.
import type { Page } from 'playwright-core'
import { t } from '../../support/tap.js'
import { BrowserFixture, noBrowser, PASSWORD } from '../world.js'

const viewport = { width: 1366, height: 768 }

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const field = (page: Page, name: string) => page.getByLabel(name, { exact: true })

t.test('the address plan', { skip: noBrowser, timeout: 900_000 }, async t => {
  const world = await BrowserFixture.start(t)
  const page = await world.openAs(t, 'admin', '', { viewport })
  const visit = (path: string) => page.goto(`${world.daemon.url}/ui/${path}`)
  const post = (path: string, body: Record<string, unknown>) => world.post(`api/v1/${path}`, body)
  const get = (path: string) => world.get(`api/v1/${path}`)
  const idOf = async (path: string) => ((await get(path)) as { id: string }[])[0]?.id
  const openEdit = async (cidr: string): Promise<void> => {
    await visit(`networks/${await idOf(`networks?cidr=${cidr}`)}`)
    await button(page, `Edit ${cidr}`).click()
  }
  const previewReshaping = async (cidr: string, action: string): Promise<string[]> => {
    await openEdit(cidr)
    await page.locator('.refit summary').click()
    await page.locator('.refit select').first().selectOption(action)
    if (action === 'merge')
      await page.locator('.refit option:checked[value^=net]').waitFor({ state: 'attached' })
    await page.locator('.refit [type=submit]').click()
    await page.locator('.effects').waitFor()
    return page.locator('.effects > p').allTextContents()
  }

  await t.test("the tree shows the sample's site and VLAN names in full", async t => {
    await button(page, 'Add sample data').click()
    await button(page, 'Remove sample data').waitFor()
    const names = page.locator('.tree-row > .cut').filter({ hasText: /Demo Shanghai|(HAM|SHA)$/ })
    await names.filter({ hasText: 'Servers SHA' }).first().waitFor()
    const cut = await names.evaluateAll(
      cells => cells.filter(cell => cell.scrollWidth > cell.clientWidth).length,
    )
    t.equal(cut, 0)
  })

  await t.test('a row that the filter hides leaves the selection', async () => {
    await field(page, '198.18.16.0/24').check()
    await field(page, '198.18.32.0/24').check()
    await page.locator('.many').getByText('2 networks').waitFor()
    await page.getByLabel('Filter').fill('198.18.32.0/24')
    await page
      .locator('.many')
      .getByText(/(1|one) network/i)
      .waitFor()
  })

  await t.test('a copy refuses its own site, and a target that is a network', async t => {
    await visit(`networks/${await idOf('networks?cidr=198.18.16.0/20')}`)
    await button(page, 'Copy 198.18.16.0/20').click()
    await page.getByLabel('Also copy').uncheck()
    const target = field(page, 'Copy 198.18.16.0/20 to')
    const refusal = async (to: string, site: string, text: string): Promise<void> => {
      await target.fill(to)
      await field(page, 'New site').fill(site)
      await page.getByRole('dialog').locator('[type=submit]').click()
      await page.getByRole('dialog').getByText(text).waitFor()
    }
    await refusal('198.18.64.0/20', 'demo hamburg', 'is the site that you are copying')
    await refusal('198.18.32.0/20', 'Ulm', '198.18.32.0/20 is a network already.')
    await refusal('198.18.64.0/21', 'Ulm', 'must be an IPv4 /20')
    t.notMatch(await page.getByRole('dialog').textContent(), 'pairs[')
  })

  await t.test('a split says what happens to the gateway, hosts and labels', async t => {
    t.same((await previewReshaping('198.18.16.0/24', 'split')).slice(2), [
      '198.18.16.0/25 gets 70 addresses from 198.18.16.0/24.',
      '198.18.16.128/25 gets 3 reservations from 198.18.16.0/24.',
      'The gateway of 198.18.16.0/25 will be 198.18.16.1.',
      '198.18.16.128/25 will have no gateway.',
      'Unchanged: VLAN 100, Site Demo Hamburg, Role Servers, Address hold after release (hours) 24.',
    ])
    await page.locator('.refit [type=submit]').click()
    await button(page, 'Undo').waitFor()
  })

  await t.test('the sample is removed after that split and a move', async t => {
    const host = await idOf('allocations?ip=198.18.16.11')
    await post(`allocations/${host}/move`, { ip: '198.18.18.60' })
    await visit('')
    await button(page, 'Remove sample data').click()
    await button(page, 'Remove').click()
    await page.getByText('Sample data removed.').waitFor()
    t.same([await get('networks'), await get('allocations')], [[], []])
  })

  await t.test('a merge names the gateway and VLAN that the hosts get', async t => {
    const routed = (n: number) => ({ cidr: `10.0.${n}.0/24`, gateway: 'first' })
    await post('networks', { ...routed(0), gateway_name: 'gw-a', vlan_id: 10 })
    await post('networks', { ...routed(1), gateway_name: 'gw-b' })
    t.same((await previewReshaping('10.0.0.0/24', 'merge')).slice(-2), [
      'Gateway changes from 10.0.1.1 to 10.0.0.1 for the hosts of 10.0.1.0/24.',
      'VLAN changes from none to 10 for the hosts of 10.0.1.0/24.',
    ])
  })

  await t.test('emptying the gateway sends nothing else, and keeps the router', async t => {
    await openEdit('10.0.1.0/24')
    await field(page, 'Gateway').fill('')
    const sent = page.waitForRequest(request => request.method() === 'PATCH')
    await button(page, 'Save').click()
    t.same((await sent).postDataJSON(), { gateway: null })
    await button(page, 'Undo').waitFor()
    t.match(await get('allocations?hostname=gw-b'), [{ ip: '10.0.1.1', status: 'allocated' }])
  })

  await t.test('a VLAN pool whose ids networks use is full', async () => {
    await post('number-pools', { name: 'lan', kind: 'vlan', range_start: 10, range_end: 10 })
    await visit('pools')
    await page.getByRole('heading', { name: 'lan is nearly full.' }).waitFor()
    await visit('pools/number/lan')
    await page.getByRole('heading', { name: 'lan is full.' }).waitFor()
  })

  await t.test('a route target needs only its number, and a /32 pool has a block', async () => {
    const rt = { kind: 'rt', format_type: 0, admin_value: '64512', range_start: 1, range_end: 9 }
    await post('number-pools', { name: 'targets', ...rt })
    await visit('pools/number/targets')
    await field(page, 'Number').fill('2')
    await button(page, 'Take 64512:2').click()
    await button(page, 'Release 64512:2').waitFor()
    await post('ip-pools', { name: 'one', cidr: '10.9.9.9/32', pool_type: 'ipv4' })
    await visit('pools/ip/one')
    await button(page, 'Take 10.9.9.9/32').click()
    await page.getByRole('heading', { name: 'one is full.' }).waitFor()
  })

  const country = { country: 'Testland', continent: 'Europe', x_start: 240, x_end: 241 }
  await world.post('ipam/countries', { country_code: 'XT', ...country })
  const { region_id: region } = await world.post('ipam/regions', {
    country_code: 'XT',
    region_name: 'Bonn',
  })
  for (const [view, path, label, name, other] of [
    ['pools/ip/one', 'api/v1/ip-pools/one', 'Description', 'description', { strategy: 'last' }],
    [
      `places/XT/${region}`,
      `ipam/regions/${region}`,
      'Description',
      'description',
      { owner: 'Ann' },
    ],
    ['places/XT', 'ipam/countries/XT', 'Name', 'country', { continent: 'Old World' }],
  ] as const)
    await t.test(`an edit of ${path} reports another user's change, and keeps it`, async t => {
      await visit(view)
      await button(page, 'Edit').click()
      await field(page, label).fill('Typed')
      await world.patch(path, other)
      await button(page, 'Save').click()
      await page.locator('form').getByRole('alert').waitFor()
      await button(page, 'Save').click()
      await button(page, 'Save').waitFor({ state: 'detached' })
      t.has(await world.get(path), { ...other, [name]: 'Typed' })
    })

  await t.test('deleting a region or a country has a preview that changes nothing', async t => {
    for (const path of [`ipam/regions/${region}?reason=Closed&cascade=true`, 'ipam/countries/XT']) {
      await world.delete(`dry-run/${path}`)
      t.has(await world.get(path.split('?')[0] ?? ''), { country_code: 'XT' })
    }
  })

  await t.test('Overview lists a stopped webhook', async () => {
    const ann = { username: 'ann', email: 'ann@example.com', password: PASSWORD, role: 'manager' }
    const user = await world.post('api/users', ann)
    const own = await world.openAs(t, 'ann')
    const data = { url: `${world.daemon.url}/hook`, actions: ['ip_expired'] }
    await own.request.post(`${world.daemon.url}/api/v1/webhooks`, { data, failOnStatusCode: true })
    await world.put(`api/users/${(user.data as { id: string } | undefined)?.id ?? user.id}`, {
      is_active: false,
    })
    await visit('overview')
    await page.getByRole('heading', { name: 'One webhook has stopped.' }).waitFor()
    await page.locator('#webhooks').getByRole('link', { name: data.url }).waitFor()
  })

  await t.test('Overview does not show an invitation as a user', async () => {
    // This node has no cluster to join, so one entry is given the name under which a joining node is recorded.
    await page.route('**/api/v1/actions*', async route => {
      const response = await route.fetch()
      const body = (await response.text()).replaceAll('"user":"ann"', '"user":"inv_0123abcd"')
      await route.fulfill({ response, body })
    })
    await page.reload()
    await page.getByText('A new node').waitFor()
    await page.unrouteAll({ behavior: 'ignoreErrors' })
  })
})
