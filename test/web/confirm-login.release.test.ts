// Tests `ipam login --browser`, confirmed in a real browser against a real node.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ipam } from '../support/command-line.js'
import { ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'
import { until } from '../system/until.js'
import { BrowserFixture, noBrowser, PASSWORD } from './world.js'

t.test('a member confirms a login by typing its code', { skip: noBrowser }, async t => {
  const world = await BrowserFixture.start(t)
  const anna = { username: 'anna', email: 'anna@example.com', password: PASSWORD, role: 'member' }
  await world.post('api/users', anna)
  const HOME = mkdtempSync(join(tmpdir(), 'ipam-home-'))
  t.teardown(() => rmSync(HOME, { recursive: true }))
  const args = [ipamProgram(), 'login', '--browser', '--server', world.daemon.url]
  const login = spawn(process.execPath, args, { env: { HOME } })
  t.teardown(() => void login.kill())
  const ended = once(login, 'close')
  let printed = ''
  for (const stream of [login.stdout, login.stderr]) stream.on('data', text => (printed += text))
  await until('the code is printed', async () => /code \S+\n/.test(printed))
  const [, link = '', code = ''] = /Open (\S+)\nand type the code (\S+)/.exec(printed) ?? []

  const page = await world.open(t)
  await page.goto(link)
  await page.getByLabel('User name').fill('anna')
  await page.getByLabel('Password').fill(PASSWORD)
  await page.keyboard.press('Enter')
  await page.getByText(/all permissions of anna\. Days until the token expires: 90/).waitFor()
  const field = page.getByLabel('Code from your terminal')
  t.equal(await field.inputValue(), '')
  await field.fill('12345')
  await page.keyboard.press('Enter')
  await page.getByText('This is not the code').waitFor()
  t.equal(login.exitCode, null)
  await field.fill(code.toUpperCase())
  await page.keyboard.press('Enter')
  await page.getByText('The CLI is signed in').waitFor()
  t.same(await ended, [0, null])
  t.match(printed, /Signed in as anna/)
  t.match(await ipam(['token', 'list'], { HOME }), { code: 0, out: /ipam login on/ })
  t.match(await ipam(['logout'], { HOME }), { out: /its token revoked/ })
})
