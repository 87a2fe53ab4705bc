// What a VLAN pool has left when others use its ids, and whose its unused VLANs are.
import { t } from '../../support/tap.js'
import { startPlan } from '../networks/plan.js'

const pool = { name: 'campus', kind: 'vlan', range_start: 10, range_end: 13 }

t.test('a pool whose ids are in use through networks or another pool is full', async t => {
  const { json } = await startPlan(t)
  await json('POST /number-pools', pool)
  await json('POST /number-pools', { ...pool, name: 'other', range_end: 99 })
  for (const value of ['10', '11']) await json('POST /number-pools/other/allocate', { value })
  t.same(await json('GET /number-pools?nearly_full=true'), [])
  for (const id of [11, 12, 13, 14])
    await json('POST /networks', { cidr: `10.1.${id}.0/24`, vlan_id: id })
  const full = { name: 'campus', available_count: 2, bare_count: 2, next_free: null }
  t.has(await json('GET /number-pools/campus'), full)
  t.match(await json('GET /number-pools?nearly_full=true'), { length: 1, 0: full })
})

t.test("a site neither lists nor copies a shared pool's unused VLAN", async t => {
  const { json } = await startPlan(t)
  await json('POST /number-pools', pool)
  const take = (name: string) => json('POST /number-pools/campus/allocate', { name })
  await json('PATCH /networks/net-1', { site: 'bonn', vlan: (await take('bonn-lan')).id })
  await take('spare')
  const vlansOfBonn = async (): Promise<string[][]> => {
    const pairs = [{ from: '10.0.0.0/24', to: '10.9.0.0/24' }]
    const { id } = await json('POST /networks/copy', { pairs, site: 'ulm' })
    const rows: { value: string }[] = await json(`GET /imports/${id}/rows`)
    const { vlans } = await json('GET /sites/bonn')
    return [
      vlans.map(({ value }: { value: unknown }) => String(value)),
      rows.flatMap(({ value }) => /^VLAN ulm\/(\d+)/.exec(value)?.[1] ?? []),
    ]
  }
  const both = ['10', '11']
  t.same(await vlansOfBonn(), [both, both], 'the pool is not shared yet')
  const vlan = (await take('jena-lan')).id
  await json('POST /networks', { cidr: '10.1.0.0/24', site: 'jena', vlan })
  t.same(await vlansOfBonn(), [['10'], ['10']])
})
