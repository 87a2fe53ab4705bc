// The dry run of a split or merge says where the hosts go, and what becomes of their gateway, VLAN and labels.
import { t } from '../../support/tap.js'
import { startPlan } from './plan.js'

t.test('a split names the part that has no gateway, and counts what each part gets', async t => {
  const { json } = await startPlan(t)
  await json('POST /networks', { cidr: '10.0.0.0/16', site: 'bonn' })
  await json('PATCH /networks/net-1', { gateway: '10.0.0.254', vlan_id: 10, role: 'office' })
  for (const ip of ['10.0.0.5', '10.0.0.130', '10.0.0.131']) await json('POST /allocations', { ip })
  await json('POST /ranges', { first: '10.0.0.200', last: '10.0.0.209' })
  const preview = await json('POST /networks/net-1/split', { prefix_length: 25, dry_run: true })
  const kept = { vlan_id: 10, tenant: null, site: 'bonn', role: 'office' }
  const from = { cidr: '10.0.0.0/24', gateway: '10.0.0.254', ...kept }
  t.same(preview.handed_over, { allocations: 2, reservations: 0, ranges: 1 })
  t.has(preview.transfers, [
    { from, to: { cidr: '10.0.0.0/25', gateway: null, ...kept }, allocations: 1, ranges: 0 },
    { from, to: { ...from, cidr: '10.0.0.128/25' }, allocations: 2, ranges: 1 },
  ])
})

t.test('a merge shows the settings that the hosts of each network get', async t => {
  const { json } = await startPlan(t)
  await json('PATCH /networks/net-1', { gateway: '10.0.0.1', vlan_id: 10 })
  await json('POST /networks', { cidr: '10.0.1.0/24', gateway: '10.0.1.1', hold_hours: 2 })
  await json('POST /allocations', { ip: '10.0.1.5' })
  const preview = await json('POST /networks/net-1/merge', { with: ['net-2'], dry_run: true })
  const to = { cidr: '10.0.0.0/23', gateway: '10.0.0.1', vlan_id: 10, hold_hours: 2 }
  t.same(preview.handed_over, { allocations: 1, reservations: 0, ranges: 0 })
  t.has(preview.transfers, [
    { from: { cidr: '10.0.0.0/24', hold_hours: 0 }, to, allocations: 0 },
    { from: { cidr: '10.0.1.0/24', gateway: '10.0.1.1', vlan_id: null }, to, allocations: 1 },
  ])
  const resize = await json('POST /networks/net-1/resize', { cidr: '10.0.0.0/25', dry_run: true })
  t.equal(resize.transfers, undefined)
})
