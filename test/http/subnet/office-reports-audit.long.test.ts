// The audit log and alerts in the `/api` endpoints (the "office" API). `addSampleData` creates the sample data.
import { t } from '../../support/tap.js'
import { makeSearchIndexBusy } from '../store-faults.js'
import { type OfficeHarness, PASSWORD, startOffice, statusAndCode } from './office.js'
import { addSampleData, apply, DAY_MS } from './office-reports-samples.js'

const LOGS = '/api/audit-logs'
const ALERTS = '/api/reports/alerts'

type Entry = { readonly [field: string]: unknown }

async function entries(office: OfficeHarness, token: string, query: string): Promise<Entry[]> {
  const { status, json, text } = await office.callWithToken(token, 'GET', LOGS + query)
  if (status !== 200) throw new Error(text)
  return json.data
}

t.test('an audit entry has the user, action, client address, and old and new values', async t => {
  const office = await startOffice(t)
  await addSampleData(office)
  const manager = await office.token('manager')
  const [release, ...more] = await entries(office, manager, '?entity_type=ip&action=release')
  t.strictSame(more, [])
  t.match(release, {
    user_id: null,
    user_name: 'system',
    action: 'RELEASE',
    entity_type: 'ip',
    entity_id: 3,
    old_values: { ip_address: '192.168.1.7', subnet_id: 1, status: 'allocated' },
    new_values: { ip_address: '192.168.1.7', status: 'released' },
    created_at: '2024-01-16T10:30:00Z',
  })
  const id = office.user('manager').id
  const [mine] = await entries(office, manager, `?user_id=${id}&action=ALLOCATE`)
  t.match(mine, { user_id: id, user_name: 'manager', old_values: null, ip_address: '127.0.0.1' })
  t.match(mine?.new_values, { hostname: 'mine', allocated_at: '2024-01-15T10:30:00Z' })
  t.match(mine?.user_agent, /./)
  const created = await entries(office, manager, '?action=CREATE')
  t.ok(
    created.some(entry => entry.id === mine?.id),
    'CREATE finds allocations too',
  )
  const [subnet] = await entries(office, manager, '?entity_type=subnet&size=1&page=2')
  t.match(subnet, { action: 'CREATE', new_values: { network: '192.168.1.0/24', vlan_id: 100 } })
  const [reserved] = await entries(office, manager, '?action=reserve')
  t.match(reserved, { entity_type: 'ip', entity_id: 'uid-1' }, 'a reservation is logged as type ip')
})

t.test('each entry has its own id, and later entries have higher ones', async t => {
  const office = await startOffice(t)
  await addSampleData(office)
  const ids = (await entries(office, await office.token('admin'), '?size=1000')).map(({ id }) =>
    Number(id),
  )
  t.ok(ids.length > 10)
  t.strictSame(
    ids,
    [...new Set(ids)].sort((one, other) => other - one),
  )
})

t.test('date filters are inclusive, and accept times to the second', async t => {
  const office = await startOffice(t)
  await addSampleData(office)
  const manager = await office.token('manager')
  const countOf = async (query: string) =>
    (await entries(office, manager, `?entity_type=ip&${query}`)).length
  t.equal(await countOf(''), 6)
  t.equal(await countOf('start_date=2024-01-16'), 3)
  t.equal(await countOf('end_date=2024-01-15'), 3)
  t.equal(await countOf('start_date=2024-01-15&end_date=2024-01-16'), 6)
  t.equal(await countOf('end_date=2024-01-15T10:30:00Z'), 3)
  t.equal(await countOf('end_date=2024-01-15T10:29:59Z'), 0)
  t.equal(await countOf(`start_date=${encodeURIComponent('2024-01-16T11:30:00+01:00')}`), 3)
  t.equal(await countOf('start_date=2024-01-17'), 0)
})

t.test('the audit log is paged', async t => {
  const office = await startOffice(t)
  await addSampleData(office)
  const manager = await office.token('manager')
  const { json } = await office.callWithToken(
    manager,
    'GET',
    `${LOGS}?entity_type=ip&size=4&page=2`,
  )
  t.equal(json.data.length, 2)
  t.strictSame(json.pagination, { page: 2, size: 4, total: 6, pages: 2 })
})

t.test('only managers and admins read the audit log; wrong filters are refused', async t => {
  const office = await startOffice(t)
  t.equal(statusAndCode(await office.harness.call('GET', LOGS)), '401 UNAUTHORIZED')
  const reader = await office.token('reader')
  t.equal(
    statusAndCode(await office.callWithToken(reader, 'GET', LOGS)),
    '403 INSUFFICIENT_PERMISSIONS',
  )
  t.equal((await office.callWithToken(await office.token('admin'), 'GET', LOGS)).status, 200)
  const manager = await office.token('manager')
  for (const [query, field, reason] of [
    ['action=destroy', 'action', /^it must be one of CREATE, /],
    ['entity_type=host', 'entity_type', /^it must be one of .*ip/],
    ['start_date=2024-02-30', 'start_date', /or a time like/],
    ['end_date=2024-01-01T25:00:00Z', 'end_date', /or a time like/],
    ['user_id=0', 'user_id', /must be >= 1/],
  ] as const) {
    const answer = await office.callWithToken(manager, 'GET', `${LOGS}?${query}`)
    t.equal(statusAndCode(answer), '422 INVALID_REQUEST', query)
    t.match(answer.json.error.details, { field, reason }, query)
  }
  makeSearchIndexBusy(office.harness)
  t.equal(
    (await office.callWithToken(manager, 'GET', LOGS)).status,
    503,
    'the index is being built',
  )
})

