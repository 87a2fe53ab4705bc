// Tests a network's device settings, unbroken addresses and the tree's columns, in a real browser against a real node.
import { t } from '../../support/tap.js'
import { accessibilityViolations } from '../axe.js'
import { BrowserFixture, noBrowser } from '../world.js'

const MAC = 'aa:bb:cc:dd:ee:01'
const LONG_PREFIX = '2001:db80:aaaa:bbbb::/64'
const LONG_IP = '2001:db80:aaaa:bbbb:cccc:dddd:eeee:ffff'
/** Runs in the page, and lists the addresses that take two lines or reach beyond their panel or the window. */
const MISPLACED_ADDRESSES = `[...document.querySelectorAll('.whole-address')].filter(address => {
  const edge = address.closest('.panel')?.getBoundingClientRect().right ?? innerWidth
  return address.getClientRects().length > 1 || address.getBoundingClientRect().right > edge
}).map(address => address.textContent)`

t.test("a network's details", { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const add = (cidr: string, more = {}) => world.post('api/v1/networks', { cidr, ...more })
  const berlin = { vlan_id: 20, site: 'Berlin' }
  const lan = await add('10.2.0.0/23', { ...berlin, gateway: '10.2.0.1', role: 'Servers' })
  const lan6 = await add(LONG_PREFIX, berlin)
  await add('2001:db8:3::/64', { vlan_id: 20, site: 'Paris' })
  const host = { hostname: 'web', mac_address: MAC }
  await world.post('api/v1/allocations', { ...host, network_id: lan.id, ip: '10.2.0.9' })
  await world.post('api/v1/allocations', { ...host, network_id: lan6.id, ip: LONG_IP })
  const range = await world.post('api/v1/ranges', {
    first: '10.2.1.10',
    last: '10.2.1.99',
    name: 'clients',
  })
  const page = await world.openAs(t, 'admin', `networks/${lan.id}`)
  const open = (path: string) => page.goto(`${world.daemon.url}/ui/${path}`)

  await t.test('the page has the settings for a device, and links both families', async t => {
    const settings = page.locator('.device-settings')
    await settings.getByRole('link', { name: LONG_PREFIX }).waitFor()
    await world.put(`api/v1/networks/${lan.id}/dhcp`, {
      enabled: false,
      ranges: [range.id],
      dns_servers: ['10.0.0.53', '10.0.1.53'],
    })
    await settings.getByText('10.0.1.53').waitFor()
    const facts = async () =>
      (await settings.locator('.fact').allTextContents()).map(text => text.trim())
    t.strictSame(await facts(), [
      'Netmask 255.255.254.0',
      'Gateway 10.2.0.1',
      'Broadcast 10.2.1.255',
      'DNS servers 10.0.0.53, 10.0.1.53',
      `IPv6 on this VLAN ${LONG_PREFIX}`,
    ])
    t.strictSame(await accessibilityViolations(page), [])
    await settings.getByRole('link').click()
    await settings.getByRole('link', { name: '10.2.0.0/23' }).waitFor()
    t.strictSame(await facts(), ['IPv4 on this VLAN 10.2.0.0/23'])
  })

  await t.test('addresses stay on one line, inside the panel', async t => {
    for (const [path, other] of [
      [`networks/${lan.id}?a=10.2.0.9`, LONG_IP],
      [`networks/${lan6.id}?a=${LONG_IP}`, '10.2.0.9'],
    ] as const) {
      await open(path)
      await page.locator('.panel .relation .whole-address', { hasText: other }).waitFor()
      await page.locator('.panel dd .whole-address', { hasText: MAC }).waitFor()
      for (const width of [390, 1366]) {
        await page.setViewportSize({ width, height: 800 })
        t.strictSame(await page.evaluate(MISPLACED_ADDRESSES), [], `${path} at ${width}`)
      }
    }
  })

  await t.test('a named VLAN links its networks across VRFs', async t => {
    const pool = { name: 'campus', kind: 'vlan', range_start: 100, range_end: 199 }
    await world.post('api/v1/number-pools', pool)
    await world.post('api/v1/vrfs', { name: 'lab' })
    const { id: vlan } = await world.post('api/v1/number-pools/campus/allocate', { name: 'staff' })
    const staff = await add('10.4.0.0/24', { vlan })
    await add('2001:db8:4::/64', { vlan, vrf: 'lab' })
    await open(`networks/${staff.id}`)
    t.equal(await page.locator('.device-settings a').textContent(), '2001:db8:4::/64')
  })

  await t.test('the tree shows the columns with values, unless some were chosen', async t => {
    const titles = async () => {
      await page.locator('.tree-head').waitFor()
      return (await page.locator('.tree-head > *').allTextContents()).slice(3)
    }
    await open('')
    const filled = ['Free', 'VLAN', 'Gateway', 'Site', 'Role']
    t.strictSame(await titles(), filled)
    await page.getByLabel('Filter').fill('paris')
    await page.getByText('1 found').waitFor()
    t.strictSame(await titles(), filled, 'a filter does not change them')
    await page.evaluate(`localStorage.setItem('ipam.columns', 'vlan place')`)
    await open('')
    t.strictSame(await titles(), ['VLAN', 'Location'])
    await page.getByRole('button', { name: 'Columns' }).click()
    await page.getByRole('menuitemcheckbox', { name: 'Choose automatically' }).click()
    t.strictSame(await titles(), filled)
    t.strictSame(await accessibilityViolations(page), [])
    await page.reload()
    t.strictSame(await titles(), filled)
  })
})
