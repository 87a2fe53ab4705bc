// The manual in a real browser: its search and its redirects work, and its pages fit a phone.
import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { BrowserFixture, noBrowser } from './world.js'

/** Pages with wide tables or long commands. */
const WIDE_PAGES: readonly string[] = [
  'index',
  'reference/options',
  'reference/cli',
  'operate/cluster',
  'operate/branch-office',
  'operate/recover',
  'operate/split-brain',
  'operate/upgrade',
  'operate/change-secrets',
  'operate/security',
  'operate/sizing',
  'operate/access',
  'operate/single-sign-on',
  'operate/troubleshooting',
  'use/migrate-dhcp',
  'use/migrate-phpipam',
  'use/networks',
  'use/hosts',
  'use/dhcp-relays',
  'use/dns-updates',
  'use/command-line',
  'integrate/http-api',
  'integrate/transactions',
  'reference/cluster',
  'reference/errors',
]

t.test('the manual', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const page = await world.open(t)
  const manual = `${world.daemon.url}/manual`
  const field = page.getByRole('searchbox')
  const first = page.locator('#results a').first()

  await page.goto(`${manual}/operate/backup.html`)
  await field.fill('<img src=x>')
  await field.press('Enter')
  await page.getByRole('status').getByText('“<img src=x>”').waitFor()
  await field.fill('split brainn')
  await first.click()
  await page.waitForURL(/operate\/split-brain\.html/)
  t.same(await accessibilityViolations(page), [])

  const movedAnchor = 'is-a-node-damaged'
  await page.goto(`${manual}/docs/operate/upgrade.md#${movedAnchor}`)
  await page.waitForURL(/operate\/recover\.html#repair/)

  await page.setViewportSize({ width: 360, height: 740 })
  for (const name of WIDE_PAGES) {
    await page.goto(`${manual}/${name}.html`)
    t.equal(
      await page.evaluate('document.documentElement.scrollWidth'),
      360,
      `${name} fits a phone`,
    )
  }
})
