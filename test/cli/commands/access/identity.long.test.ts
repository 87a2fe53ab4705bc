// Tests `ipam user` and `ipam token` against a real server with authentication, which `startOffice` starts.

import { PASSWORD, startOffice } from '../../../http/subnet/office.js'
import { ipam } from '../../../support/command-line.js'
import { t } from '../../../support/tap.js'

t.test('an admin adds, changes and deletes a user', async t => {
  const server = await startOffice(t)
  const connection = ['--server', server.harness.url, '--token', await server.token('admin')]
  const environment = { IPAM_PASSWORD: 'a long password' }
  const user = (...args: string[]) => ipam(['user', ...args, ...connection], environment)
  t.match(await user('add', 'anna', '--email', 'anna@example.com', '--role', 'manager'), {
    code: 0,
    out: 'User anna added as manager.\n',
  })
  t.match(await user('list'), { code: 0, out: /anna +manager +yes +anna@example\.com +-/ })
  t.equal((await server.login('anna', 'a long password')).status, 200)
  const other = { IPAM_PASSWORD: 'another password' }
  const change = ['user', 'passwd', 'anna', ...connection]
  t.match(await ipam(change, other), { code: 0, out: /was changed/ })
  t.equal((await server.login('anna', 'another password')).status, 200)
  t.match(await user('role', 'anna', 'user'), { code: 0, out: 'anna is user now.\n' })
  t.match(await user('deactivate', 'anna'), { code: 0, out: 'anna was deactivated.\n' })
  t.equal((await server.login('anna', 'another password')).status, 401)
  t.match(await user('activate', 'anna'), { code: 0 })
  t.match(await user('delete', 'anna'), { code: 0, out: 'User anna deleted.\n' })
  t.match(await user('delete', 'anna'), { code: 1, err: /there is no user named anna/ })
})

t.test('errors are readable and do not contain the password', async t => {
  const server = await startOffice(t)
  const environment = { IPAM_SERVER: server.harness.url, IPAM_PASSWORD: 'short1' }
  const add = ['user', 'add', 'anna', '--email', 'anna@example.com']
  t.match(await ipam(add, environment), { code: 1, err: /Authentication required.*\(401\)/ })
  const manager = { ...environment, IPAM_API_TOKEN: await server.token('manager') }
  t.match(await ipam(['user', 'list'], manager), { code: 1, err: /ipam:admin.*\(403\)/ })
  const admin = { ...environment, IPAM_API_TOKEN: await server.token('admin') }
  const refused = await ipam(add, admin)
  t.match(refused, { code: 1, err: /at least 8 characters.*\(422\)/ })
  t.notMatch(refused.err, 'short1')
  t.match(await ipam(['user', 'delete', 'admin'], admin), { code: 1, err: /\(409\)/ })
})

t.test('an API token is created, listed and revoked', async t => {
  const server = await startOffice(t)
  const environment = { IPAM_SERVER: server.harness.url, IPAM_PASSWORD: PASSWORD }
  const signIn = ['--user', 'manager']
  const created = await ipam(
    ['token', 'create', ...signIn, '-d', 'nightly job', '--days', '30', '--from', '127.0.0.1,::1'],
    environment,
  )
  t.equal(created.code, 0, created.err)
  const token = created.out.trim()
  t.match(token, /^ipam_\w{49}$/)
  const withToken = { IPAM_SERVER: server.harness.url, IPAM_API_TOKEN: token }
  const list = await ipam(['token', 'list'], withToken)
  t.match(list, { code: 0, out: /pt_1 +ipam_\w{4} .*127\.0\.0\.1\/32,::1\/128 +nightly job/ })
  t.notMatch(list.out, token)
  t.match(await ipam(['network', 'list'], withToken), { code: 0 })
  t.match(await ipam(['token', 'create'], withToken), { code: 1, err: /\(403\)/ })
  t.match(await ipam(['token', 'revoke', 'pt_1', ...signIn], environment), { code: 0 })
  t.match(await ipam(['network', 'list'], withToken), { code: 1, err: /not valid.*\(401\)/ })
  const wrong = { ...environment, IPAM_PASSWORD: 'not this one' }
  t.match(await ipam(['token', 'list', ...signIn], wrong), { code: 1, err: /wrong.*\(401\)/ })
})
