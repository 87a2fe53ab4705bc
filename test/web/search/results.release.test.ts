// Tests what the search's results say and open, and the page of VRFs, in a real browser against a real node.
import { t } from '../../support/tap.js'
import { accessibilityViolations } from '../axe.js'
import { BrowserFixture, noBrowser } from '../world.js'

t.test('the results of a search', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  await world.post('api/v1/networks', { cidr: '10.1.0.0/24' })
  await world.post('api/v1/allocations', { ip: '10.1.0.5', hostname: 'alpha' })
  await world.post('api/v1/allocations', { ip: '10.1.0.6', hostname: 'beta' })
  const gone = await world.post('api/v1/allocations', { ip: '10.1.0.7', hostname: 'gamma' })
  await world.delete(`api/v1/allocations/${gone.id}`)
  const bank = await world.post('api/v1/vrfs', { name: 'bank', import_targets: ['65000:10'] })
  for (let n = 0; n < 10; n++)
    await world.post('api/v1/networks', { cidr: `10.2.${n}.0/24`, vrf: 'bank' })
  const pool = { name: 'private', kind: 'asn', range_start: 64512, range_end: 65534 }
  await world.post('api/v1/number-pools', pool)
  await world.post('api/v1/number-pools/private/allocate', { value: '64600', name: 'edge' })
  const page = await world.openAs(t, 'admin', '', { viewport: { width: 1366, height: 768 } })
  const dialog = page.getByRole('dialog', { name: 'Search' })
  const option = (text: string) => dialog.getByRole('option').filter({ hasText: text })
  const search = async (text: string): Promise<void> => {
    await page.locator('.search-button').click()
    await dialog.getByRole('combobox').fill(text)
  }

  await t.test('Enter waits for the results of the typed text', async t => {
    await search('alpha')
    await option('10.1.0.5').waitFor()
    const answer = Promise.withResolvers<void>()
    const slow = /search\?q=beta/
    await page.route(slow, route => answer.promise.then(() => route.continue()))
    await Promise.all([page.waitForRequest(slow), dialog.getByRole('combobox').fill('beta')])
    await page.keyboard.press('Enter')
    t.ok(await dialog.isVisible())
    answer.resolve()
    await page.waitForURL(/\?a=/)
    t.match(page.url(), /a=10\.1\.0\.6$/)
  })

  await t.test('a broadcast address is not free, and a click outside closes', async t => {
    await search('10.1.0.255')
    await option('Broadcast address').waitFor()
    t.strictSame(await accessibilityViolations(page), [])
    await page.mouse.click(5, 700)
    await dialog.waitFor({ state: 'hidden' })
  })

  await t.test('a former address opens its history', async () => {
    await search('gamma')
    await option('10.1.0.7').click()
    await page.waitForURL(/history\?/)
    await page.getByRole('row').filter({ hasText: 'released' }).first().waitFor()
  })

  await t.test('an AS number leads to its pool, and a route target to its VRF', async t => {
    await search('AS64600')
    await option('edge').click()
    await page.waitForURL(/pools\/number\/private$/)
    await search('65000:10')
    await option('RT 65000:10').last().click()
    await page.getByRole('row').filter({ hasText: '65000:10' }).waitFor()
    await search('65000:10')
    await option('bank').click()
    const networks = page.getByRole('region', { name: 'Networks' })
    await networks.getByText('10 networks').waitFor()
    t.strictSame(await accessibilityViolations(page), [])
    await networks.getByRole('button').click()
    await networks.getByRole('link', { name: '10.2.9.0/24' }).waitFor()
    t.equal(await networks.getByRole('link').count(), 10)
  })

  await t.test('the former address of a VRF leads to its page in the plan', async t => {
    await page.goto(`${world.daemon.url}/ui/settings/vrfs/${bank.id}`)
    await page.getByText('10 networks').waitFor()
    t.equal(page.url(), `${world.daemon.url}/ui/vrfs/${bank.id}`)
    const tab = page.getByRole('group', { name: 'Plan' }).getByRole('link', { name: 'VRFs' })
    t.equal(await tab.getAttribute('aria-current'), 'page')
  })

  await t.test('on a phone, the search has a button that closes it', async t => {
    const viewport = { width: 390, height: 844 }
    const phone = await world.openAs(t, 'admin', 'vrfs', { viewport, hasTouch: true })
    await phone.locator('.search-button').tap()
    await phone.getByRole('combobox').fill('bank')
    await phone.getByRole('option').first().waitFor()
    await phone.getByRole('button', { name: 'Close' }).tap()
    await phone.getByRole('link', { name: 'bank' }).tap()
    await phone.getByText('10 networks').waitFor()
    t.equal(await phone.evaluate('document.documentElement.scrollWidth > innerWidth'), false)
  })
})
