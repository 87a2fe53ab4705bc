// Tests what surrounds every page, in a real browser: errors, the search and the top bar; and the import's choices.
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser } from './world.js'

t.test('errors, search, top bar and import', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const { url } = world.daemon
  await world.post('api/v1/vrfs', { name: 'lab' })
  const { id } = await world.post('api/v1/networks', { cidr: '2001:db8:aaaa:bbbb::/64' })
  for (let n = 1; n <= 20; n++)
    await world.post('api/v1/allocations', { network_id: id, hostname: `printer-${n}` })
  await world.post('api/v1/networks', { cidr: '10.7.0.0/23', vrf: 'lab' })
  const range = { vrf: 'lab', first: '10.7.0.20', last: '10.7.0.49', name: 'printers' }
  const made = await world.post('api/v1/ranges', range)
  const page = await world.openAs(t, 'admin', '', { locale: 'de-DE' })

  await t.test('the search counts, shows all, and finds a range', async t => {
    await page.locator('.search-button').click()
    await page.keyboard.type('printer')
    await page.getByText('16 von 21 Treffern').waitFor()
    await page.getByRole('button', { name: 'Alle zeigen' }).click()
    await page.getByText('21 Treffer', { exact: true }).waitFor()
    t.equal(await page.locator('#found [role=option]').count(), 21)
    await page.getByRole('option', { name: /printers 10\.7\.0\.0\/23, lab/ }).click()
    t.match(page.url(), `networks/${made.network_id}?range=${made.id}`)
  })

  await t.test('a 429 and the page of a proxy are sentences', async t => {
    await page.route('**/api/v1/search*', route =>
      route.fulfill({ status: 429, headers: { 'Retry-After': '20' }, json: {} }),
    )
    await page.route('**/api/v1/imports', route => route.fulfill({ status: 500, body: '<h1>Oh' }))
    await page.goto(`${url}/ui/import`)
    await page.getByText(/nicht lesen kann \(Status 500\)/).waitFor()
    await page.locator('.search-button').click()
    await page.keyboard.type('x')
    await page.locator('dialog').getByText('Bitte in 20 Sekunden erneut versuchen.').waitFor()
    t.equal(
      await page.locator('dialog.search [role=status]').count(),
      0,
      'no "not found" beside it',
    )
    await page.unrouteAll()
  })

  await t.test('an import takes a VRF, gives German reasons, and asks before an undo', async t => {
    await page.goto(`${url}/ui/import/000000000000`)
    await page.getByText('Diesen Import gibt es nicht').waitFor()
    const buffer = Buffer.from('IP,Hostname\n10.9.0.5,web\n10.9.0.300,db\n')
    await page.locator('[type=file]').setInputFiles({ name: 'a.csv', mimeType: 'text/csv', buffer })
    await page.getByText('300 ist größer als 255').waitFor()
    const firstPlan = page.url()
    await page.getByLabel('VRF für Zeilen ohne Angabe').selectOption('lab')
    await page.waitForURL(({ href }) => href !== firstPlan)
    await page.locator('.import-deeds button').first().click()
    await page.getByRole('button', { name: 'Zurücknehmen' }).click()
    await page.getByText(/Die 2 hinzugefügten Einträge werden gelöscht: .*10\.9\.0\.5/).waitFor()
    t.match(await world.get('api/v1/search?q=10.9.0.5'), [
      { vrf: 'lab', taken: { hostname: 'web' } },
    ])
    await page.getByRole('button', { name: 'Import rückgängig machen', exact: true }).click()
    await page.getByRole('dialog').waitFor({ state: 'detached' })
  })

  await t.test('the top bar fits in every language and width', async t => {
    // As much room as a cluster with dead nodes needs.
    const overflow = `(async () => {
      await new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))
      const bar = document.querySelector('.top')
      bar.querySelector('.cluster span').textContent = '2 nœuds sur 3 manquants'
      return bar.scrollWidth - bar.clientWidth
    })()`
    for (const language of ['en', 'zh', 'de', 'fr', 'es']) {
      await page.evaluate(`localStorage.setItem('ipam.language', '${language}')`)
      await page.goto(`${url}/ui/import`)
      await page.locator('.cluster').waitFor()
      for (const width of [1280, 1040, 721, 390]) {
        await page.setViewportSize({ width, height: 800 })
        t.equal(await page.evaluate(overflow), 0, `${language} at ${width}`)
      }
    }
  })

  await t.test('an address outside every network leads to its page', async t => {
    await world.post('api/ipam/ip-addresses/', { address: '192.0.2.9/24', dns_name: 'stray' })
    await page.locator('.search-button').click()
    await page.keyboard.type('stray')
    await page.getByRole('option', { name: /stray fuera de toda red/ }).click()
    t.match(page.url(), /networks\/net-\d+\?a=192\.0\.2\.9$/)
  })
})
