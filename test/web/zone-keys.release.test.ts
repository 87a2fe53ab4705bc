// A key for DNS updates is made, shown once, added to a second zone and deleted in a real browser.
import { t } from '../support/tap.js'
import { BrowserFixture, noBrowser } from './world.js'

t.test("a zone's page has its keys", { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  await world.post('api/v1/zones', { name: 'lab.example', ns: ['ns.example'] })
  const page = await world.openAs(t, 'admin', 'dns/zones/lab.example')
  const keys = () => world.get('api/v1/zones/lab.example/keys')
  await page.getByRole('button', { name: 'New key' }).click()
  await page.getByRole('textbox', { name: 'Name', exact: true }).fill('certs')
  await page.getByLabel('Names that it may change').fill('_acme-challenge.*, www')
  await page.getByLabel('Types').fill('SOA')
  await page.getByRole('button', { name: 'Create' }).click()
  await page.locator('[name=types][aria-invalid=true]').waitFor()
  await page.getByLabel('Types').fill('txt')
  await page.getByRole('button', { name: 'Create' }).click()
  const statement = (await page.getByRole('figure', { name: 'nsupdate' }).textContent()) ?? ''
  t.match(statement, /^key "certs" \{\s+algorithm hmac-sha256;\s+secret "[\w+/]{43}=";/)
  t.match(await keys(), [{ names: ['_acme-challenge.*', 'www'], types: ['TXT'], owner: 'admin' }])

  await page.getByRole('button', { name: 'certs', exact: true }).click()
  t.equal(await page.getByRole('figure', { name: 'nsupdate' }).count(), 0, 'the secret is gone')

  await world.post('api/v1/zones', { name: 'shop.example', ns: ['ns.example'] })
  await page.goto(page.url().replace('lab.example', 'shop.example'))
  await page.getByRole('button', { name: 'New key' }).click()
  await page.getByRole('textbox', { name: 'Name', exact: true }).fill('certs')
  await page.getByLabel('Use the existing key').check()
  await page.getByLabel('Names that it may change').fill('*')
  await page.getByLabel('Types').fill('A')
  await page.getByRole('button', { name: 'Create' }).click()
  await page.getByRole('button', { name: 'certs', exact: true }).click()
  t.match(await keys(), [{ types: ['TXT'], other_zones: ['shop.example'] }])

  await page.getByRole('button', { name: 'Delete key' }).click()
  await page.getByText('remains valid in lab.example').waitFor()
  await page.getByLabel('Delete the key from all of its zones').check()
  await page.locator('[name=typed]').fill('certs')
  await page.keyboard.press('Enter')
  await page.getByText('With a key, a program').waitFor()
  t.same(await keys(), [])
})
