// Tests the page of VLANs, webhooks for changes, history for readers, and that the console asks before it deletes.
import type { Test } from 'tap'
import { t } from '../support/tap.js'
import { WebhookReceiver } from '../support/webhook-receiver.js'
import { until } from '../system/until.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

t.test('VLANs, webhooks, history and questions', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const page = await world.openAs(t, 'admin', 'vlans')
  const visit = (path: string) => page.goto(`${world.daemon.url}/ui/${path}`)
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const addNetwork = (cidr: string, more = {}) => world.post('api/v1/networks', { cidr, ...more })
  const cidrs = async () =>
    ((await world.get('api/v1/networks/tree')) as { cidr: string; vrf: string }[]).map(
      ({ cidr, vrf }) => `${cidr} ${vrf}`,
    )
  await world.post('api/v1/vrfs', { name: 'lab' })
  const pool = { name: 'campus', kind: 'vlan', range_start: 100, range_end: 199 }
  await world.post('api/v1/number-pools', pool)
  const { id: vlan } = await world.post('api/v1/number-pools/campus/allocate', { name: 'staff' })
  const office = await addNetwork('10.1.0.0/23', { vlan })
  await addNetwork('2001:db8:1::/64', { vlan, vrf: 'lab' })
  await addNetwork('10.2.0.0/24', { vlan_id: 101 })

  await t.test('VLANs are listed, filtered, taken, renamed and released', async t => {
    await visit('vlans')
    await page
      .getByRole('row', { name: '100 staff campus 10.1.0.0/23 default 2001:db8:1::/64 lab' })
      .waitFor()
    await page.getByRole('row', { name: '101 number only 10.2.0.0/24' }).waitFor()
    await visit('pools/number/campus')
    await page.getByRole('row', { name: '101 used by a network' }).waitFor()
    await page.getByRole('row', { name: '102–199 98 free' }).waitFor()
    await visit('vlans')
    await button('New VLAN').click()
    await page.getByLabel('Name', { exact: true }).fill('guests')
    await button('Take 102').click()
    await page.getByRole('row', { name: '102 guests' }).waitFor()
    await page.getByLabel('Filter').fill('db8')
    await page.getByRole('row', { name: '102 guests' }).waitFor({ state: 'detached' })
    await page.getByRole('link', { name: '100', exact: true }).click()
    t.match(page.url(), /\?q=db8$/)
    await page.getByLabel('Name', { exact: true }).fill('employees')
    await button('Save').click()
    await page.getByRole('row', { name: '100 employees' }).waitFor()
    await page.getByRole('complementary').waitFor({ state: 'detached' })
    await page.getByRole('link', { name: '100', exact: true }).click()
    await button('Release').click()
    await page.getByText('10.1.0.0/23 (default), 2001:db8:1::/64 (lab)').waitFor()
    t.match(await world.get('api/v1/vlans'), { vlans: { length: 2 } })
    await button('Release').click()
    await page.getByRole('row', { name: '100 number only' }).waitFor()
  })

  await t.test('the only VLAN with a typed number is linked', async t => {
    await visit('networks')
    await button('New network').click()
    await page.getByLabel('Network', { exact: true }).fill('10.3.0.0/24')
    await page.getByLabel('VLAN', { exact: true }).fill('102')
    t.ok(await page.getByLabel('Link to VLAN 102 guests (campus)').isChecked())
    await button('Create').click()
    await page.getByText('10.3.0.0/24').first().waitFor()
    await visit('vlans')
    await page.getByRole('row', { name: '102 guests campus 10.3.0.0/24' }).waitFor()
  })

  await t.test('a second pool asks whether it shares its ids, and Edit separates them', async t => {
    for (const [name, answer, domain] of [
      ['berlin', 'own', 'berlin'],
      ['munich', 'shared', null],
    ] as const) {
      await visit('pools/new?kind=vlan')
      await page.getByLabel('Name', { exact: true }).fill(name)
      await page.getByLabel('Share VLAN IDs with campus?').selectOption(answer)
      await button('Create').click()
      await button('Take 2').first().waitFor()
      t.has(await world.get(`api/v1/number-pools/${name}`), { admin_value: domain })
    }
    await page.getByLabel('Number', { exact: true }).fill('102')
    await button('Take 102').first().click()
    await page.getByText(/VLAN 102 'guests' of pool campus.*domain of its own/).waitFor()
    await button('Edit').click()
    await page.getByLabel('Layer-2 domain').fill('south')
    await button('Save').click()
    await page.getByText('Layer-2 domain south').waitFor()
    await page.getByText('munich shares VLAN ids').waitFor({ state: 'detached' })
    await button('Take 102').first().click()
    await button('Release 102').waitFor()
  })

  await t.test('a webhook gets the changes of one VRF and CIDR', async t => {
    const receiver = await new WebhookReceiver().open()
    t.teardown(() => receiver.close())
    await visit('settings/webhooks/new')
    await page.getByRole('textbox', { name: 'URL' }).fill(`${receiver.url}/hook`)
    await page.getByRole('checkbox', { name: 'Networks' }).check()
    await page.getByLabel('Single actions').fill('ip_expired')
    await page.getByRole('combobox', { name: 'VRF' }).selectOption('lab')
    await page.getByLabel('CIDR').fill('10.8.0.0/16')
    await button('Create').click()
    await button('Done').click()
    await page.getByLabel('Description').fill('Lab only')
    await button('Save').click()
    await page.getByText('/hook saved.').waitFor()
    const filter = { actions: ['network.*', 'ip_expired'], vrf: 'lab', cidr: '10.8.0.0/16' }
    t.match(await world.get('api/v1/webhooks'), [{ ...filter, description: 'Lab only' }])
    await addNetwork('10.8.1.0/24', { vrf: 'lab' })
    await until('the change arrives', async () => receiver.received.length > 0)
  })

  await t.test('a split and a move are named and undone', async t => {
    const { id } = office
    await world.post('api/v1/allocations', { network_id: id, ip: '10.1.1.9' })
    await world.post('api/v1/ranges', { network_id: id, first: '10.1.1.20', last: '10.1.1.49' })
    const before = await cidrs()
    for (const [verb, body, label, shown] of [
      ['split', { prefix_length: 24 }, 'split', '10.1.0.0/24'],
      ['move', { vrf: 'lab' }, 'moved', 'default lab'],
    ] as const) {
      await world.post(`api/v1/networks/${id}/${verb}`, body)
      await visit('history')
      await page
        .getByRole('link', { name: `${label} network 10.1.0.0/23` })
        .first()
        .click()
      const panel = page.getByRole('complementary')
      await panel.getByText(shown).first().waitFor()
      await panel.getByRole('button', { name: 'Undo' }).click()
      if (verb === 'split')
        await page.getByRole('dialog').getByRole('button', { name: 'Undo' }).click()
      await page.getByText('Undone.').waitFor()
      t.strictSame(await cidrs(), before, verb)
    }
  })

  await t.test("a range and a reservation's edit are named and undone", async t => {
    const reserve = { network_id: office.id, ip: '10.1.0.5', hostname: 'old' }
    const { results } = await world.post('api/v1/transactions', { steps: [{ reserve }] })
    const path = `api/v1/reservations/${(results as [{ id: string }])[0].id}`
    await world.patch(path, { hostname: 'new' })
    await world.post('api/v1/ranges', { first: '10.2.0.20', last: '10.2.0.49', name: 'printers' })
    for (const name of ['changed reservation 10.1.0.5', 'created range 10.2.0.20–10.2.0.49']) {
      await visit('history')
      await page.getByRole('link', { name }).click()
      await button('Undo').click()
      await page.getByText('Undone.').waitFor()
    }
    t.match(await world.get(path), { hostname: 'old' })
    t.match(await world.get('api/v1/ranges'), { length: 1 })
  })

  await t.test('a reader sees history, and is refused nothing', async (t: Test) => {
    const user = { username: 'rita', email: 'rita@example.com', role: 'user', password: PASSWORD }
    await world.post('api/users', user)
    const reader = await world.openAs(t, 'rita', 'pools')
    const refused: string[] = []
    reader.on('response', answer => answer.status() >= 400 && refused.push(answer.url()))
    await reader.goto(`${world.daemon.url}/ui/history`)
    await reader.getByRole('link', { name: 'moved network 10.1.0.0/23' }).first().click()
    await reader.getByRole('complementary').getByText('lab default').first().waitFor()
    t.equal(await reader.getByRole('button', { name: 'Undo' }).count(), 0)
    t.equal(await reader.getByRole('link', { name: /signed in|rita|webhook/ }).count(), 0)
    t.strictSame(refused, [])
  })

  await t.test('one click deletes nothing, and what would go is said', async t => {
    const tag = await world.post('api/tags', { name: 'blue' })
    const share = { resource_type: 'country', resource_id: 'US' }
    const link = await world.post('ipam/shares', share)
    await addNetwork('10.77.0.0/24')
    const writes: string[] = []
    page.on('request', request => {
      const isPreview = new URL(request.url()).pathname.startsWith('/dry-run/')
      if (request.method() !== 'GET' && !isPreview) writes.push(request.url())
    })
    for (const [path, buttons, sentence] of [
      [`settings/tags/${tag.id}`, ['Delete'], 'Networks and addresses keep the tag.'],
      ['vrfs/vrf-2', ['Delete'], 'The VRF lab is deleted'],
      [`settings/links/${link.share_id}`, ['Revoke'], 'The link stops working'],
      ['places/US', ['Edit', 'Delete'], 'stay, without a country'],
      ['pools/number/campus', ['Edit', 'Delete pool'], 'The one number taken from campus'],
    ] as const) {
      await visit(path)
      for (const name of buttons) await button(name).click()
      await page.getByText(sentence).waitFor()
    }
    await visit('history')
    await page.getByRole('link', { name: 'created network 10.77.0.0/24' }).click()
    await button('Undo').click()
    await page.getByText('This deletes 1 network.').waitFor()
    t.strictSame(writes, [])
  })

  await t.test('what a URL names and the node lacks is a sentence with a way back', async t => {
    const paths = ['pools/ip/x', 'pools/number/x', 'vlans/num-99', 'settings/tags/9', 'places/US/x']
    for (const path of paths) {
      await visit(path)
      await page.getByText('does not exist, or was deleted.').waitFor()
      t.equal(await page.getByRole('link', { name: 'Back to the list' }).count(), 1, path)
    }
  })

  await t.test('the overview names the VRF, and counts nothing outside networks', async t => {
    const { id } = await addNetwork('10.66.0.0/28', { vrf: 'lab' })
    await world.post('api/v1/allocations', { network_id: id, count: 14, ttl_hours: 5 })
    const outside = await world.post('api/ipam/ip-addresses/', { address: '192.0.2.7/24' })
    await world.post(`api/v1/allocations/alloc-${outside.id}/renew`, { ttl_hours: 5 })
    await visit('overview')
    await page.locator('#full').getByText('lab').waitFor()
    t.match(await page.getByRole('heading', { level: 1 }).textContent(), /One network.*One lease/)
  })

  await t.test('a shared page that cannot be read is not called revoked', async t => {
    await page.route('**/ipam/shares/*', route => route.fulfill({ status: 500, json: {} }))
    await visit('shared/any')
    await button('Reload').first().waitFor()
    t.equal(await page.getByText('expired or was revoked').count(), 0)
  })
})
