// The cluster clock over HTTP and on the command line: its status, and the operator's choice about leases that expired
// during a "standstill" (all nodes were off).
import type { Test } from 'tap'
import { ipam } from '../../support/command-line.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { Harness } from '../harness.js'

const HOUR_MS = 3_600_000
const CLOCK_PATH = '/api/v1/cluster/clock'

/** All nodes were off for ten hours, and one of two leases ended meanwhile. */
async function afterStandstill(t: Test, mode: 'cluster' | 'standalone' = 'cluster') {
  const gateway = await StoreGateway.openFor(t)
  const harness = new Harness(gateway)
  harness.mode = mode
  await harness.start()
  t.teardown(() => harness.server.close())
  await harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/24' })
  for (const ttl_hours of [1, 24])
    await harness.call('POST', '/api/v1/allocations', { network_id: 'net-1', ttl_hours })
  gateway.timeMs += 10 * HOUR_MS
  gateway.apply({ type: 'clock.set', how: 'standstill', byMs: 10 * HOUR_MS, corrections: 0 })
  const clockCommand = (...args: string[]) => ipam(['clock', ...args], { IPAM_SERVER: harness.url })
  return { harness, gateway, clockCommand }
}

const expiry = async (harness: Harness, id: string) =>
  (await harness.call('GET', `/api/v1/allocations/${id}`)).json.expires_at

t.test('leases that expired in a standstill are reported, and released by "count"', async t => {
  for (const mode of ['cluster', 'standalone'] as const) {
    const { harness, gateway, clockCommand } = await afterStandstill(t, mode)
    const clock = {
      time: '2025-11-12T20:00:00Z',
      clocks_ahead_seconds: mode === 'cluster' ? 0 : null,
      standstill_seconds: 36_000,
      waiting: 1,
      released_at: '2025-11-12T21:00:00Z',
      ends_moving: false,
    }
    if (mode === 'cluster') harness.raftStatus = { ...harness.raftStatus, leaderId: 1 }
    t.strictSame((await harness.call('GET', CLOCK_PATH)).json, clock)
    t.match(await clockCommand(), {
      code: 0,
      out: /^It is 2025-11-12T20:00:00Z\. .*\nAll nodes were off for 10 h\. 1 lease or reservation expired meanwhile and will be released at 2025-11-12T21:00:00Z \(to release now: ipam clock count; to keep: ipam clock keep\)\.\n$/,
    })
    gateway.apply({ type: 'effects.switch', on: false })
    t.match((await harness.call('GET', CLOCK_PATH)).json, { waiting: 1, released_at: null })
    t.match(await clockCommand('status'), { out: /released once the background jobs are on/ })
    gateway.apply({ type: 'effects.switch', on: true })
    t.match(await harness.call('POST', CLOCK_PATH, { standstill: 'count' }), {
      status: 200,
      json: { standstill_seconds: 0, waiting: 0, released_at: null },
    })
    gateway.apply({ type: 'expire', rowsMax: 10 })
    t.match((await harness.call('GET', '/api/v1/allocations/alloc-1')).json, { status: 'expired' })
    t.match(await clockCommand('count'), {
      code: 0,
      out: /\nNo leases are waiting to be released\.\n$/,
    })
  }
})

t.test('"keep" extends all earlier leases by the length of the standstill', async t => {
  const { harness, gateway, clockCommand } = await afterStandstill(t)
  t.match(await clockCommand('keep', '--json'), { code: 0, out: /"ends_moving": true/ })
  t.match(await clockCommand('status'), {
    out: /\nLease end times are being shifted to match; no lease expires until that is done\.\n/,
  })
  // The background job's command that shifts the expiry times.
  gateway.apply({ type: 'clock.move', rowsMax: 10 })
  t.match((await harness.call('GET', CLOCK_PATH)).json, { ends_moving: false })
  t.equal(await expiry(harness, 'alloc-1'), '2025-11-12T21:00:00Z')
  t.equal(await expiry(harness, 'alloc-2'), '2025-11-13T20:00:00Z')
  t.match((await harness.call('GET', '/api/v1/audit?limit=4')).json, [
    { action: 'ip_renewed' },
    { action: 'ip_renewed' },
    { action: 'clock_settled', details: /by the time that all nodes were off: 10 h$/ },
    { action: 'clock_stood_still', details: 'All nodes were off for 10 h' },
  ])
})

t.test('clocks that are far off are reported, also in the cluster status', async t => {
  const { harness, gateway, clockCommand } = await afterStandstill(t)
  harness.raftStatus = { ...harness.raftStatus, leaderId: 1 }
  const view = await gateway.leaderView()
  gateway.leaderView = async () => ({ ...view, clocksAheadMs: -3 * 24 * HOUR_MS })
  t.match((await harness.call('GET', '/cluster/status')).json, {
    clock: { clocks_ahead_seconds: -259_200, waiting: 1 },
  })
  t.match(await clockCommand(), { out: /The nodes' clocks are 3 d behind\./ })
  const { out } = await ipam(['cluster', 'status'], { IPAM_SERVER: harness.url })
  t.match(out, /clocks are 3 d behind\.\nAll nodes were off for 10 h/)
})

t.test('an unknown or missing choice is refused', async t => {
  const { harness, clockCommand } = await afterStandstill(t)
  t.match(await harness.call('POST', CLOCK_PATH, { standstill: 'forget' }), { status: 400 })
  t.match(await harness.call('POST', CLOCK_PATH, {}), { status: 400 })
  t.match(await clockCommand('forget'), { code: 2, err: /Allowed choices are status, count, keep/ })
})
