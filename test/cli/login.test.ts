// ipam login: profiles that only their owner can read, and tokens that go to their own servers only.
import { chmodSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import t, { type Test } from 'tap'
import { PASSWORD, startOffice } from '../http/office.js'
import { ipam } from '../support/command-line.js'

function home(t: Test) {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-home-'))
  t.teardown(() => rmSync(directory, { recursive: true }))
  const file = join(directory, '.config', 'ipam', 'profiles.json')
  const on = (args: readonly string[], environment: Record<string, string> = {}) =>
    ipam(args, { HOME: directory, IPAM_PASSWORD: PASSWORD, ...environment })
  return { on, file }
}

t.test('whoever signed in needs no flag any more', async t => {
  const office = await startOffice(t)
  const { on, file } = home(t)
  const { url } = office.h
  const first = await on(['login', '--server', url, '-u', 'manager'])
  t.match(first, { code: 0, err: '', out: `Signed in as manager at ${url}.` })
  t.notMatch(first.out, /ipam_/)
  t.equal(statSync(file).mode & 0o777, 0o600)
  t.match(await on(['token', 'list']), { code: 0, out: /pt_1 .*ipam login on/ })

  t.match(await on(['login', 'work', '--server', url, '-u', 'admin']), { code: 0 })
  t.match(await on(['user', 'list']), { code: 0, out: /manager@/ }, 'the latest is used')
  t.match(await on(['user', 'list', '--profile', 'default']), { code: 1, err: /\(403\)/ })
  t.match(await on(['user', 'list'], { IPAM_PROFILE: 'default' }), { code: 1, err: /\(403\)/ })
  t.match(await on(['profile', 'list']), { out: /default +no +manager .*\nwork +yes +admin/ })
  t.match(await on(['profile', 'use', 'default']), { code: 0, out: /default .* is used/ })
  t.match(await on(['user', 'list']), { code: 1, err: /\(403\)/ })
  t.match(await on(['list', '--profile', 'home']), {
    code: 2,
    err: /no profile home.*default, work/,
  })

  const kept = readFileSync(file, 'utf8')
  t.match(await on(['login', '-u', 'manager']), { code: 0 }, 'the server is known by now')
  t.notMatch(await on(['token', 'list']), { out: /pt_1/ }, 'the token before is revoked')
  t.not(readFileSync(file, 'utf8'), kept)
  t.match(await on(['logout']), { code: 0, out: /default is gone/ })
  t.notMatch(readFileSync(file, 'utf8'), /manager/)
  t.match(await on(['logout']), { code: 2, err: /nobody is signed in/ })
  t.match(await on(['login', '--server', url, '-u', 'admin'], { IPAM_PASSWORD: 'wrong' }), {
    code: 1,
    err: /password is wrong/,
  })
})

t.test('a token goes to no other server than its own', async t => {
  const office = await startOffice(t)
  const other = await startOffice(t)
  const { on } = home(t)
  await on(['login', '--server', office.h.url, '-u', 'admin'])
  const refused = { code: 1, err: /Authentication required/ }
  t.match(await on(['user', 'list', '--server', other.h.url]), refused)
  t.match(await on(['user', 'list'], { IPAM_SERVER: other.h.url }), refused)
  t.match(await on(['user', 'list', '--server', office.h.url]), { code: 0 })
  t.match(await on(['logout'], { IPAM_SERVER: other.h.url }), { out: /its token revoked/ })
})

t.test('a profile may have any name', async t => {
  const { h } = await startOffice(t)
  const { on } = home(t)
  t.match(await on(['login', 'constructor', '--server', h.url, '-u', 'admin']), { code: 0 })
})

t.test('a login to another cluster revokes no token there', async t => {
  const office = await startOffice(t)
  const other = await startOffice(t)
  const { on } = home(t)
  await on(['login', '--server', office.h.url, '-u', 'admin'])
  t.match(await on(['login', '--server', other.h.url, '-u', 'admin']), { code: 0 })
  t.match(await on(['token', 'list']), { code: 0, out: /pt_1 / }, 'not even one of the same id')
  t.match(await on(['token', 'create']), { code: 1, err: /token create --user NAME/ })
})

t.test('a profile that others can read is told of, a damaged one named', async t => {
  const office = await startOffice(t)
  const { on, file } = home(t)
  await on(['login', '--server', office.h.url, '-u', 'admin'])
  chmodSync(file, 0o644)
  t.match(await on(['user', 'list']), { code: 0, err: `chmod 600 ${file}\n` })
  writeFileSync(file, '{"profiles": {"default": 1}}')
  t.match(await on(['user', 'list']), { code: 1, err: `${file} is damaged` })
})
