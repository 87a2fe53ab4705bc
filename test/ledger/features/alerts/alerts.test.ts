// Alerts for full networks, expiring leases and MAC conflicts. A review is the command that raises, updates and
// resolves them. An alert's `figure` is the utilization in hundredths of a percent, the expiry time, or the number of
// MACs. `mails` counts the mails that are due for it, and `mailed` those that were sent.
// A `World` is a ledger in memory; world.figures() returns 'total allocated reserved available'.

import {
  type Alert,
  type AllocationFacts,
  type Command,
  REVIEW_SUBJECTS_MAX,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import {
  allocate,
  block,
  deleteNetwork,
  deletePool,
  HOUR_MS,
  network,
  pool,
  release,
  renew,
  START_MS,
  World,
} from '../../world.js'

const DAY_MS = 24 * HOUR_MS
const MAC = '00:11:22:33:44:55'
const OTHER_MAC = 'aa:bb:cc:dd:ee:ff'

type ReviewOptions = { networkIds?: number[]; allocationIds?: number[]; forgetBeforeMs?: number }
const review = (set: ReviewOptions): Command => ({
  ...{ type: 'alerts.review', networkIds: [], allocationIds: [], forgetBeforeMs: 0 },
  ...set,
})
/** Marks the alert's mail with this number (1 for the first) as sent. */
const markMailed = (id: number, number: number): Command => ({ type: 'alert.mailed', id, number })
const update = (id: number, set: AllocationFacts): Command => ({
  ...{ type: 'allocation.update', id, ifRevision: null, set },
})
const MAIL_SETTINGS: Command = {
  type: 'settings.update',
  ifRevision: null,
  set: { smtpHost: 'mail.example.com', alertEmail: 'noc@example.com' },
}

/** Runs a review and returns how many alerts changed. */
function runReview(world: World, set: ReviewOptions): number {
  const result = world.result(review(set))
  // A slice is the result of one batch of work; `more` means that another batch is needed.
  if (result.type !== 'slice' || result.more)
    throw new Error('the review did not finish in one batch')
  return result.rows
}

function openAlerts(world: World): readonly Alert[] {
  return world.rows.alerts.all().filter(alert => alert.resolvedMs === null)
}

t.test('a full point-to-point link raises no alert', t => {
  const cidrs = [
    '10.0.0.0/30',
    '10.0.0.4/31',
    '10.0.0.6/32',
    'fd00::/126',
    'fd00::4/127',
    'fd00::6/128',
  ]
  // Command version 6 still raised these alerts; version 7 does not.
  for (const version of [6, 7]) {
    const world = new World(true, version)
    const ids = cidrs.map(cidr => {
      const { id, family, prefixLength } = world.network(cidr)
      const hosts = family === 4 && prefixLength === 30 ? 2 : world.ledger.statistics(id)?.total
      world.allocation(allocate(id, { count: Number(hosts) }))
      t.equal(world.ledger.utilization(id), 10_000, cidr)
      return id
    })
    t.equal(runReview(world, { networkIds: ids }), version === 6 ? cidrs.length : 0)
    world.apply(world.request({ type: 'sweep', rowsMax: 1 }, { version: 7 }))
    runReview(world, { networkIds: ids })
    t.strictSame(openAlerts(world), [], 'an alert raised by an older release is resolved')
  }
  const world = new World()
  world.network('10.0.0.0/29')
  world.allocation(allocate(1, { count: 6 }))
  t.equal(runReview(world, { networkIds: [1] }), 1, 'a /29 is not a point-to-point link')
  t.end()
})

t.test('since command version 7, a network with an address left is not at 100 %', t => {
  for (const [version, figure] of [
    [6, 10_000],
    [7, 9999],
  ] as const) {
    const world = new World(true, version)
    world.network('10.0.0.0/16')
    world.allocation(allocate(1, { count: 65_533 }))
    runReview(world, { networkIds: [1] })
    t.match(openAlerts(world), [{ figure, severity: 'critical' }])
    t.equal(world.ledger.utilization(1), figure)
    world.network('10.1.0.0/16')
    world.allocation(allocate(2, { count: 1 }))
    t.equal(
      world.ledger.utilization(2),
      version === 6 ? 0 : 1,
      'one address is not rounded down to 0 %',
    )
  }
  t.end()
})

t.test('a network that fills up raises an alert', async t => {
  const world = new World()
  // The inner /27 takes 31 usable addresses from the /22; its last address is the /22's broadcast address.
  world.network('10.0.0.0/22')
  world.allocation(allocate(1, { count: 800 }))
  world.network('10.0.3.224/27')
  t.equal(world.figures(1), '991 800 0 191')
  t.equal(runReview(world, { networkIds: [1] }), 1)
  const revision = world.revision
  t.strictSame(world.rows.alerts.all(), [
    {
      id: 1,
      kind: 'utilization',
      severity: 'medium',
      networkId: 1,
      vrfId: 1,
      allocationId: null,
      subject: '10.0.0.0/22',
      figure: 8073,
      trouble: null,
      raisedMs: START_MS,
      resolvedMs: null,
      mails: 0,
      mailed: 0,
      revision,
    },
  ])
  t.match(world.lastChanges(), [
    {
      action: 'alert.raised',
      entity: 'alert',
      entityId: 1,
      before: null,
      after: {
        id: 1,
        kind: 'utilization',
        severity: 'medium',
        network_id: 1,
        allocation_id: null,
        subject: '10.0.0.0/22',
        figure: 8073,
        raised_at: '2024-01-15T10:30:00.000Z',
        resolved_at: null,
        mails: 0,
        mailed: 0,
        revision,
      },
    },
  ])
  t.equal(runReview(world, { networkIds: [1, 1] }), 0, 'the alert is already open')
  t.strictSame(world.lastChanges(), [])
})

t.test('severities start at 80, 90 and 95 percent', async t => {
  const world = new World()
  world.network('10.0.0.0/30')
  world.network(network('10.1.0.0/16', { description: 'of 65,534' }))
  t.equal(runReview(world, { networkIds: [1, 2] }), 0)
  // 52,424 of 65,534 is 79.995 %, which is rounded to 80.00 % before it is compared.
  const table = [
    [52_423, null, 7999],
    [1, 'medium', 8000],
    [6553, 'medium', 8000],
    [1, 'high', 9000],
    [3275, 'high', 9000],
    [2, 'critical', 9500],
    [3279, 'critical', 9500],
  ] as const
  for (const [count, severity, figure] of table) {
    world.allocation(allocate(2, { count }))
    runReview(world, { networkIds: [2] })
    const [alert] = openAlerts(world)
    t.equal(alert?.severity ?? null, severity, `${figure}`)
    if (alert !== undefined) t.equal(alert.figure, figure)
  }
  t.equal(world.rows.alerts.all().length, 1, 'it was the same alert throughout')
})

t.test('below 75 percent the alert is resolved; the next one gets a new id', async t => {
  const world = new World()
  world.network('10.0.0.0/29')
  const claims = Array.from({ length: 5 }, () => world.allocation(allocate(1)))
  t.equal(runReview(world, { networkIds: [1] }), 1, '5 of 6')
  world.result(release(claims[0]?.id ?? 0))
  world.timeMs += 5
  t.equal(runReview(world, { networkIds: [1] }), 1)
  t.match(world.rows.alerts.byKey(1), {
    resolvedMs: START_MS + 5,
    severity: 'medium',
    figure: 8333,
  })
  t.match(world.lastChanges(), [
    {
      action: 'alert.resolved',
      before: { resolved_at: null },
      after: { resolved_at: '2024-01-15T10:30:00.005Z', figure: 8333 },
    },
  ])
  t.equal(runReview(world, { networkIds: [1] }), 0)
  world.allocation(allocate(1))
  runReview(world, { networkIds: [1] })
  t.match(openAlerts(world), [{ id: 2 }])
})

t.test('a utilization alert only escalates, and each escalation is mailed', async t => {
  const world = new World()
  world.network('10.0.0.0/26')
  world.allocation(allocate(1, { count: 50 }))
  world.result(MAIL_SETTINGS)
  runReview(world, { networkIds: [1] })
  t.match(openAlerts(world), [{ severity: 'medium', figure: 8065, mails: 1, mailed: 0 }])
  const allocateAndReview = (count: number) => {
    const { id } = world.allocation(allocate(1, { count }))
    return { id, changed: runReview(world, { networkIds: [1] }) }
  }
  t.equal(allocateAndReview(2).changed, 0, 'a little fuller')
  t.match(openAlerts(world), [{ severity: 'medium', figure: 8065, mails: 1 }])
  const { id } = allocateAndReview(8)
  t.match(openAlerts(world), [{ id: 1, severity: 'critical', figure: 9677, mails: 2 }])
  world.result(release(id))
  t.equal(runReview(world, { networkIds: [1] }), 0, 'at 84 percent again')
  t.equal(
    allocateAndReview(8).changed,
    0,
    'back up again: a fluctuating network sends no more mail',
  )
  t.match(openAlerts(world), [{ id: 1, severity: 'critical', mails: 2 }])
})

t.test('an alert stays open down to 75 percent', async t => {
  const world = new World()
  world.network('10.0.0.0/27')
  const claims = Array.from({ length: 24 }, () => world.allocation(allocate(1)))
  runReview(world, { networkIds: [1] })
  t.match(openAlerts(world), [{ severity: 'medium', figure: 8000 }])
  world.result(release(claims[0]?.id ?? 0))
  t.equal(runReview(world, { networkIds: [1] }), 0, '23 of 30 are 76.67 percent')
  world.result(release(claims[1]?.id ?? 0))
  t.equal(runReview(world, { networkIds: [1] }), 1, '22 of 30 are 73.33')
  t.same(openAlerts(world), [])
})

t.test('no mail is queued without an SMTP host and a recipient', async t => {
  for (const name of ['smtpHost', 'alertEmail'] as const) {
    const world = new World()
    world.result(MAIL_SETTINGS)
    world.result({ type: 'settings.update', ifRevision: null, set: { [name]: null } })
    world.network('10.0.0.0/26')
    world.allocation(allocate(1, { count: 50 }))
    runReview(world, { networkIds: [1] })
    t.match(openAlerts(world), [{ severity: 'medium', mails: 0 }], name)
    world.allocation(allocate(1, { count: 6 }))
    runReview(world, { networkIds: [1] })
    t.match(
      openAlerts(world),
      [{ severity: 'high', mails: 0 }],
      'no mail for the escalation either',
    )
    world.result(MAIL_SETTINGS)
    t.equal(runReview(world, { networkIds: [1] }), 0)
    world.allocation(allocate(1, { count: 6 }))
    runReview(world, { networkIds: [1] })
    t.match(openAlerts(world), [{ severity: 'critical', mails: 1 }])
  }
})

t.test('a mail is marked as sent once, with a history record', async t => {
  const world = new World()
  world.result(MAIL_SETTINGS)
  world.network('10.0.0.0/26')
  world.allocation(allocate(1, { count: 50 }))
  runReview(world, { networkIds: [1] })
  world.allocation(allocate(1, { count: 6 }))
  runReview(world, { networkIds: [1] })
  for (const number of [0, 3, -1, 1.5])
    t.match(world.refusal(markMailed(1, number)), { code: 'invalid', field: 'number' })
  t.strictSame(world.result(markMailed(1, 1)), { type: 'none' })
  t.match(world.rows.alerts.byKey(1), { mails: 2, mailed: 1, revision: world.revision })
  t.match(world.lastChanges(), [
    { action: 'alert.changed', before: { mailed: 0 }, after: { mailed: 1, mails: 2 } },
  ])
  world.result(markMailed(1, 2))
  for (const number of [1, 2]) {
    world.result(markMailed(1, number))
    t.strictSame(world.lastChanges(), [], 'already marked')
  }
  t.equal(world.rows.alerts.byKey(1)?.mailed, 2)
  t.strictSame(world.result(markMailed(9, 1)), { type: 'none' }, 'the alert no longer exists')
})

t.test('old resolved alerts are deleted, 100 at a time', async t => {
  const world = new World()
  for (let n = 0; n < 120; n++) {
    world.network(`10.0.${n}.0/29`)
    world.allocation(allocate(n + 1, { count: 6 }))
  }
  const networkIds = Array.from({ length: 120 }, (_, n) => n + 1)
  t.equal(runReview(world, { networkIds }), 120)
  for (const id of networkIds.slice(0, 110)) world.result(release(id))
  t.equal(runReview(world, { networkIds, forgetBeforeMs: START_MS }), 110)
  t.equal(world.rows.alerts.all().length, 120, 'alerts resolved exactly at the cutoff stay')
  t.equal(runReview(world, { forgetBeforeMs: START_MS + 1 }), 0)
  t.strictSame(world.lastChanges(), [], 'the history of an alert ends with its resolution')
  t.equal(world.rows.alerts.all().length, 20)
  t.equal(world.rows.alerts.byKey(100), null)
  runReview(world, { forgetBeforeMs: Number.MAX_SAFE_INTEGER })
  t.equal(world.rows.alerts.all().length, 10, 'open ones stay')
})

t.test('a review covers at most 400 ids, and can raise alerts for all of them', async t => {
  const world = new World()
  const ids = Array.from({ length: REVIEW_SUBJECTS_MAX }, (_, n) => n + 1)
  t.strictSame(world.refusal(review({ networkIds: ids, allocationIds: [1] })), {
    ...{ code: 'too-many-rows', rows: 401, rowsMax: 400 },
  })
  world.network('10.0.0.0/16')
  for (const id of ids) {
    world.allocation({ ...allocate(1), ttlMs: 8 * DAY_MS, facts: { mac: MAC } })
    world.result(update(id, { mac: OTHER_MAC }))
  }
  world.timeMs += 2 * DAY_MS
  t.equal(runReview(world, { allocationIds: ids }), 800)
})

t.test('deleted networks have no alerts, nor had other VRFs before version 10', async t => {
  const world = new World(true, 9)
  world.result({ type: 'vrf.create', name: 'lab', description: null })
  world.network(network('10.0.0.0/29', { vrf: 'lab' }))
  world.allocation({ ...allocate(1, { count: 6 }), ttlMs: 8 * DAY_MS })
  world.result(update(1, { mac: MAC }))
  world.result(update(1, { mac: OTHER_MAC }))
  world.timeMs += 3 * DAY_MS
  t.equal(runReview(world, { networkIds: [1, 9], allocationIds: [1, 9] }), 0)

  world.network('10.0.0.0/29')
  world.result({ ...allocate(2, { count: 3 }), ttlMs: 1 })
  world.result(allocate(2, { count: 3 }))
  t.equal(runReview(world, { networkIds: [2] }), 1)
  world.result(release(2))
  world.result(release(3))
  world.result(deleteNetwork(2))
  t.equal(runReview(world, { networkIds: [2] }), 1)
  t.match(world.rows.alerts.all(), [{ resolvedMs: world.timeMs, subject: '10.0.0.0/29' }])
})

t.test('a network without addresses of its own is not full', async t => {
  const world = new World()
  world.network('10.0.0.0/31')
  world.network('10.0.0.0/32')
  world.network('10.0.0.1/32')
  t.equal(world.figures(1), '0 0 0 0')
  t.equal(runReview(world, { networkIds: [1] }), 0)
})

t.test('utilization is exact for huge IPv6 networks', async t => {
  const world = new World()
  world.network('2001:db8::/32')
  world.allocation(allocate(1, { prefixLength: 33 }))
  t.equal(runReview(world, { networkIds: [1] }), 0, 'half of it')
  world.allocation(allocate(1, { prefixLength: 34 }))
  world.allocation(allocate(1, { prefixLength: 35 }))
  runReview(world, { networkIds: [1] })
  t.match(openAlerts(world), [{ subject: '2001:db8::/32', severity: 'medium', figure: 8750 }])
})

t.test('a long lease raises an alert 7 days before expiry, escalated on the last day', async t => {
  const world = new World()
  world.result(MAIL_SETTINGS)
  world.network('10.0.0.0/24')
  const made = world.allocation({ ...allocate(1, { count: 3 }), ttlMs: 30 * DAY_MS })
  const endsMs = made.expiresMs ?? 0
  const reviewWithTimeLeft = (leftMs: number) => {
    world.timeMs = endsMs - leftMs
    return runReview(world, { allocationIds: [1] })
  }
  t.equal(reviewWithTimeLeft(7 * DAY_MS + 1), 0)
  t.equal(reviewWithTimeLeft(7 * DAY_MS), 1)
  t.match(openAlerts(world), [
    {
      ...{ kind: 'expiry', severity: 'medium', networkId: 1, allocationId: 1, mails: 1 },
      ...{ subject: '10.0.0.1-10.0.0.3', figure: endsMs },
    },
  ])
  t.equal(reviewWithTimeLeft(DAY_MS + 1), 0)
  t.equal(reviewWithTimeLeft(DAY_MS), 1)
  t.match(openAlerts(world), [{ severity: 'high', mails: 2 }])
  t.equal(reviewWithTimeLeft(-5), 0, 'the alert stays until the expire command ends the lease')
  world.result(renew(1, 3 * DAY_MS))
  runReview(world, { allocationIds: [1] })
  t.match(openAlerts(world), [{ severity: 'medium', figure: world.timeMs + 3 * DAY_MS, mails: 2 }])
  world.result(renew(1, 8 * DAY_MS))
  t.equal(runReview(world, { allocationIds: [1] }), 1)
  t.strictSame(openAlerts(world), [])
})

t.test('ended, permanent and short leases have no alert', async t => {
  const world = new World()
  world.network('10.0.0.0/24')
  const lease = (ttlMs: number | null) => world.allocation({ ...allocate(1), ttlMs }).id
  const ids = [lease(7 * DAY_MS), lease(7 * DAY_MS + 1), lease(null), lease(8 * DAY_MS)]
  world.timeMs += 2 * DAY_MS
  t.equal(runReview(world, { allocationIds: ids }), 2)
  t.match(openAlerts(world), [{ allocationId: 2 }, { allocationId: 4 }])
  world.result(release(2))
  world.timeMs += 6 * DAY_MS
  world.result({ type: 'expire', rowsMax: 10 })
  t.equal(runReview(world, { allocationIds: ids }), 2)
  t.strictSame(openAlerts(world), [])
})

t.test('a changed MAC raises an alert until the current MAC is confirmed', async t => {
  const world = new World()
  world.network('10.0.0.0/24')
  world.allocation({ ...allocate(1), facts: { mac: MAC } })
  t.equal(runReview(world, { allocationIds: [1] }), 0)
  world.result(update(1, { mac: OTHER_MAC }))
  t.equal(runReview(world, { allocationIds: [1] }), 1)
  t.match(openAlerts(world), [
    {
      ...{ kind: 'conflict', severity: 'high', networkId: 1, allocationId: 1 },
      ...{ subject: '10.0.0.1', figure: 2 },
    },
  ])
  world.result(update(1, { mac: '00:00:00:00:00:01' }))
  runReview(world, { allocationIds: [1] })
  t.match(openAlerts(world), [{ figure: 3 }])
  world.result(update(1, { mac: '00:00:00:00:00:01' }))
  t.equal(runReview(world, { allocationIds: [1] }), 1)
  t.strictSame(openAlerts(world), [])
  world.result(update(1, { mac: OTHER_MAC }))
  runReview(world, { allocationIds: [1] })
  world.result(release(1))
  t.equal(runReview(world, { allocationIds: [1] }), 1, 'a released allocation has no conflict')
})

t.test('an allocation can have both kinds of alert, resolved independently', async t => {
  const world = new World()
  world.network('10.0.0.0/24')
  world.allocation({ ...allocate(1), ttlMs: 8 * DAY_MS, facts: { mac: MAC } })
  world.result(update(1, { mac: OTHER_MAC }))
  world.timeMs += 2 * DAY_MS
  t.equal(runReview(world, { allocationIds: [1] }), 2)
  t.match(openAlerts(world), [{ kind: 'expiry' }, { kind: 'conflict' }])
  world.result(renew(1, null))
  t.equal(runReview(world, { allocationIds: [1] }), 1)
  t.match(openAlerts(world), [{ kind: 'conflict', id: 2 }])
})

t.test(
  'an alert follows its allocation into an inner network; deleting a pool resolves its alerts',
  async t => {
    const world = new World()
    world.network('10.0.0.0/24')
    world.allocation({ ...allocate(1), ttlMs: 8 * DAY_MS })
    world.result(pool('p', '10.1.0.0/16'))
    world.result(block('p', 24, { ttlMs: 8 * DAY_MS }))
    world.timeMs += 2 * DAY_MS
    t.equal(runReview(world, { allocationIds: [1, 2] }), 2)
    t.match(openAlerts(world), [{ networkId: 1 }, { networkId: 2, subject: '10.1.0.0/24' }])
    const child = world.network('10.0.0.0/28')
    world.result(deletePool('p'))
    t.equal(runReview(world, { allocationIds: [1, 2] }), 2)
    t.match(openAlerts(world), [{ id: 1, networkId: child.id }])
    t.equal(openAlerts(world).length, 1)
  },
)
