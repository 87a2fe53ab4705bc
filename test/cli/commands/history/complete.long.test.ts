// What a script reads from ipam who and ipam history is complete, or the command says that it is not.
import type { Test } from 'tap'
import { startScoped } from '../../../http/access/scoped.js'
import { ipam } from '../../../support/command-line.js'
import { t } from '../../../support/tap.js'

async function start(t: Test) {
  const { office, admin, make } = await startScoped(t)
  const environment = {
    IPAM_SERVER: office.harness.url,
    IPAM_API_TOKEN: await office.token('admin'),
  }
  const read = async (line: string) => {
    const { code, out, err } = await ipam([...line.split(' '), '-o', 'json'], environment)
    if (code !== 0) throw new Error(`${line}: ${err}`)
    return { json: JSON.parse(out), err }
  }
  return { read, admin, make }
}

t.test('who finds the holders in every VRF', async t => {
  const { read, make } = await start(t)
  await make('vrfs', { name: 'lab' })
  await make('networks', { cidr: '10.2.0.0/24', vrf: 'lab' })
  t.match((await read('who 10.2.0.5')).json, { state: 'nobody' })
  await make('allocations', { ip: '10.2.0.5', vrf: 'lab' })
  t.match((await read('who 10.2.0.5')).json, { state: 'allocation', vrf: 'lab' })
  await make('allocations', { ip: '10.2.0.5', vrf: 'default' })
  t.match((await read('who 10.2.0.5')).json, [{ vrf: 'default' }, { vrf: 'lab' }])
  t.match((await read('who 10.2.0.5 --vrf lab')).json, { vrf: 'lab' })
})

t.test('history lists all of a period, and says when it stops early', async t => {
  const { read, admin, make } = await start(t)
  const { id } = await make('allocations', { ip: '10.2.0.5' })
  for (let edit = 0; edit < 24; edit++)
    await admin(`PATCH allocations/${id}`, { description: `edit ${edit}` })
  for (let batch = 0; batch < 10; batch++)
    await make('allocations/bulk', {
      steps: Array(100).fill({ allocate: { network_id: 'net-2' } }),
    })
  t.match(await read('history 10.2.0.5 --since 2000-01-01'), { json: { length: 25 }, err: /^$/ })
  t.match(await read('history 10.2.0.5 --limit 25'), { json: { length: 25 }, err: /^$/ })
  t.match(await read('history 10.2.0.5'), { json: { length: 20 }, err: /latest 20/ })
  const { json, err } = await read('history --since 2000-01-01')
  t.same([json.length > 1025, err], [true, ''], 'it reads more than one page')
})
