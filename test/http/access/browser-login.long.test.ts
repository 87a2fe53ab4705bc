// Tests the routes behind `ipam login --browser`, and that no limited token becomes a session.
import { t } from '../../support/tap.js'
import { startOffice } from '../subnet/office.js'

const CONFIRM = '/api/v1/logins/confirm'

t.test('a token works only after a signed-in user confirms link and code', async t => {
  const office = await startOffice(t, { auth: 'required' })
  const terms = { machine: 'laptop', days: 3 }
  const { token, link, code } = (await office.harness.call('POST', '/api/v1/logins', terms)).json
  t.notMatch(link, token)
  const body = { ...terms, code, request: new URL(link).searchParams.get('request') }
  const reader = await office.token('reader')
  const confirm = async (bearer: string, change = {}) =>
    (await office.callWithToken(bearer, 'POST', CONFIRM, { ...body, ...change })).status
  const list = () => office.callWithToken(token, 'GET', '/api/v1/tokens')
  t.equal((await office.harness.call('POST', CONFIRM, body)).status, 401)
  t.equal(await confirm((await office.createPermanentToken(reader)).token), 403)
  for (const change of [{ code: '' }, { code: '00000-00000' }, { days: 4 }, { machine: 'other' }])
    t.equal(await confirm(reader, change), 422, JSON.stringify(change))
  t.equal((await list()).status, 401)
  t.equal(await confirm(reader), 204)
  t.equal(await confirm(await office.token('admin')), 400, 'nobody takes it over')
  t.match((await list()).json.at(-1), {
    user: 'reader',
    description: 'ipam login on laptop',
    is_login: true,
  })
})

t.test('a permanent token in the session cookie is not exchanged for a session', async t => {
  const office = await startOffice(t, { auth: 'required' })
  const expires_at = new Date(office.harness.gateway.timeMs + 600_000).toISOString()
  const { token } = await office.createPermanentToken(await office.token('admin'), { expires_at })
  const cookie = `ipam_${office.harness.gateway.store.reads.cluster()?.clusterUuid.slice(0, 8)}=${token}`
  const reply = await office.harness.call('GET', '/api/v1/networks', undefined, { cookie })
  t.equal(reply.status, 200)
  t.equal(reply.headers.get('set-cookie'), null)
})