t.test('nothing that is secret is in the audit log', async t => {
  const office = await startOffice(t)
  const admin = await office.token('admin')
  const secret = 'a password of the mail server'
  const config = { smtp_host: 'mail.example.com', smtp_password: secret }
  await office.callWithToken(admin, 'PUT', '/api/system/config', config)
  const { token } = await office.createPermanentToken(admin)
  const password = 'another long password'
  const change = { old_password: PASSWORD, new_password: password }
  await office.callWithToken(admin, 'PUT', '/api/auth/password', change)
  await office.login('reader', 'a wrong password')
  const manager = await office.token('manager')
  const { text } = await office.callWithToken(manager, 'GET', `${LOGS}?size=1000`)
  for (const action of ['CREATE', 'LOGIN', 'LOGIN_FAILED', 'UPDATE', 'CHANGE_PASSWORD'])
    t.ok(text.includes(`"${action}"`), `${action} is there`)
  for (const hidden of [secret, token, PASSWORD, password, 'a wrong password', manager, '$argon2'])
    t.notOk(text.includes(hidden), hidden)
})

/** Raises two alerts: a full network, and a lease with one day left. */
async function raiseAlerts(office: OfficeHarness): Promise<void> {
  await office.harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/29' })
  await office.harness.call('POST', '/api/v1/allocations', {
    network_id: 'net-1',
    ttl_hours: 24 * 30,
  })
  await office.harness.call('POST', '/api/v1/allocations', { network_id: 'net-1', count: 5 })
  office.harness.gateway.timeMs += 29 * DAY_MS
  review(office)
}

/** Raises or resolves the alerts of network 1 and allocation 1, as the leader's job would. */
function review(office: OfficeHarness): void {
  const subjects = { networkIds: [1], allocationIds: [1], forgetBeforeMs: 0 }
  apply(office, { type: 'alerts.review', ...subjects })
}

t.test('open alerts are listed in the reader’s language', async t => {
  const office = await startOffice(t)
  await raiseAlerts(office)
  const reader = await office.token('reader')
  const { json } = await office.callWithToken(reader, 'GET', ALERTS)
  t.strictSame(json.pagination, { page: 1, size: 50, total: 2, pages: 1 })
  const byType = new Map(json.data.map((alert: Entry) => [alert.type, alert]))
  t.strictSame(byType.get('utilization'), {
    id: 1,
    type: 'utilization',
    severity: 'critical',
    alert_message: 'Subnet 10.0.0.0/29 is allocated to 100.00 %.',
    subnet_id: 1,
    network: '10.0.0.0/29',
    ip_address: null,
    value: 100,
    is_resolved: false,
    resolved_at: null,
    created_at: '2024-02-13T10:30:00Z',
  })
  t.match(byType.get('expiry'), {
    severity: 'high',
    ip_address: '10.0.0.1',
    value: 1,
    alert_message: 'The allocation of 10.0.0.1 ends at 2024-02-14T10:30:00Z.',
  })
  const zh = await office.callWithToken(reader, 'GET', ALERTS, undefined, {
    'accept-language': 'zh',
  })
  t.strictSame(
    zh.json.data.map((alert: Entry) => alert.alert_message).sort(),
    ['10.0.0.1的分配将于2024-02-14T10:30:00Z到期', '网段10.0.0.0/29的使用率已达100.00%'].sort(),
  )
})

t.test('alerts are filtered by status and severity, and paged', async t => {
  const office = await startOffice(t)
  await raiseAlerts(office)
  apply(office, { type: 'allocation.release', id: 2, ifRevision: null })
  office.harness.gateway.timeMs += 60_000
  review(office)
  const reader = await office.token('reader')
  const totalAndTypes = async (query: string) => {
    const { json } = await office.callWithToken(reader, 'GET', ALERTS + query)
    return [json.pagination.total, ...json.data.map((alert: Entry) => alert.type)]
  }
  t.strictSame(await totalAndTypes(''), [1, 'expiry'])
  t.strictSame(await totalAndTypes('?status=resolved'), [1, 'utilization'])
  t.strictSame(await totalAndTypes('?status=all'), [2, 'expiry', 'utilization'])
  t.strictSame(await totalAndTypes('?status=all&size=1&page=2'), [2, 'utilization'])
  t.strictSame(await totalAndTypes('?status=all&size=1&page=3'), [2])
  t.strictSame(await totalAndTypes('?status=all&severity=critical'), [1, 'utilization'])
  t.strictSame(await totalAndTypes('?severity=low'), [0])
  const { json } = await office.callWithToken(reader, 'GET', `${ALERTS}?status=resolved`)
  t.match(json.data[0], { is_resolved: true, resolved_at: '2024-02-13T10:31:00Z' })
})
