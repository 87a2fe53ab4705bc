// A key for DNS updates is made, shown once and deleted in a real browser.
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
  await page.getByRole('button', { name: 'Delete key' }).click()
  await page.keyboard.type('certs')
  await page.keyboard.press('Enter')
  await page.getByText('With a key, a program').waitFor()
  t.same(await keys(), [])
})
