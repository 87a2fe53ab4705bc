// The import page also shows files without cells and copies of networks, and its texts must fit those.
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser } from './world.js'

t.test('the texts of the import page', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)

  await t.test('a file without cells is corrected in the file', async t => {
    const page = await world.openAs(t, 'admin', 'import')
    const buffer = Buffer.from('subnet 10.5.0.0 netmask 255.255.255.0 { }\n')
    await page
      .getByLabel('File', { exact: true })
      .setInputFiles({ name: 'dhcpd.conf', mimeType: 'text/plain', buffer })
    await page.getByText('edit the file and upload it again').waitFor()
    t.equal(await page.getByText('Select any cell').count(), 0)
  })

  await t.test('the undo of a copy does not speak of an import', async t => {
    const { id } = await world.post('api/v1/networks', { cidr: '10.0.0.0/16' })
    await world.post('api/v1/networks', { cidr: '10.0.1.0/24' })
    const page = await world.openAs(t, 'admin', `networks/${id}`)
    const click = (name: string) => page.getByRole('button', { name, exact: true }).click()
    await click('Copy 10.0.0.0/16')
    await page.getByLabel('Copy 10.0.0.0/16 to').fill('10.1.0.0/16')
    for (const name of ['Preview', 'Copy', 'Undo']) await click(name)
    await page.getByRole('heading', { name: 'Undo this copy?' }).waitFor()
    t.notMatch(await page.locator('.undo-import').textContent(), /import/)
    await click('Undo the copy')
    await page.getByRole('heading', { name: 'The copy was undone.' }).waitFor()
  })
})
