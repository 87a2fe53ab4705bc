// Enlarging an IP pool and creating a network in a reservation through the API, with their dry runs and undos.
import { jobSubmitContext } from '../../../src/effects/job-commands.js'
import { grant } from '../../ledger/granted.js'
import { t } from '../../support/tap.js'
import { startWorld } from '../access/confined-history-world.js'
import { type Harness, type Reply, startHarness } from '../harness.js'

const POOL = '/api/v1/ip-pools/links'

function undo(api: Harness, { headers }: Reply): Promise<Reply> {
  return api.call('POST', `/api/v1/changes/${headers.get('ipam-revision')}/undo`)
}

t.test('a patch enlarges a pool, and its undo works while the new space is unused', async t => {
  const api = await startHarness(t)
  const allocate = () => api.call('POST', `${POOL}/allocate`, { prefix_length: 24 })
  const fields = { name: 'links', pool_type: 'ipv4', cidr: '10.0.0.0/24' }
  await api.call('POST', '/api/v1/ip-pools', fields)
  await allocate()
  const patch = { cidr: '10.0.0.0/23', description: 'larger' }
  t.equal((await api.call('PATCH', `/dry-run${POOL}`, patch)).status, 200)
  t.equal((await allocate()).status, 409, 'a dry run changes nothing')
  const grow = () => api.call('PATCH', POOL, patch, { 'idempotency-key': 'grow' })
  const grown = await grow()
  t.match(grown.json, { ...patch, id: 1, available_count: 256 })
  t.equal((await grow()).text, grown.text, 'a retry gets the same answer')
  t.match((await api.call('PATCH', POOL, { cidr: fields.cidr })).text, 'must contain 10.0.0.0/23')
  await allocate()
  const refused = await undo(api, grown)
  t.equal(refused.status, 409)
  t.match(refused.text, /10\.0\.1\.0\/24 is .*would not fit in 10\.0\.0\.0\/24/)
  await api.call('POST', `${POOL}/release`, { allocated_cidr: '10.0.1.0/24' })
  t.equal((await undo(api, grown)).status, 200)
  t.match((await api.call('GET', POOL)).json, {
    ...fields,
    description: null,
    allocated_count: 256,
  })
})

t.test('the grants on a pool follow its growth, the undo, and the undo of that', async t => {
  const { gateway, admin } = await startWorld(t)
  const { reads } = gateway.store
  const identities = () => reads.identities()
  const member = identities()
    .users()
    .find(({ role }) => role === 'member')
  await admin('POST', '/ip-pools', { name: 'links', pool_type: 'ipv4', cidr: '172.20.1.0/24' })
  const origin = { actor: 'system', clientAddress: null, userAgent: null }
  const granting = grant(member?.id ?? 0, 'allocate', '172.20.1.0/24')
  await gateway.submit(granting, { ...jobSubmitContext, origin })
  await admin('PATCH', '/ip-pools/links', { cidr: '172.20.0.0/23' })
  for (const cidr of ['172.20.1.0/24', '172.20.0.0/23']) {
    await admin('POST', `/changes/${reads.changesBefore(null, 1)[0]?.revision}/undo`, {})
    t.equal((await admin('GET', '/ip-pools/links')).cidr, cidr)
    const scopes = identities()
      .grants()
      .filter(({ scope }) => scope.cidr?.startsWith('172.20.'))
    t.match(scopes, { length: 1, 0: { scope: { cidr } } })
  }
})

t.test('the undo of networks that took over a reservation brings it back', async t => {
  const api = await startHarness(t, {}, '10.0.0.0/16')
  const reserved = async () => (await api.call('GET', '/api/v1/reservations')).text
  await api.call('POST', '/api/v1/reservations', { cidr: '10.0.16.0/20', reason: 'project' })
  const body = { cidr: '10.0.16.0/21' }
  t.equal((await api.call('POST', '/api/v1/networks?dry_run=true', body)).status, 200)
  t.match(await reserved(), '10.0.16.0/20')
  const steps = [body, { cidr: '10.0.24.0/22' }].map(network => ({ create_network: network }))
  const created = await api.call('POST', '/api/v1/transactions', { steps })
  t.equal(created.status, 201)
  t.match(await reserved(), '10.0.28.0/22')
  t.equal((await undo(api, created)).status, 200)
  t.match(await reserved(), '10.0.16.0/20')
  t.notMatch(await reserved(), '10.0.28.0/22')
})
