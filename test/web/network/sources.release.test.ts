// The console shows which import source owns an entry, what is missing, and what a run removes.
import { t } from '../../support/tap.js'
import { BrowserFixture, noBrowser } from '../world.js'

const LISTING = [
  'network,address,hostname',
  '10.1.0.0/24,10.1.0.5,web-1',
  '10.1.0.0/24,10.1.0.6,web-2',
  '10.1.1.0/24,10.1.1.5,db-1',
]

t.test("a source's entries and runs", { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const page = await world.openAs(t, 'admin', 'import', { viewport: { width: 1440, height: 900 } })
  const open = (path: string) => page.goto(`${world.daemon.url}/ui/${path}`)
  /** Uploads the first rows of the listing, and opens the preview. */
  const preview = async (rowCount: number, choices = {}): Promise<void> => {
    const buffer = Buffer.from(LISTING.slice(0, 1 + rowCount).join('\n'))
    const file = { name: 'plan.csv', mimeType: 'text/csv', buffer }
    const response = await page.request.post(`${world.daemon.url}/api/v1/sources/git/runs`, {
      multipart: { file, choices: JSON.stringify(choices) },
    })
    t.ok(response.ok(), await response.text())
    await open(`import/${(await response.json()).import.id}`)
  }
  const apply = async (): Promise<void> => {
    await page.getByRole('button', { name: 'Apply this run' }).click()
    await page.getByRole('heading', { name: /changes? (were |was )?made/ }).waitFor()
  }
  await preview(3, { expected_interval_seconds: 3600 })
  await apply()
  await preview(1)
  await page.getByText('Source git').waitFor()
  await page.getByRole('button', { name: 'Missing 3' }).click()
  await page.getByRole('row', { name: /Missing.*10\.1\.1\.0\/24/ }).waitFor()
  await apply()

  await open('')
  const rowOf = (cidr: string) => page.locator('.tree-row.network', { hasText: cidr })
  await rowOf('10.1.1.0/24').getByText('Missing').waitFor()
  await rowOf('10.1.0.0/24').getByText('git').waitFor()
  t.equal(await rowOf('10.1.0.0/24').getByText('Missing').count(), 0)
  await page.getByRole('link', { name: '10.1.1.0/24' }).click()
  await page.locator('.network-head .fact', { hasText: 'Source git Missing' }).waitFor()

  const [network] = (await world.get('api/v1/networks?cidr=10.1.0.0/24')) as { id: string }[]
  await world.post('api/v1/ranges', {
    network_id: network?.id,
    first: '10.1.0.100',
    last: '10.1.0.199',
  })
  await open(`networks/${network?.id}?view=grid`)
  await page.locator('.list-row', { hasText: 'web-2' }).getByText('Missing').waitFor()
  await page.locator('.range-bar').waitFor()
  // All rows of the grid fit below the range bar.
  await page.waitForFunction(`{
    const grid = document.querySelector('.grid-scroll')
    grid.scrollHeight <= grid.clientHeight
  }`)
  await page.getByRole('link', { name: '10.1.0.6' }).click()
  const panel = page.getByRole('complementary', { name: '10.1.0.6' })
  await panel.getByText('git Missing').waitFor()
  await panel.getByText('marked it as missing').waitFor()

  await open('history')
  await page
    .getByRole('link', { name: /ran import source git/ })
    .first()
    .click()
  await page.locator('.deeds li', { hasText: '10.1.0.6' }).getByText('Missing').waitFor()
  await page.getByRole('button', { name: 'Undo' }).click()
  // The whole run would be undone, so the console asks first.
  await page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click()
  await page.getByRole('link', { name: 'ran import source git' }).last().click()
  await page.getByText('Expected interval 1 hour').waitFor()

  // A source is overdue only after five minutes, so the node's answer is changed on its way.
  await page.route('**/api/v1/sources', async route => {
    const [source] = await (await route.fetch()).json()
    await route.fulfill({ json: [{ ...source, overdue: true }] })
  })
  await open('overview')
  await page.getByText('One import source has stopped running or keeps failing.').waitFor()
  await page.locator('#sources li', { hasText: /git.*last ran/ }).waitFor()
  await page.unrouteAll({ behavior: 'wait' })

  await preview(1, { prune_after_seconds: 0 })
  await page.getByRole('button', { name: 'Removed 3' }).waitFor()
  await apply()
  await open('')
  await rowOf('10.1.0.0/24').waitFor()
  t.equal(await rowOf('10.1.1.0/24').count(), 0)
})
