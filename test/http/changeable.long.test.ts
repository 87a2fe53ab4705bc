// What the console asks before it shows a member a button or a form.
import { t } from '../support/tap.js'
import { inDefault, listed, startScoped } from './access/scoped.js'

t.test('the rows that are called changeable are those that a change is accepted for', async t => {
  const { office, gateway, admin, anna, make, grant } = await startScoped(t, 'view')
  const limits = { ownOnly: true, addressesMax: null, prefixLengthMin: null }
  const to = { userId: office.user('anna').id, teamId: null }
  gateway.apply({
    type: 'grant.create',
    ...to,
    scope: inDefault('10.1.2.0/24'),
    level: 'allocate',
    ...limits,
  })
  grant(inDefault('10.1.8.0/21'), 'manage')
  await make('networks', { cidr: '10.1.8.0/24' })
  for (const network_id of ['net-3', 'net-4', 'net-5']) {
    await make('allocations', { network_id })
    await anna('POST allocations', { network_id })
  }
  for (const net of ['10.1.2', '10.1.8']) {
    await make('ranges', { first: `${net}.100`, last: `${net}.110` })
    await make('reservations', { cidr: `${net}.16/30` })
    await anna('POST reservations', { cidr: `${net}.32/30` })
  }
  const [all, accepted]: [unknown[], unknown[]] = [[], []]
  for (const list of ['networks', 'allocations', 'ranges', 'reservations'])
    for (const id of await listed(admin, list, 'id')) {
      all.push(id)
      if ((await anna(`PATCH ${list}/${id}`, { description: 'x' })).status === 200)
        accepted.push(id)
    }
  const path = `GET access/changeable?ids=${all},alloc-99,nonsense,`
  t.equal(accepted.length, 7)
  t.strictSame((await anna(path)).json, accepted)
  t.strictSame((await admin(path)).json, all)
})

t.test('a member reads the definitions of custom fields', async t => {
  const { anna, make } = await startScoped(t)
  for (const [entity_type, field_name] of [
    ['ip', 'rack'],
    ['subnet', 'zone'],
  ])
    await make('/api/custom-fields', { entity_type, field_name, field_type: 'text' })
  t.strictSame(await listed(anna, 'custom-fields', 'field_name'), ['rack'])
  t.strictSame(await listed(anna, 'custom-fields?entity_type=subnet', 'field_name'), ['zone'])
})
