// Contract tests for every implementation of AlertRows: open alerts are found by subject, and old ones are deleted.
import type { Alert } from '../../src/ledger/index.js'
import { HIGH_LIMIT, ids, type WithRows } from './ledger-rows-samples.js'

/**
 * An open alert for a network that is 81.23 % full. `figure` is the utilization in hundredths of a percent, or the
 * expiry time of an expiry alert. `mails` counts the mails that are due, and `mailed` those that were sent.
 */
export function alertRow(overrides: Partial<Alert> & { id: number }): Alert {
  return {
    kind: 'utilization',
    severity: 'medium',
    networkId: 1,
    allocationId: null,
    subject: '10.0.0.0/24',
    figure: 8123,
    raisedMs: 1_700_000_000_000,
    resolvedMs: null,
    mails: 1,
    mailed: 0,
    revision: 7,
    vrfId: 1,
    trouble: null,
    ...overrides,
  }
}

export function testAlertRows(withRows: WithRows): void {
  withRows('an alert is read back as saved, and can be overwritten', (t, { rows }) => {
    const full = alertRow({
      id: 2 ** 40,
      kind: 'expiry',
      severity: 'critical',
      allocationId: 5,
      subject: '2001:db8::5-2001:db8::9',
      figure: 253_402_300_799_999,
      mails: 3,
      mailed: 2,
    })
    rows.alerts.save(full)
    rows.alerts.save(alertRow({ id: 1, kind: 'conflict', severity: 'low', allocationId: 5 }))
    t.strictSame(rows.alerts.byKey(2 ** 40), full)
    t.equal(rows.alerts.byKey(2), null)
    const replaced = alertRow({ id: 1, kind: 'conflict', severity: 'high', allocationId: 6 })
    rows.alerts.save(replaced)
    t.strictSame(rows.alerts.byKey(1), replaced)
  })

  withRows('a network’s alerts exclude those of its allocations', (t, { rows }) => {
    rows.alerts.save(alertRow({ id: 3, kind: 'expiry', allocationId: 1 }))
    rows.alerts.save(alertRow({ id: 2, kind: 'conflict', allocationId: 1, networkId: 2 }))
    rows.alerts.save(alertRow({ id: 1 }))
    t.strictSame(rows.openAlertsAbout({ networkId: 1 }), [alertRow({ id: 1 })])
    t.strictSame(rows.openAlertsAbout({ networkId: 2 }), [])
    t.strictSame(ids(rows.openAlertsAbout({ allocationId: 1 })), [2, 3])
    t.strictSame(rows.openAlertsAbout({ allocationId: 2 }), [])
  })

  withRows('several troubles of the cluster can be open at once', (t, { rows }) => {
    const alerts = [
      { code: 'disk', nodeId: 1 },
      { code: 'disk', nodeId: 2 },
      { code: 'clock', nodeId: 2 },
      { code: 'clock', nodeId: null },
    ].map((key, at) =>
      alertRow({
        id: at + 1,
        kind: 'cluster',
        networkId: 0,
        trouble: { ...key, message: 'Look.' },
      }),
    )
    for (const alert of alerts) rows.alerts.save(alert)
    t.strictSame(rows.openAlertsAbout({ networkId: 0 }), alerts)
  })

  withRows('a resolved alert is no longer open, and another may follow', (t, { rows }) => {
    rows.alerts.save(alertRow({ id: 1 }))
    rows.alerts.save(alertRow({ id: 1, resolvedMs: 5, revision: 8 }))
    t.strictSame(rows.openAlertsAbout({ networkId: 1 }), [])
    rows.alerts.save(alertRow({ id: 2 }))
    t.strictSame(ids(rows.openAlertsAbout({ networkId: 1 })), [2])
    t.strictSame(rows.alerts.byKey(1), alertRow({ id: 1, resolvedMs: 5, revision: 8 }))
  })

  withRows('old resolved alerts are deleted in (time, id) order', (t, { rows }) => {
    for (const [id, resolvedMs] of [
      [1, 30],
      [2, 10],
      [3, 10],
      [4, null],
      [5, 20],
    ] as const) {
      rows.alerts.save(alertRow({ id, networkId: id, resolvedMs }))
    }
    const remaining = () => [1, 2, 3, 4, 5].filter(id => rows.alerts.byKey(id) !== null)
    t.equal(rows.forgetAlerts(10, HIGH_LIMIT), 0, 'the cutoff is exclusive')
    t.equal(rows.forgetAlerts(30, 1), 1)
    t.strictSame(remaining(), [1, 3, 4, 5])
    t.equal(rows.forgetAlerts(30, 1), 1)
    t.strictSame(remaining(), [1, 4, 5])
    t.equal(rows.forgetAlerts(99, HIGH_LIMIT), 2)
    t.strictSame(remaining(), [4], 'an open one stays')
    t.equal(rows.forgetAlerts(99, HIGH_LIMIT), 0)
  })
}
