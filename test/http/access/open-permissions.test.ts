// With `auth.core: open`, requests need no token, but a token that is sent keeps its limits.

import { NODE_REQUEST_HEADER } from '../../../src/lib/index.js'
import { ipam } from '../../support/command-line.js'
import { t } from '../../support/tap.js'
import { startOffice } from '../subnet/office.js'

t.test('a role and the limits of a token apply, although anonymous callers have none', async t => {
  const office = await startOffice(t)
  const { harness } = office
  for (const cidr of ['10.1.0.0/24', '10.2.0.0/24'])
    t.equal((await harness.call('POST', '/api/v1/networks', { cidr })).status, 201)
  const host = await harness.call('POST', '/api/v1/allocations', { ip: '10.2.0.5' })
  const admin = await office.token('admin')
  const narrowed = async (limits: object): Promise<string> =>
    (await office.callWithToken(admin, 'POST', '/api/v1/tokens', limits)).json.token
  const path = `/api/v1/allocations/${host.json.id}`
  for (const [what, token, readStatus, releaseStatus] of [
    ['a reader', await office.token('reader'), 200, 403],
    ['a read-only token', await narrowed({ level: 'view' }), 200, 403],
    [
      'a token for another network',
      await narrowed({ scopes: [{ cidr: '10.1.0.0/24' }] }),
      404,
      404,
    ],
  ] as const) {
    const statusOf = async (method: string, target: string): Promise<number> =>
      (await office.callWithToken(token, method, target)).status
    t.equal(await statusOf('GET', path), readStatus, what)
    t.equal(await statusOf('POST', `${path}/release`), releaseStatus, what)
    t.equal(await statusOf('GET', '/api/v1/backup'), 403, what)
  }
  t.equal((await harness.call('GET', '/api/v1/backup')).status, 401)
  t.equal((await harness.call('GET', path)).json.status, 'allocated')
})

t.test('a request that a node sends needs a token, even through a local proxy', async t => {
  const { harness } = await startOffice(t)
  for (const proxied of [{}, { 'x-forwarded-for': '127.0.0.1' }]) {
    const headers = { [NODE_REQUEST_HEADER]: '1', ...proxied }
    t.equal((await harness.call('GET', '/api/v1/networks', undefined, headers)).status, 401)
  }
})

t.test('an empty restriction is refused', async t => {
  const office = await startOffice(t)
  const admin = await office.token('admin')
  for (const path of ['/api/v1/tokens', '/api/auth/permanent-tokens'])
    for (const ip_restrictions of [[], ['']]) {
      const { status } = await office.callWithToken(admin, 'POST', path, { ip_restrictions })
      t.ok([400, 422].includes(status), `${path} answers ${status}`)
    }
  const environment = { IPAM_SERVER: office.harness.url, IPAM_API_TOKEN: admin }
  for (const option of ['--from', '--scope', '--level', '--days', '--token'])
    t.match(
      await ipam(['token', 'create', option, ''], environment),
      { code: 2, out: /^$/ },
      option,
    )
  t.match(await ipam(['token', 'create', '--from', ' , '], environment), { code: 2 })
})
