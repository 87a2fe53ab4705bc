// Tests the warnings that the web console shows with a download, in a real browser against a real node.
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser } from './world.js'

t.test('a download shows what its file leaves out', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const { id } = await world.post('api/v1/networks', { cidr: '10.91.0.0/24' })
  const macByName = { ignore: '01', 4711: '02', web: '02' }
  for (const [hostname, last] of Object.entries(macByName)) {
    const mac = `02:00:00:00:00:${last}`
    await world.post('api/v1/allocations', { network_id: id, hostname, mac_address: mac })
  }
  const page = await world.openAs(t, 'admin', 'import')
  const download = page.waitForEvent('download')
  await page.getByRole('link', { name: 'dnsmasq' }).click()
  t.match((await download).suggestedFilename(), /^ipam-dnsmasq-/)
  const heading = page.getByText('The file for dnsmasq has 3 warnings')
  await heading.waitFor()
  t.strictSame(await page.locator('.export-warnings li').allTextContents(), [
    '10.91.0.1: the name “4711” is left out, as it would be refused or misread.',
    '10.91.0.2: the name “ignore” is left out, as it would be refused or misread.',
    '10.91.0.3: left out, as 10.91.0.1 in the same network has the same MAC.',
  ])
  await page.getByRole('link', { name: 'NetBox VRFs' }).click()
  await heading.waitFor({ state: 'detached' })
})
