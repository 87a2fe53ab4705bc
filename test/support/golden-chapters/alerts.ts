// Golden log commands for alerts (command version 5): raised by the leader's reviews, escalated and lowered at their
// thresholds, mailed, resolved and finally deleted. A golden log is a recorded log that later versions must replay
// with the same results.
import type { AlertSeverity, Command } from '../../../src/ledger/index.js'
import { subnet, updateSubnet } from '../../ledger/office.js'
import { allocate, deleteNetwork, expire, network, release } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'
import { allocateWithFacts, update } from './allocations.js'
import { settings } from './catalogue.js'
import type { ScriptUsers } from './identities.js'
import { REQUIRED_SUBNET_FIELDS } from './subnets.js'

const DAY_MS = 86_400_000

/** Raises, updates or resolves the alerts of these objects, and deletes alerts resolved before `forgetBeforeMs`. */
function review(
  networkIds: readonly number[],
  allocationIds: readonly number[] = [],
  forgetBeforeMs = 0,
): Command {
  return { type: 'alerts.review', networkIds, allocationIds, forgetBeforeMs }
}

/** Records that mail `number` of alert `id` was sent. One is due when it is raised, and one per rise in severity. */
function mailed(id: number, number: number): Command {
  return { type: 'alert.mailed', id, number }
}

export function alerts(script: GoldenScript, users: ScriptUsers): void {
  utilization(script, users)
  otherNetworks(script)
  leases(script)
  conflicts(script)
  mails(script)
  const networkIds = Array.from({ length: 401 }, (_, at) => at + 1)
  script.expectRefusal('too-many-rows', review(networkIds))
  script.run(review(networkIds.slice(1, 300), networkIds.slice(300)))
  script.wait(30 * DAY_MS)
  script.run(review([], [], script.timeMs - 40 * DAY_MS))
  script.run(review([], [], script.timeMs))
  script.run(review([9999], [9999]))
}

/** Reviews the network and checks the severity of its open alert (null: no alert). */
function expectNetworkAlert(
  script: GoldenScript,
  networkId: number,
  severity: AlertSeverity | null,
): void {
  script.run(review([networkId]))
  expect(script.openAlert({ networkId })?.severity ?? null, severity, script)
}

function expectAllocationAlert(
  script: GoldenScript,
  allocationId: number,
  severity: AlertSeverity | null,
): void {
  script.run(review([], [allocationId]))
  expect(script.openAlert({ allocationId })?.severity ?? null, severity, script)
}

function expect(actual: unknown, expected: unknown, { entries }: GoldenScript): void {
  if (actual !== expected)
    throw new Error(`Entry ${entries.length}: ${actual}, and not ${expected}.`)
}

/** Uses a network with twenty usable addresses, including its gateway, so that every threshold is hit exactly. */
function utilization(script: GoldenScript, { admin }: ScriptUsers): void {
  const gateway = '10.50.0.30'
  // `REQUIRED_SUBNET_FIELDS` sets a custom field that an earlier part of the log made mandatory.
  const id = script.runAndGetId(
    subnet('10.50.0.0/27', { gateway, customFields: REQUIRED_SUBNET_FIELDS }),
  )
  script.run(network('10.50.0.8/29'))
  script.run(network('10.50.0.16/31'))
  const claims: number[] = []
  /** Allocates or releases until this many addresses are in use, counting the gateway. */
  const fill = (allocated: number) => {
    while (claims.length + 1 < allocated) claims.push(script.runAndGetId(allocate(id)))
    while (claims.length + 1 > allocated) script.run(release(claims.pop() ?? 0))
  }
  const levels: readonly (readonly [allocated: number, severity: AlertSeverity | null])[] = [
    [15, null],
    [16, 'medium'],
    [17, 'medium'],
    [15, 'medium'],
    [18, 'high'],
    [16, 'high'],
    [19, 'critical'],
    [20, 'critical'],
    [18, 'critical'],
    [15, 'critical'],
    [14, null],
    [15, null],
  ]
  for (const [allocated, severity] of levels) {
    fill(allocated)
    expectNetworkAlert(script, id, severity)
  }
  script.run(settings({ alertEmail: 'noc@example.net' }), script.signedIn(admin, 'admin'))
  fill(19)
  expectNetworkAlert(script, id, 'critical')
  expectNetworkAlert(script, id, 'critical')
  script.run(updateSubnet(id, { gateway: null }))
  expectNetworkAlert(script, id, 'critical')
}

