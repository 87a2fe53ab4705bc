// The notifications that utilization rules raise: listing them, marking them as read and dismissing them.
import type { Test } from 'tap'
import { t } from '../../support/tap.js'
import { type IpamHarness, startIpam, statusAndCode } from './ipam.js'

const PATH = '/ipam/notifications'

/**
 * Gives the user "reader" `count` notifications, a second apart, each from its own rule and region. The first is
 * critical.
 */
async function begin(t: Test, count: number) {
  const ipam = await startIpam(t)
  const regions: number[] = []
  for (let n = 0; n < count; n++) {
    const regionId = ipam.addRegion(5, n)
    regions.push(regionId)
    ipam.addHosts(regionId, 'a')
    const { json } = await ipam.callAs('reader', 'POST', `${PATH}/rules`, {
      rule_name: `Rule ${n}`,
      conditions: {
        utilization_threshold: 0.1,
        resource_type: 'region',
        resource_ids: [ipam.uuid('region', regionId)],
      },
      severity: n === 0 ? 'critical' : 'warning',
    })
    ipam.gateway.timeMs += 1000
    reportCrossing(ipam, n + 1, regionId)
    t.ok(json.rule_id)
  }
  return { ipam, regions }
}

/** Reports that the region crossed the rule's threshold, as the leader would. This raises the notification. */
function reportCrossing({ gateway }: IpamHarness, ruleId: number, resourceId: number) {
  gateway.apply({
    type: 'rules.review',
    crossings: [{ ruleId, resourceType: 'region', resourceId }],
  })
}

t.test('notifications are listed newest first, by page, read state and severity', async t => {
  const { ipam, regions } = await begin(t, 3)
  const list = async (query = '', name = 'reader') =>
    (await ipam.callAs(name, 'GET', `${PATH}${query}`)).json
  const all = await list()
  const regionUuid = ipam.uuid('region', regions[2] ?? 0)
  t.equal(all.notifications.length, 3)
  t.match(all.notifications[0], {
    notification_type: 'capacity_warning',
    severity: 'warning',
    message: /10\.5\.2\.0\/24/,
    resource_type: 'region',
    resource_id: regionUuid,
    resource_link: `/ipam/regions/${regionUuid}`,
    is_read: false,
    read_at: null,
    created_at: '2025-11-12T10:00:03Z',
  })
  t.equal(all.unread_count, 3)
  t.match(all.pagination, { page: 1, page_size: 50, total_count: 3, total_pages: 1 })

  const critical = await list('?severity=critical')
  t.match(critical, { notifications: [{ severity: 'critical' }], unread_count: 3 })
  t.equal(critical.pagination.total_count, 1)
  const second = await list('?page=2&page_size=2')
  t.match(second, { pagination: { page: 2, total_pages: 2, has_next: false, has_prev: true } })
  t.match(second.notifications, [{ severity: 'critical' }])
  t.match(await list('?is_read=true'), { notifications: [], unread_count: 3 })
  t.match(await list('', 'other'), { notifications: [], unread_count: 0 })
  for (const query of ['?severity=loud', '?page_size=101', '?page=0', '?is_read=maybe', '?x=1'])
    t.equal(
      statusAndCode(await ipam.callAs('reader', 'GET', PATH + query)),
      '400 validation_error',
      query,
    )
})

t.test('a notification can be marked as read, and as unread again', async t => {
  const { ipam } = await begin(t, 2)
  const unread = async () => (await ipam.callAs('reader', 'GET', `${PATH}/unread`)).json
  const before = await unread()
  t.equal(before.unread_count, 2)
  t.strictSame(Object.keys(before.recent[0]).sort(), [
    'created_at',
    'message',
    'notification_id',
    'severity',
  ])
  const path = `${PATH}/${before.recent[0].notification_id}`
  const mark = (is_read: unknown, name = 'reader') => ipam.callAs(name, 'PATCH', path, { is_read })
  t.strictSame((await mark(true)).json, { success: true, read_at: '2025-11-12T10:00:02Z' })
  ipam.gateway.timeMs += 5000
  t.match(
    (await mark(true)).json,
    { read_at: '2025-11-12T10:00:02Z' },
    'marking it again keeps the time',
  )
  t.match(await unread(), { unread_count: 1, recent: [before.recent[1]] })
  t.match((await ipam.callAs('reader', 'GET', `${PATH}?is_read=true`)).json.notifications, [
    { notification_id: before.recent[0].notification_id, is_read: true },
  ])
  t.strictSame((await mark(false)).json, { success: true, read_at: null })
  t.equal((await unread()).unread_count, 2)
  t.equal(statusAndCode(await mark('yes')), '400 validation_error')
  t.equal(
    statusAndCode(await mark(true, 'other')),
    '404 not_found',
    "it is another user's notification",
  )
})

t.test('the unread summary shows the newest ten', async t => {
  const { ipam } = await begin(t, 12)
  const { json } = await ipam.callAs('reader', 'GET', `${PATH}/unread`)
  t.equal(json.unread_count, 12)
  t.equal(json.recent.length, 10)
  t.equal(json.recent[0].created_at, '2025-11-12T10:00:12Z')
})

t.test('a dismissed notification is gone', async t => {
  const { ipam } = await begin(t, 1)
  const [{ notification_id: id }] = (await ipam.callAs('reader', 'GET', PATH)).json.notifications
  t.equal(
    statusAndCode(await ipam.callAs('other', 'DELETE', `${PATH}/${id}`)),
    '404 not_found',
    "it is another user's notification",
  )
  t.equal((await ipam.callAs('reader', 'DELETE', `${PATH}/${id}`)).status, 204)
  t.equal(statusAndCode(await ipam.callAs('reader', 'DELETE', `${PATH}/${id}`)), '404 not_found')
  t.equal(statusAndCode(await ipam.callAs('reader', 'DELETE', `${PATH}/none`)), '404 not_found')
  t.match((await ipam.callAs('reader', 'GET', PATH)).json, { notifications: [], unread_count: 0 })
})
