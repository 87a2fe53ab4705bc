// A number of a pool is named by a JSON number as well as by a string.
import { t } from '../../support/tap.js'
import { startScoped } from '../access/scoped.js'

t.test('a VLAN is taken, changed and released by its number', async t => {
  const { admin, make } = await startScoped(t)
  await make('number-pools', { name: 'vlans', kind: 'vlan', range_start: 10, range_end: 99 })
  const post = (action: string, body: object) => admin(`POST number-pools/vlans/${action}`, body)
  t.equal((await post('allocate', { value: 20 })).json.value, '20')
  t.equal((await post('allocate', { value: '20' })).status, 409)
  t.equal((await post('allocate', { value: null })).json.value, '10')
  t.equal((await post('update', { value: 20, name: 'guests' })).json.name, 'guests')
  t.equal((await post('release', { value: 20 })).status, 204)
  const steps = [{ allocate_number: { pool: 'vlans', value: 30 } }]
  t.equal((await make('transactions', { steps })).results[0].value, '30')
  for (const value of [1.1, -1, 2 ** 32, true, ''])
    t.match(await post('allocate', { value }), { status: 400, text: /whole number/ }, String(value))
})