function otherNetworks(script: GoldenScript): void {
  const large = script.runAndGetId(network('10.55.0.0/24'))
  script.run(allocate(large, { count: 190 }))
  const remainder = script.runAndGetId(allocate(large, { count: 14 }))
  expectNetworkAlert(script, large, 'medium')
  script.run(release(remainder))
  // 74.8 %, just below the level at which the alert is resolved.
  expectNetworkAlert(script, large, null)
  const other = script.runAndGetId({ ...network('10.51.0.0/31', { vrf: 'lab' }) })
  script.run(allocate(other, { count: 2 }))
  expectNetworkAlert(script, other, null)
  const ipv6 = script.runAndGetId(network('2001:db8:50::/124'))
  script.run(allocate(ipv6, { count: 12 }))
  expectNetworkAlert(script, ipv6, 'medium')
  script.run(network('2001:db8:50::e/127'))
  expectNetworkAlert(script, ipv6, 'high')
  const gone = script.runAndGetId(network('10.51.0.0/30'))
  const claims = [script.runAndGetId(allocate(gone)), script.runAndGetId(allocate(gone))]
  expectNetworkAlert(script, gone, 'critical')
  for (const claim of claims) script.run(release(claim))
  script.run(deleteNetwork(gone))
  expectNetworkAlert(script, gone, null)
}

function leases(script: GoldenScript): void {
  const id = script.runAndGetId(network('10.52.0.0/24'))
  const lease = (days: number, ms = 0) =>
    script.runAndGetId(allocate(id, { count: 1 }, { ttlMs: days * DAY_MS + ms }))
  const short = lease(7)
  expectAllocationAlert(script, short, null)
  const endsMs = script.timeMs + 10 * DAY_MS
  const long = lease(10)
  expectAllocationAlert(script, long, null)
  const justOverAWeek = lease(7, 1)
  script.wait(60_000)
  script.run(review([], [short, long, justOverAWeek]))
  script.until(endsMs - 7 * DAY_MS - 1)
  expectAllocationAlert(script, long, null)
  script.until(endsMs - 7 * DAY_MS)
  expectAllocationAlert(script, long, 'medium')
  script.until(endsMs - DAY_MS - 1)
  expectAllocationAlert(script, long, 'medium')
  script.until(endsMs - DAY_MS)
  expectAllocationAlert(script, long, 'high')
  script.run({ type: 'allocation.renew', id: long, ifRevision: null, ttlMs: 3 * DAY_MS })
  expectAllocationAlert(script, long, 'medium')
  script.run({ type: 'allocation.renew', id: long, ifRevision: null, ttlMs: 30 * DAY_MS })
  expectAllocationAlert(script, long, null)
  script.run({ type: 'allocation.renew', id: long, ifRevision: null, ttlMs: 2 * DAY_MS })
  expectAllocationAlert(script, long, 'medium')
  // A new inner network takes over the lease, and the alert follows it.
  script.run(network('10.52.0.0/29'))
  expectAllocationAlert(script, long, 'medium')
  script.wait(2 * DAY_MS)
  script.run(expire())
  script.run(review([], [short, long, justOverAWeek]))
}

function conflicts(script: GoldenScript): void {
  const id = script.runAndGetId(network('10.53.0.0/24'))
  const allocationId = script.runAndGetId(allocateWithFacts(id, { mac: '02:00:00:00:53:01' }))
  expectAllocationAlert(script, allocationId, null)
  script.run(update(allocationId, { mac: '02:00:00:00:53:02' }))
  expectAllocationAlert(script, allocationId, 'high')
  script.run(update(allocationId, { mac: '02:00:00:00:53:03' }))
  expectAllocationAlert(script, allocationId, 'high')
  script.run(update(allocationId, { mac: '02:00:00:00:53:03' }))
  expectAllocationAlert(script, allocationId, null)
  const range = script.runAndGetId(
    allocateWithFacts(id, { mac: '02:00:00:00:53:04' }, { count: 3 }, 8 * DAY_MS),
  )
  script.run(update(range, { mac: '02:00:00:00:53:05' }))
  script.wait(2 * DAY_MS)
  expectAllocationAlert(script, range, 'medium')
  script.run({ ...release(range), reason: 'two devices' })
  expectAllocationAlert(script, range, null)
}

function mails(script: GoldenScript): void {
  const id = script.runAndGetId(network('10.54.0.0/28'))
  script.run(allocate(id, { count: 12 }))
  expectNetworkAlert(script, id, 'medium')
  const alert = script.openAlert({ networkId: id })?.id ?? 0
  for (const number of [0, 2]) script.expectRefusal('invalid', mailed(alert, number))
  script.run(mailed(alert, 1))
  script.run(mailed(alert, 1))
  script.run(allocate(id))
  expectNetworkAlert(script, id, 'high')
  script.run(allocate(id))
  expectNetworkAlert(script, id, 'critical')
  script.run(mailed(alert, 3))
  script.run(mailed(alert, 2))
  script.run(mailed(9999, 1))
}
