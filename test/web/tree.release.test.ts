// The Networks page and a network's forms in a real browser: nothing is lost by one click, and nothing false is shown.
import type { Page } from 'playwright-core'
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser } from './world.js'

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })

t.test('the Networks page', { skip: noBrowser, timeout: 500_000 }, async t => {
  const world = await BrowserFixture.start(t)
  const page = await world.openAs(t, 'admin')
  const open = (path = '') => page.goto(`${world.daemon.url}/ui/${path}`)
  const create = async (cidr: string, fields = {}) =>
    (await world.post('api/v1/networks', { cidr, ...fields })).id
  const find = async (cidr: string) =>
    ((await world.get(`api/v1/networks?cidr=${cidr}`)) as { id: string }[])[0]
  const reshape = async (id: unknown, action: string) => {
    await open(`networks/${id}`)
    await page.getByRole('button', { name: /^Edit \d/ }).click()
    await page.locator('summary', { hasText: 'Resize, split' }).click()
    await page.getByLabel('Resize, split, merge, move').selectOption(action)
  }

  await t.test('an empty /8 offers a subnet, and occupied space is not offered', async t => {
    await create('10.0.0.0/8')
    await create('192.168.0.0/27')
    await create('192.168.0.0/28')
    await world.post('api/v1/allocations', { ip: '192.168.0.17' })
    await open()
    await button(page, 'Take /16 10.0.0.0/16').waitFor()
    t.same(await page.locator('.take').allTextContents(), [
      'Take /16 10.0.0.0/16',
      'Take /29 192.168.0.24/29',
    ])
    t.match(await page.locator('.tree-row', { hasText: '192.168.0.0/27' }).textContent(), '53 %')
  })

  await t.test('an arrow key moves the focus before the next key can come', async t => {
    await open()
    await page.getByRole('link', { name: '192.168.0.0/27' }).focus()
    const pressAndLook = `
      document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowDown', bubbles: true }))
      document.activeElement.textContent`
    t.equal(await page.evaluate(pressAndLook), '192.168.0.0/28')
  })

  await t.test('a gap is quiet, and Take asks for the address, VLAN and gateway', async t => {
    const take = button(page, 'Take /16 10.0.0.0/16')
    const colours = await page.evaluate(
      `['.take', '.tree-row.free .quiet'].map(at => getComputedStyle(document.querySelector(at)).color)`,
    )
    t.equal(new Set(colours as string[]).size, 1)
    await take.click()
    const field = (name: string) => page.locator('.take-form').getByLabel(name, { exact: true })
    await field('Size').selectOption('/24')
    for (const address of ['11.0.0.0', '10.9.40.7']) {
      await field('Address').fill(address)
      await button(page, 'Take /24').click()
      await page.getByText(`${address}/24 is not a network within this free block.`).waitFor()
    }
    const form = await page.locator('.take-form').boundingBox()
    const next = await page.locator('.tree-row:has(.take-form) + .tree-row').boundingBox()
    t.ok(form && next && form.y + form.height <= next.y, 'the form covers no row')
    const typed = { Address: '10.9.40.0', Name: 'Lab', VLAN: '40', Gateway: '10.9.41.1' }
    for (const [name, text] of Object.entries(typed)) await field(name).fill(text)
    await button(page, 'Take /24').click()
    await page.locator('[name="gateway"][aria-invalid="true"]').fill('10.9.40.1')
    await button(page, 'Take /24').click()
    await page.getByRole('link', { name: '10.9.40.0/24' }).waitFor()
    t.match(await find('10.9.40.0/24'), { description: 'Lab', vlan_id: 40, gateway: '10.9.40.1' })
  })

  await t.test('merge preselects only the other half, and asks', async t => {
    await create('10.1.10.0/24', { description: 'Distant' })
    const id = await create('10.1.32.0/23')
    const choice = page.getByRole('dialog').getByLabel('Network', { exact: true })
    await reshape(id, 'merge')
    t.equal(await choice.inputValue(), '')
    const half = await create('10.1.34.0/23', { description: 'Half' })
    await reshape(id, 'merge')
    t.equal(await choice.inputValue(), half)
    await button(page, 'Preview').click()
    await page.getByText('10.1.32.0/23 will become 10.1.32.0/22.').waitFor()
    await page.getByText('10.1.34.0/23 (Half) will be deleted.').waitFor()
    t.ok(await find('10.1.34.0/23'))
    await button(page, 'Merge').click()
    await page.getByText('10.1.32.0/23 and 10.1.34.0/23 merged into 10.1.32.0/22.').waitFor()
    await button(page, 'Undo').click()
    await page.getByText('Undone.').waitFor()
    t.match(await find('10.1.34.0/23'), { description: 'Half' })
  })

  await t.test('a split is undone, and a deletion says what goes', async t => {
    const id = await create('10.2.0.0/23')
    await page.clock.install()
    await reshape(id, 'split')
    await button(page, 'Preview').click()
    await page.getByText('10.2.1.0/24 will be created.').waitFor()
    await button(page, 'Split').click()
    await page.getByRole('heading', { name: '10.2.0.0/24' }).waitFor()
    // As on a busy machine, the click comes late. This fails if `holdUndoNotices` misses the notice's timer.
    await button(page, 'Undo').waitFor()
    await page.mouse.move(0, 0)
    await page.clock.fastForward(20_000)
    await button(page, 'Undo').click()
    await button(page, 'Edit 10.2.0.0/23').click()
    await button(page, 'Delete').click()
    await page.getByText('10.2.0.0/23 will be deleted.').waitFor()
    await page.getByRole('dialog').getByRole('textbox').fill('10.2.0.0/23')
    await button(page, 'Delete').click()
    await page.getByText('10.2.0.0/23 deleted.').waitFor()
    t.notOk(await find('10.2.0.0/23'))
  })

  await t.test('a new network is one command, and asks before it adopts', async t => {
    const pool = { name: 'campus', kind: 'vlan', range_start: 10, range_end: 20 }
    await world.post('api/v1/number-pools', pool)
    await world.post('api/v1/number-pools/campus/allocate', { name: 'Voice' })
    const rack = {
      entity_type: 'subnet',
      field_name: 'rack',
      field_type: 'text',
      is_required: true,
    }
    await world.post('api/custom-fields', rack)
    await world.post('api/v1/allocations', { ip: '10.3.0.9' })
    const history = await world.get('api/v1/audit')
    await open()
    await button(page, 'New network').click()
    const field = (name: string) => page.getByRole('dialog').getByLabel(name, { exact: true })
    t.equal(await field('rack').getAttribute('required'), '')
    const typed = {
      Network: '10.3.0.0/24',
      Gateway: '10.9.9.9',
      'Gateway name': 'rtr',
      VLAN: 'voice',
      Site: 'Berlin',
      rack: 'A1',
    }
    await page.locator('option[value="10 Voice (campus)"]').waitFor({ state: 'attached' })
    const labels = page.getByRole('dialog').locator('label:visible')
    t.same(await labels.allTextContents(), ['Network', 'Name', 'VLAN', 'Gateway', 'Site', 'rack'])
    await page.getByRole('dialog').getByText('More').click()
    for (const [name, text] of Object.entries(typed)) await field(name).fill(text)
    await field('Status').selectOption('Reserved')
    await page.getByLabel('first and last address').check()
    await button(page, 'Create').click()
    await page.getByText(/10\.9\.9\.9/).waitFor()
    await field('Gateway').fill('10.3.0.1')
    await button(page, 'Create').click()
    await page.getByText('The network takes over these existing entries: one address.').waitFor()
    t.same(await world.get('api/v1/audit'), history)
    await button(page, 'Create and take over').click()
    await page.getByText('10.3.0.0/24 created.').waitFor()
    const kept = { site: 'berlin', status: 'reserved', gateway_name: 'rtr', all_usable: true }
    const created = await find('10.3.0.0/24')
    t.match(created, { ...kept, vlan: { name: 'Voice' }, custom_fields: { rack: 'A1' } })

    await page.getByLabel('Filter').fill('site=berlin')
    await page.getByText('1 found').waitFor()
    const usages = await page.locator('.tree-row .fill').all()
    const lefts = await Promise.all(usages.map(async cell => (await cell.boundingBox())?.x))
    t.same(lefts, [lefts[1], lefts[1]], 'the parent of a match keeps its columns')
    await open(`networks/${created?.id}`)
    await button(page, 'Edit 10.3.0.0/24').click()
    for (const [name, text] of Object.entries({ Tags: 'blue', VLAN: '77', Gateway: '10.3.0.254' }))
      await field(name).fill(text)
    await button(page, 'Save').click()
    await button(page, 'Undo').waitFor()
    t.match(await find('10.3.0.0/24'), {
      ...kept,
      gateway_name: undefined,
      vlan_id: 77,
      vlan: undefined,
      tags: ['blue'],
    })
    t.match(
      await world.get('api/v1/allocations?hostname=rtr'),
      [{ status: 'allocated' }],
      'the former router stays',
    )
  })

  await t.test('addresses outside every network have a row', async t => {
    await world.post('api/ipam/ip-addresses/', { address: '203.0.113.5/24' })
    const [hidden] = (await world.get('api/v1/networks/outside')) as { id: string }[]
    await open()
    const link = page.getByRole('link', { name: 'Outside any network IPv4' })
    t.match(await link.getAttribute('href'), `networks/${hidden?.id}`)
  })

  await t.test('a refused resize names the obstacle, and a move changes the VRF', async t => {
    const id = await create('10.92.0.0/24', { custom_fields: { rack: 'A2' } })
    await world.post('api/v1/allocations', { network_id: id, ip: '10.92.0.200' })
    await world.post('api/v1/vrfs', { name: 'guest' })
    const form = page.locator('details.refit')
    await reshape(id, 'resize')
    await form.getByLabel('Resize to').fill('10.92.0.0/25')
    await button(page, 'Preview').click()
    await form.getByText('10.92.0.200').waitFor()

    await reshape(id, 'move')
    await form.getByLabel('Network', { exact: true }).selectOption('guest')
    await button(page, 'Preview').click()
    await button(page, 'Move').click()
    await form.waitFor({ state: 'detached' })
    t.has(await world.get(`api/v1/networks/${id}`), { cidr: '10.92.0.0/24', vrf: 'guest' })
  })
})
