// Tests `ipam login`: profiles are readable only by their owner, and a token is sent only to its own servers.
// `startOffice` starts a test server with the users admin, manager and reader. `pt_1` is the id of the first API token.
import { chmodSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Test } from 'tap'
import { PASSWORD, startOffice } from '../../../http/subnet/office.js'
import { ipam } from '../../../support/command-line.js'
import { t } from '../../../support/tap.js'

function temporaryHome(t: Test) {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-home-'))
  t.teardown(() => rmSync(directory, { recursive: true }))
  const file = join(directory, '.config', 'ipam', 'profiles.json')
  const cli = (args: readonly string[], environment: Record<string, string> = {}) =>
    ipam(args, { HOME: directory, IPAM_PASSWORD: PASSWORD, ...environment })
  return { cli, file }
}

t.test('after login, commands need no --server or --token', async t => {
  const server = await startOffice(t)
  const { cli, file } = temporaryHome(t)
  const { url } = server.harness
  const first = await cli(['login', '--server', url, '-u', 'manager'])
  t.match(first, { code: 0, err: '', out: `Signed in as manager at ${url}.` })
  t.notMatch(first.out, /ipam_/)
  t.equal(statSync(file).mode & 0o777, 0o600)
  t.match(await cli(['token', 'list']), { code: 0, out: /pt_1 .*ipam login on/ })

  t.match(await cli(['login', 'work', '--server', url, '-u', 'admin']), { code: 0 })
  t.match(await cli(['user', 'list']), { code: 0, out: /manager@/ }, 'the latest profile is used')
  t.match(await cli(['user', 'list', '--profile', 'default']), { code: 1, err: /\(403\)/ })
  t.match(await cli(['user', 'list'], { IPAM_PROFILE: 'default' }), { code: 1, err: /\(403\)/ })
  t.match(await cli(['profile', 'list']), { out: /default +no +manager .*\nwork +yes +admin/ })
  t.match(await cli(['profile', 'use', 'default']), { code: 0, out: /default .* is used/ })
  t.match(await cli(['user', 'list']), { code: 1, err: /\(403\)/ })
  t.match(await cli(['list', '--profile', 'home']), {
    code: 2,
    err: /no profile home.*default, work/,
  })

  const profilesBefore = readFileSync(file, 'utf8')
  t.match(await cli(['login', '-u', 'manager']), { code: 0 }, 'the server comes from the profile')
  t.notMatch(await cli(['token', 'list']), { out: /pt_1/ }, 'the previous token is revoked')
  t.not(readFileSync(file, 'utf8'), profilesBefore)
  t.match(await cli(['logout']), { code: 0, out: /default is gone/ })
  t.notMatch(readFileSync(file, 'utf8'), /manager/)
  t.match(await cli(['logout']), { code: 2, err: /nobody is signed in/ })
  t.match(await cli(['login', '--server', url, '-u', 'admin'], { IPAM_PASSWORD: 'wrong' }), {
    code: 1,
    err: /password is wrong/,
  })
})

t.test("a profile's token is not sent to other servers", async t => {
  const server = await startOffice(t)
  const other = await startOffice(t)
  const { cli } = temporaryHome(t)
  await cli(['login', '--server', server.harness.url, '-u', 'admin'])
  const refused = { code: 1, err: /Authentication required/ }
  t.match(await cli(['user', 'list', '--server', other.harness.url]), refused)
  t.match(await cli(['user', 'list'], { IPAM_SERVER: other.harness.url }), refused)
  t.match(await cli(['user', 'list', '--server', server.harness.url]), { code: 0 })
  t.match(await cli(['logout'], { IPAM_SERVER: other.harness.url }), { out: /its token revoked/ })
})

t.test('a profile may have any name', async t => {
  const { harness } = await startOffice(t)
  const { cli } = temporaryHome(t)
  t.match(await cli(['login', 'constructor', '--server', harness.url, '-u', 'admin']), { code: 0 })
})

t.test('a login to another cluster revokes no token there', async t => {
  const server = await startOffice(t)
  const other = await startOffice(t)
  const { cli } = temporaryHome(t)
  await cli(['login', '--server', server.harness.url, '-u', 'admin'])
  t.match(await cli(['login', '--server', other.harness.url, '-u', 'admin']), { code: 0 })
  t.match(
    await cli(['token', 'list']),
    { code: 0, out: /pt_1 / },
    'the token with the same id as the old one is not revoked',
  )
  t.match(await cli(['token', 'create']), { code: 1, err: /token create --user NAME/ })
})

t.test('warns about a profile file that others can read, and reports a corrupt one', async t => {
  const server = await startOffice(t)
  const { cli, file } = temporaryHome(t)
  await cli(['login', '--server', server.harness.url, '-u', 'admin'])
  chmodSync(file, 0o644)
  t.match(await cli(['user', 'list']), { code: 0, err: `chmod 600 ${file}\n` })
  writeFileSync(file, '{"profiles": {"default": 1}}')
  t.match(await cli(['user', 'list']), { code: 1, err: `${file} is damaged` })
})

t.test('a new password ends the login, and the error says why and what to do', async t => {
  const { url } = (await startOffice(t)).harness
  const { cli } = temporaryHome(t)
  await cli(['login', 'work', '--server', url, '-u', 'admin'])
  const { out: apiToken } = await cli(['token', 'create', '-u', 'admin'])
  const listed = JSON.parse((await cli(['token', 'list', '--json'])).out)
  t.match(listed.data, [{ is_login: true }, { is_login: false }])

  const newPassword = { IPAM_PASSWORD: `${PASSWORD}-new` }
  t.match(await cli(['user', 'passwd', 'admin'], newPassword), { code: 0 })
  t.match(await cli(['user', 'list']), {
    code: 1,
    err: /login of admin has ended: the password was changed.*\nsign in again with: ipam login work /,
  })
  t.match(await cli(['user', 'list'], { IPAM_API_TOKEN: apiToken.trim() }), { code: 0 })
  t.match(await cli(['login', 'work', '-u', 'admin'], newPassword), { code: 0 })
  t.match(await cli(['user', 'list']), { code: 0 })
})
