// The manual in a real browser: its search finds each topic by the field's term, and its pages fit a phone.
import { t } from '../support/tap.js'
import { accessibilityViolations } from './axe.js'
import { BrowserFixture, noBrowser } from './world.js'

/** The page that must be the first result for each term. */
const TERMS: { readonly [page: string]: readonly string[] } = {
  'operate/cluster': ['high availability', 'replacing a dead node'],
  'operate/branch-office': ['non-voting'],
  'operate/recover': ['disaster recovery', 'network partition', 'corrupt'],
  'operate/split-brain': ['split brain'],
  'operate/upgrade': ['rolling upgrade', 'rollback', 'breaking changes'],
  'operate/change-secrets': ['rotation'],
  'operate/security': ['at rest', 'reverse proxy', 'terminates'],
  'operate/sizing': ['CPU'],
  'operate/access': ['RBAC'],
  'operate/single-sign-on': ['SSO', 'MFA'],
  'operate/troubleshooting': ['pool exhaustion'],
  'use/migrate-dhcp': ['cutover'],
  'use/migrate-phpipam': ['phpipam migration', 'moving from phpIPAM'],
  'use/networks': ['child', 'supernet'],
  'use/hosts': ['how do I add a host', 'dual-stack'],
  'use/dhcp-relays': ['segment', 'ip helper-address'],
  'use/dns-updates': ['DDNS'],
  'use/command-line': ['CLI', 'prompts'],
  'integrate/http-api': ['pagination'],
  'integrate/transactions': ['atomic', 'optimistic'],
  'reference/cluster': ['learner'],
  'reference/errors': ['too-many-imports'],
}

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
  for (const [name, terms] of Object.entries(TERMS))
    for (const term of terms) {
      await field.fill(term)
      t.equal((await first.getAttribute('href'))?.split('#')[0], `${name}.html`, term)
    }
  await field.fill('split brainn')
  await first.click()
  await page.waitForURL(/operate\/split-brain\.html/)
  t.same(await accessibilityViolations(page), [])

  await page.goto(`${manual}/docs/operate/upgrade.md#is-a-node-damaged`)
  await page.waitForURL(/operate\/recover\.html#repair/)

  await page.setViewportSize({ width: 360, height: 740 })
  for (const name of ['index', 'reference/options', 'reference/cli', ...Object.keys(TERMS)]) {
    await page.goto(`${manual}/${name}.html`)
    t.equal(
      await page.evaluate('document.documentElement.scrollWidth'),
      360,
      `${name} fits a phone`,
    )
  }
})
