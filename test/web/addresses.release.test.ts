// Tests the web console's address pages in a real browser against a real node: reserving, bulk actions, undo, search,
// keyboard use and accessibility. In the console's URLs, `a` is the selected address and `q` is the filter.
import type { Page } from 'playwright-core'
import { t } from '../support/tap.js'
import { until } from '../system/until.js'
import { accessibilityViolations } from './axe.js'
import { BrowserFixture, noBrowser } from './world.js'

const TAB_STOPS_MAX = 60
/** A browser script that returns the focused element's name, and whether focus changes its appearance. */
const DESCRIBE_FOCUS = `(() => {
  const element = document.activeElement
  const look = () => {
    const { outline, borderColor, boxShadow, backgroundColor } = getComputedStyle(element)
    return [outline, borderColor, boxShadow, backgroundColor].join()
  }
  const focused = look()
  element.blur()
  const isSeen = look() !== focused
  element.focus()
  const name = element.tagName + ' ' + (element.ariaLabel ?? element.textContent)
  return { name, isSeen }
})()`

t.test('the address pages of the web console', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)

  const { id } = await world.post('api/v1/networks', { cidr: '10.87.0.0/24', description: 'Web' })
  const neighbour = await world.post('api/v1/networks', { cidr: '10.87.1.0/24', hold_hours: 24 })

  await t.test(
    'a gateway outside the new network is refused, and no network is created',
    async t => {
      const page = await world.openAs(t, 'admin')
      await page.getByRole('button', { name: 'New network' }).click()
      await page.getByLabel('Network', { exact: true }).fill('10.87.2.0/24')
      await page.getByLabel('Gateway', { exact: true }).fill('10.9.9.9')
      await page.getByLabel('VLAN').fill('20')
      await page.keyboard.press('Enter')
      await page.getByText(/10\.9\.9\.9/).waitFor()
      t.strictSame(await world.get('api/v1/networks?cidr=10.87.2.0/24'), [])
      await page.getByLabel('Gateway', { exact: true }).fill('10.87.2.1')
      await page.keyboard.press('Enter')
      await page.getByRole('link', { name: '10.87.2.0/24' }).waitFor()
      const created = await world.get('api/v1/networks?cidr=10.87.2.0/24')
      t.match(created, [{ gateway: '10.87.2.1', vlan_id: 20 }])
    },
  )

  await t.test('the address filter is kept in the URL', async t => {
    const page = await world.openAs(t, 'admin', `networks/${id}?q=printer`)
    await page.locator('input[value=printer]').fill('camera')
    await page.getByRole('button', { name: '10.87.0.9 free' }).click()
    await page.waitForURL(/a=10.87.0.9&q=camera/)
    await page.reload()
    t.equal(await page.locator('input[value=camera]').inputValue(), 'camera')
  })

  await t.test('a reservation is created, extended and released', async t => {
    const page = await world.openAs(t, 'admin', `networks/${id}?a=10.87.0.30`)
    await page.getByRole('dialog').getByRole('button', { name: 'More' }).click()
    await page.getByLabel('Description').fill('New load balancer')
    await page.getByRole('button', { name: 'Reserve' }).click()
    await page.getByRole('button', { name: '10.87.0.30 reserved, New load balancer' }).click()
    await page.getByRole('button', { name: 'Extend' }).click()
    await page.getByRole('menuitem', { name: '1 week' }).click()
    const panel = page.getByRole('complementary', { name: '10.87.0.30' })
    await panel.getByText('in 7 days').first().waitFor()
    await panel.getByRole('button', { name: 'Release' }).click()
    await page.getByRole('button', { name: '10.87.0.30 free' }).waitFor()
  })

  await t.test('a range selected by keyboard is allocated, released and restored', async t => {
    const page = await world.openAs(t, 'admin', `networks/${neighbour.id}`)
    await page.getByRole('button', { name: '10.87.1.9 free' }).focus()
    for (let n = 0; n < 3; n++) await page.keyboard.press('Shift+ArrowRight')
    await page.getByPlaceholder('batch-{n}').fill('batch-{n}')
    await page.getByRole('button', { name: 'Allocate 4' }).click()
    const last = page.getByRole('button', { name: '10.87.1.12 used, batch-4' })
    await last.focus()
    for (let n = 0; n < 3; n++) await page.keyboard.press('Shift+ArrowLeft')
    await page.getByRole('button', { name: 'Release 4' }).click()
    await page.getByRole('dialog').getByRole('button', { name: 'Release 4' }).click()
    await page.getByRole('button', { name: '10.87.1.12 held' }).waitFor()
    const notice = page.locator('.notice').filter({ hasText: 'released' })
    await notice.getByRole('button', { name: 'Undo' }).waitFor()
    await page.keyboard.press('Control+z')
    await last.waitFor()
  })

  await t.test('Enter on a cell focuses the address panel, and Escape returns', async t => {
    const page = await world.openAs(t, 'admin', `networks/${neighbour.id}`)
    const cell = page.getByRole('button', { name: '10.87.1.9 used, batch-1' })
    await page.getByRole('button', { name: '10.87.1.8 free' }).focus()
    // As on a busy machine, no frame comes between the two keys.
    await page.clock.install()
    await page.clock.pauseAt(Date.now() + 60_000)
    await page.keyboard.press('ArrowRight')
    await page.keyboard.press('Enter')
    await page.getByRole('complementary').waitFor()
    await page.clock.runFor(100)
    await page.clock.resume()
    await page.getByRole('complementary').and(page.locator(':focus')).waitFor()
    await page.keyboard.press('Escape')
    await cell.and(page.locator(':focus')).waitFor()
  })

  await t.test('the edit form saves only changed fields, including custom fields', async t => {
    const field = { entity_type: 'ip', field_name: 'rack', field_type: 'text' }
    await world.post('api/custom-fields', field)
    const request = { network_id: neighbour.id, ip: '10.87.1.50', hostname: 'typed' }
    const { id: allocation } = await world.post('api/v1/allocations', request)
    const path = `api/v1/allocations/${allocation}`
    const page = await world.openAs(t, 'admin', `networks/${neighbour.id}?a=10.87.1.50`)
    const panel = page.getByRole('complementary', { name: '10.87.1.50' })
    await panel.getByRole('button', { name: 'Edit' }).click()
    await panel.getByLabel('rack').fill('A4')
    await world.patch(path, { hostname: 'by-somebody-else' })
    await page.getByRole('button', { name: '10.87.1.50 used, by-somebody-else' }).waitFor()
    await panel.getByRole('button', { name: 'Save' }).click()
    await panel.getByText('Someone changed this item').waitFor()
    await panel.getByRole('button', { name: 'Save' }).click()
    await panel.getByRole('term').filter({ hasText: 'rack' }).waitFor()
    const changed = { hostname: 'by-somebody-else', custom_fields: { rack: 'A4' } }
    t.match(await world.get(path), changed)
    await page.getByRole('status').getByRole('button', { name: 'Undo' }).click()
    await panel.getByRole('term').filter({ hasText: 'rack' }).waitFor({ state: 'detached' })
    t.match(await world.get(path), { hostname: 'by-somebody-else' })
  })

  await t.test('several leases are renewed at once, and undo restores their expiry', async t => {
    const hours = [30, 40, 50]
    const steps = hours.map((ttl_hours, n) => ({
      allocate: {
        network_id: neighbour.id,
        ip: `10.87.1.${60 + n}`,
        hostname: `lease-${n}`,
        ttl_hours,
      },
    }))
    await world.post('api/v1/allocations/bulk', { steps })
    const expiries = async () => {
      const leases = (await world.get(`api/v1/allocations?network_id=${neighbour.id}`)) as Lease[]
      return leases
        .filter(lease => lease.hostname?.startsWith('lease-'))
        .map(lease => lease.expires_at)
    }
    type Lease = { hostname: string | null; expires_at: string | null }
    const page = await world.openAs(t, 'admin', `networks/${neighbour.id}`)
    await page.getByRole('button', { name: '10.87.1.60 used, lease-0' }).focus()
    for (let n = 0; n < 3; n++) await page.keyboard.press('Shift+ArrowRight')
    await page.getByRole('button', { name: 'Renew 3' }).click()
    await page.getByRole('menuitem', { name: 'No expiry' }).click()
    await page.getByText('3 addresses renewed, with no expiry.').waitFor()
    t.strictSame(await expiries(), [null, null, null])
    await page.getByRole('status').getByRole('button', { name: 'Undo' }).click()
    await until('the leases have an expiry again', async () =>
      (await expiries()).every(end => end !== null),
    )
  })

  await t.test('giving a permanent address an expiry warns, and an undo does not', async t => {
    const ip = '10.87.1.70'
    await world.post('api/v1/allocations', { network_id: neighbour.id, ip, hostname: 'db-1' })
    const page = await world.openAs(t, 'admin', `networks/${neighbour.id}?a=${ip}`)
    const buttons = page.getByRole('complementary', { name: ip }).locator('.buttons button')
    const warnings = page.getByRole('region', { name: 'Warnings' })
    const choose = async (button: string, lifetime: string): Promise<void> => {
      await buttons.getByText(button).click()
      await page.getByRole('menuitem', { name: lifetime }).click()
    }
    const undo = () => page.getByRole('status').getByRole('button', { name: 'Undo' }).click()
    t.equal(await buttons.first().textContent(), 'Edit')
    await choose('Set expiry', '1 day')
    await warnings.getByText(`${ip} was permanent, and will now be released`).waitFor()
    await buttons.first().getByText('Renew').waitFor()
    await page.getByText(`${ip} now expires`).waitFor()
    await undo()
    await warnings.waitFor({ state: 'detached' })

    await choose('Set expiry', '1 day')
    await warnings.getByRole('button').click()
    await choose('Renew', 'No expiry')
    await page.getByText(`${ip} renewed, with no expiry.`).waitFor()
    await undo()
    await buttons.getByText('Renew').waitFor()
    await warnings.waitFor({ state: 'detached' })
  })

  await t.test('a release is undone from the history, even during the hold period', async t => {
    const request = { network_id: neighbour.id, ip: '10.87.1.40', hostname: 'gone' }
    const { id: allocation } = await world.post('api/v1/allocations', request)
    const steps = [{ release: { id: allocation } }]
    await world.post('api/v1/allocations/bulk', { steps })
    const page = await world.openAs(t, 'admin', `networks/${neighbour.id}?a=10.87.1.40`)
    const history = page.getByRole('region', { name: 'History' })
    await history.getByRole('button', { name: 'Undo' }).click()
    await page.getByRole('button', { name: '10.87.1.40 used, gone' }).waitFor()
    t.match(await world.get(`api/v1/allocations/${allocation}`), { status: 'allocated' })
  })

  await t.test('shortcuts go to adjacent networks, the next free address, and back', async t => {
    const page = await world.openAs(t, 'admin', `networks/${id}`)
    await page.getByRole('button', { name: /Next free/ }).waitFor()
    await page.keyboard.press(']')
    await page.getByRole('heading', { name: '10.87.1.0/24' }).waitFor()
    await page.keyboard.press('[')
    await page.getByRole('heading', { name: '10.87.0.0/24 Web' }).waitFor()
    await page.keyboard.press('n')
    await page.getByRole('dialog').getByText('10.87.0.1').waitFor()
    await page.keyboard.press('Escape')
    await page.getByRole('dialog').waitFor({ state: 'detached' })
    await page.keyboard.press('Escape')
    await page.getByRole('link', { name: '10.87.1.0/24' }).waitFor()
    t.match(page.url(), /\/ui\/$/)
  })

  await t.test('the filter searches all of a large network, in any VRF', async t => {
    await world.post('api/v1/vrfs', { name: 'lab' })
    for (const vrf of ['default', 'lab']) {
      const large = await world.post('api/v1/networks', { cidr: '172.16.0.0/16', vrf })
      const request = { network_id: large.id, ip: '172.16.200.7', hostname: 'needle' }
      await world.post('api/v1/allocations', request)
      const page = await world.openAs(t, 'admin', `networks/${large.id}`)
      await page.getByLabel('Filter').fill('needle')
      await page.getByRole('link', { name: '172.16.200.7' }).click()
      await page.getByRole('button', { name: 'Grid' }).click()
      await page.getByRole('button', { name: '172.16.200.7 used, needle' }).waitFor()
      t.match(page.url(), /a=172\.16\.200\.7/)
    }
  })

  await t.test('a name in another VRF is found from any page, by keyboard', async t => {
    const page = await world.openAs(t, 'admin', 'overview')
    await page.getByRole('heading', { level: 1 }).waitFor()
    await page.keyboard.press('/')
    await page.keyboard.type('needle')
    await page.getByRole('option', { name: /172\.16\.200\.7.*lab/ }).waitFor()
    await page.keyboard.press('ArrowDown')
    await page.keyboard.press('Enter')
    await page.getByRole('navigation', { name: 'Breadcrumbs' }).getByText('lab').waitFor()
    const panel = page.getByRole('complementary', { name: '172.16.200.7' })
    await panel.getByRole('region', { name: 'History' }).getByText('allocated it').waitFor()
  })

  await t.test('axe finds no serious violations with a menu, form or dialog open', async t => {
    const openersByPath: { [path: string]: (page: Page) => Promise<unknown> } = {
      '': page => page.getByRole('button', { name: 'New network' }).click(),
      '?columns': page => page.getByRole('button', { name: 'Columns' }).click(),
      '?account': page => page.getByRole('button', { name: 'admin' }).click(),
      [`networks/${neighbour.id}?a=10.87.1.9`]: page =>
        page.getByRole('button', { name: 'Set expiry' }).click(),
      [`networks/${neighbour.id}?a=10.87.1.10`]: async page => {
        await page.getByRole('complementary').getByRole('button', { name: 'Edit' }).click()
      },
      [`networks/${id}`]: async page => {
        await page.getByRole('button', { name: '10.87.0.40 free' }).focus()
        for (let n = 0; n < 3; n++) await page.keyboard.press('Shift+ArrowRight')
      },
      overview: async page => {
        await page.keyboard.press('/')
        await page.keyboard.type('needle')
        await page.getByRole('option').first().waitFor()
      },
    }
    for (const colorScheme of ['light', 'dark']) {
      const page = await world.openAs(t, 'admin', '', { colorScheme })
      for (const [path, open] of Object.entries(openersByPath)) {
        await page.goto(`${world.daemon.url}/ui/${path}`)
        await page.locator('.loading, .waiting').first().waitFor({ state: 'detached' })
        await open(page)
        t.strictSame(await accessibilityViolations(page), [], `${path} ${colorScheme}`)
      }
    }
  })

  await t.test('every tab stop has a visible focus indicator', async t => {
    const page = await world.openAs(t, 'admin', '', { bypassCSP: true })
    for (const path of ['', `networks/${neighbour.id}?a=10.87.1.9`, 'overview']) {
      await page.goto(`${world.daemon.url}/ui/${path}`)
      await page.locator('.loading, .waiting').first().waitFor({ state: 'detached' })
      await page.addStyleTag({ content: '* { transition: none !important }' })
      const stops = new Set<string>()
      for (let n = 0; n < TAB_STOPS_MAX; n++) {
        await page.keyboard.press('Tab')
        const { name, isSeen: isFocusVisible } = (await page.evaluate(DESCRIBE_FOCUS)) as {
          name: string
          isSeen: boolean
        }
        // After the last tab stop, focus leaves the page.
        if (stops.has(name) || name.startsWith('BODY')) break
        stops.add(name)
        t.ok(isFocusVisible, `${path}: ${name}`)
      }
      t.ok(stops.size > 8, `${path} has ${stops.size} stops`)
    }
  })
})
