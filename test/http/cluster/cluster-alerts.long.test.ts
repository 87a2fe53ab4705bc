// Who sees the alerts about the cluster, and what the status says of backups.

import { fakeSnapshot } from '../../support/fake-snapshot.js'
import { t } from '../../support/tap.js'
import { listed, startScoped } from '../access/scoped.js'

const down = {
  code: 'unreachable',
  nodeId: 2,
  message: 'Node 2 does not answer.',
  severity: 'high',
} as const

t.test('an alert of the cluster has every field that one of a network has', async t => {
  const { gateway, admin } = await startScoped(t)
  t.ok(gateway.apply({ type: 'alerts.troubles', troubles: [down] }).ok)
  t.has((await admin('GET alerts')).json, [
    {
      ...{ kind: 'cluster', severity: 'high', message: down.message, subject: 'node 2' },
      ...{ vrf: '', network_id: '', allocation_id: null, code: 'unreachable', node_id: 2 },
    },
  ])
  for (const filter of ['vrf=default', 'cidr=0.0.0.0/0'])
    t.strictSame((await admin(`GET alerts?${filter}`)).json, [], filter)
  t.has((await admin('GET /api/reports/alerts')).json, { pagination: { total: 0 } })
})

t.test('a member learns of her unserved scope, and nothing of the cluster', async t => {
  const { gateway, admin, anna, grant } = await startScoped(t)
  for (const id of ['net-3', 'net-4']) await admin(`PUT networks/${id}/dhcp`, {})
  gateway.apply({ type: 'alerts.troubles', troubles: [down] })
  gateway.apply({ type: 'alerts.serving', unservedIds: [3, 4], servedIds: [] })
  t.strictSame(await listed(anna, 'alerts', 'subject'), ['10.1.2.0/24'])
  t.strictSame(await listed(admin, 'alerts?vrf=default', 'kind'), [
    'scope-unserved',
    'scope-unserved',
  ])
  grant({ kind: 'vrf', id: 1, cidr: null }, 'manage')
  t.strictSame(await listed(anna, 'alerts?status=all', 'kind'), [
    'scope-unserved',
    'scope-unserved',
  ])
})

t.test('the report of alerts neither lists nor counts an unserved scope', async t => {
  const { gateway, admin } = await startScoped(t)
  for (const id of ['net-3', 'net-4']) await admin(`PUT networks/${id}/dhcp`, {})
  gateway.apply({ type: 'alerts.serving', unservedIds: [3, 4], servedIds: [] })
  gateway.apply({ type: 'alerts.serving', unservedIds: [], servedIds: [4] })
  t.equal((await admin('GET alerts?status=all')).json.length, 2)
  for (const query of ['status=open', 'status=resolved', 'status=all', 'severity=critical']) {
    const { data, pagination } = (await admin(`GET /api/reports/alerts?${query}`)).json
    t.strictSame([data, pagination.total], [[], 0], query)
  }
})

t.test('the status names the last backup that was made, and the last that was checked', async t => {
  const { gateway, admin, anna } = await startScoped(t)
  const known = async () => (await admin('GET cluster/status')).json.last_backup
  t.equal(await known(), null)
  const { attention } = (await admin('GET cluster/status')).json
  gateway.store.take = async index => {
    const copy = fakeSnapshot(index, Buffer.alloc(100))
    return {
      ...copy,
      header: { ...copy.header, mark: { ...copy.header.mark, timeMs: gateway.timeMs } },
    }
  }
  const backUp = async () => {
    gateway.timeMs += 60_000
    const { headers } = await admin('GET backup')
    const { cluster_uuid } = (await admin('GET cluster/status')).json
    const index = Number(headers.get('ipam-revision'))
    return { cluster_uuid, index, taken_at: new Date(gateway.timeMs).toISOString(), node_id: 1 }
  }
  const timesOf = async () => {
    const { made_at: made, checked_at: checked } = await known()
    return [made, checked].map(time => time && new Date(time).toISOString())
  }
  await admin('HEAD backup')
  t.equal(await known(), null, 'HEAD sends none')
  const first = await backUp()
  t.strictSame(await timesOf(), [first.taken_at, null])
  const second = await backUp()
  t.equal((await admin('POST backup/checked', first)).status, 204)
  t.strictSame(await timesOf(), [second.taken_at, first.taken_at])
  for (const [ask, body, status] of [
    [anna, second, 403],
    [admin, { ...second, cluster_uuid: 'another' }, 409],
    [admin, { ...second, index: second.index + 1000 }, 400],
    [admin, { ...second, taken_at: '2026-13-01T00:00:00Z' }, 400],
  ] as const)
    t.equal((await ask('POST backup/checked', body)).status, status, JSON.stringify(body))
  await admin('POST backup/checked', second)
  await admin('POST backup/checked', first)
  t.strictSame(await timesOf(), [second.taken_at, second.taken_at], 'a late report changes nothing')
  t.strictSame((await admin('GET cluster/status')).json.attention, attention, 'it is no item')
})
