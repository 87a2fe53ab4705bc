// The search's answers about sites and free prefixes, and the targets that a site's copy proposes, in a real browser.
import { t } from '../../support/tap.js'
import { accessibilityViolations } from '../axe.js'
import { BrowserFixture, noBrowser } from '../world.js'

t.test('a dual-stack site is found, extended and copied', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const add = (cidr: string, more = {}) => world.post('api/v1/networks', { cidr, ...more })
  await world.post('api/v1/vrfs', { name: 'lab' })
  await add('10.10.0.0/16', { vrf: 'lab' })
  await add('10.0.0.0/8')
  for (const cidr of ['10.10.0.0/16', '2001:db8::/48'])
    await add(cidr, { site: 'Berlin', description: 'Campus', status: 'container' })
  await add('10.10.1.0/24', { description: 'Campus servers' })
  const page = await world.openAs(t, 'admin')
  const option = (name: RegExp) => page.getByRole('option', { name })
  const button = (name: string) => page.getByRole('button', { name, exact: true }).last()
  const search = async (text: string): Promise<void> => {
    await page.locator('.search-button').click()
    await page.locator('dialog.search input').fill(text)
  }
  const isAccessible = async (what: string): Promise<void> => {
    t.strictSame(await accessibilityViolations(page), [], what)
  }

  await search('campus')
  await option(/Campus servers Berlin/)
    .first()
    .waitFor()
  t.equal(await option(/10\.10\.1\.0\/24/).count(), 2, 'the subnet has a shortcut to allocate')
  t.equal(await option(/10\.10\.0\.0\/16/).count(), 1, 'the container has none')
  await isAccessible('results')
  await page.keyboard.press('Escape')

  await search('10.10.12.0/24')
  await option(/is free in 10\.10\.0\.0\/16 Berlin Campus Create/).waitFor()
  await isAccessible('free prefix')
  await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
  await page.locator('[name=cidr]:focus').waitFor()
  await page.locator('select[name=vrf]').waitFor()
  await isAccessible('new network')
  await page.keyboard.press('Enter')
  await page.waitForURL(/networks\/net-/)
  t.match(await world.get('api/v1/search?q=10.10.12.0/24'), [{ kind: 'network', vrf: 'lab' }])

  await search('berl')
  await option(/^Berlin$/).click()
  await page.waitForURL(/sites\/berlin/)
  await button('Copy').click()
  await page.getByText(/No prefix can be proposed.*Enter a \/48/).waitFor()
  await isAccessible('copy without a parent')
  await page.getByLabel('Also copy 2001:db8::/48').uncheck()
  await page.getByText('2001:db8::/48 will not be copied.').waitFor()
  await page.getByLabel('New site').fill('Bonn')
  await button('Preview').click()
  await page.getByText('These networks of the site are not copied: 2001:db8::/48.').waitFor()

  await add('2001:db8::/47')
  await page.goto(`${world.daemon.url}/ui/sites/berlin`)
  await button('Copy').click()
  await page.getByLabel('New site').fill('Bonn')
  await isAccessible('copy')
  await button('Preview').click()
  await page.getByText('from 2001:db8::/48').waitFor()
  t.equal(await page.getByText('of the site are not copied').count(), 0)
  await button('Copy').click()
  await button('Undo').waitFor()
  const { networks } = (await world.get('api/v1/sites/bonn')) as { networks: { cidr: string }[] }
  t.same(
    networks.map(({ cidr }) => cidr),
    ['10.0.0.0/16', '10.0.1.0/24', '2001:db8:1::/48'],
  )

  await page.goto(`${world.daemon.url}/ui/sites/berlin`)
  await button('Copy').click()
  await button('Preview').click()
  await page.getByText('2001:db8::/47 has no free prefix for the copy of 2001:db8::/48.').waitFor()
})
