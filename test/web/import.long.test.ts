// A file is dropped, looked at, put right, imported and taken back, in a real browser before a real node.
import t from 'tap'
import { noBrowser, World } from './world.js'

const plan = [
  'IP;Rechner;Wer;Raum Nr',
  '10.91.0.5;web-1;Ann;R1',
  '10.91.0.300;web-2;Ben;R2',
  '10.91.0.7;web-3;;',
  '10.91.0.9;neu;;',
].join('\n')

t.test('a file is imported in the web console', { skip: noBrowser }, async t => {
  const world = await World.start(t)
  const { id } = await world.post('api/v1/networks', { cidr: '10.91.0.0/24', description: 'Lab' })
  await world.post('api/v1/allocations', { network_id: id, ip: '10.91.0.9', hostname: 'alt' })
  const page = await world.openAs(t, 'admin', 'import')
  const hosts = async () => {
    const all = (await world.get(`api/v1/allocations?network_id=${id}`)) as { hostname: string }[]
    return all.map(({ hostname }) => hostname).sort()
  }
  const row = (ip: string) => page.getByRole('row').filter({ hasText: ip })

  await t.test('it shows what would happen, and nothing has happened', async t => {
    await page.getByLabel('File', { exact: true }).setInputFiles({
      ...{ name: 'plan.csv', mimeType: 'text/csv', buffer: Buffer.from(plan) },
    })
    await page.getByRole('heading', { name: /^2 of 4 rows will change something/ }).waitFor()
    t.same(await hosts(), ['alt'])
    await row('10.91.0.9').getByText('hostname is alt here and neu in the file').waitFor()
  })

  await t.test('what is refused is put right where it stands', async () => {
    const field = page.getByLabel('Put IP right')
    await page.getByText('octet 300 is above 255').waitFor()
    await field.fill('10.91.0.30')
    await field.press('Enter')
    await page.getByRole('heading', { name: /^3 of 4 rows/ }).waitFor()
  })

  await t.test('a column means what somebody says', async () => {
    await page.getByLabel('What Raum Nr means').selectOption('Location')
    await page.getByLabel('What is here already').selectOption('Take what the file says')
    await page.getByRole('heading', { name: /^4 of 4 rows/ }).waitFor()
    await row('10.91.0.9').locator('del', { hasText: 'alt' }).waitFor()
  })

  await t.test('it is imported, and taken back', async t => {
    await page.getByRole('button', { name: 'Import 4 rows' }).click()
    await page.getByRole('heading', { name: '4 changes were made.' }).waitFor()
    t.same(await hosts(), ['neu', 'web-1', 'web-2', 'web-3'])
    await page.getByRole('button', { name: 'Take it back' }).click()
    await page.getByRole('heading', { name: 'Everything is as it was before.' }).waitFor()
    t.same(await hosts(), ['alt'])
    await page.getByRole('link', { name: 'Another file' }).click()
    await page.getByRole('link', { name: 'plan.csv' }).first().waitFor()
  })

  await t.test('a phone can say what a column means, too', async t => {
    const viewport = { width: 390, height: 844 }
    const phone = await world.openAs(t, 'admin', 'import', { viewport, hasTouch: true })
    await phone.getByLabel('File', { exact: true }).setInputFiles({
      ...{ name: 'plan.csv', mimeType: 'text/csv', buffer: Buffer.from(plan) },
    })
    await phone.getByText('Columns', { exact: true }).tap()
    await phone.getByLabel('What Raum Nr means').selectOption('Location')
    await phone.getByLabel('What is here already').selectOption('Take what the file says')
    await phone.getByRole('heading', { name: /^3 of 4 rows/ }).waitFor()
    t.equal(await phone.evaluate('document.documentElement.scrollWidth > innerWidth'), false)
  })

  await t.test('a file that is none is refused in words', async () => {
    await page.getByLabel('File', { exact: true }).setInputFiles({
      ...{ name: 'plan.xlsx', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.7') },
    })
    await page.getByRole('alert').getByText('This is a PDF').waitFor()
  })
})
