// A scrape of many DHCP scopes yields to the event loop, and does not repeat work for each scope.
import type { Test } from 'tap'
import { addScopeGauges } from '../../../src/node/metrics/scope-metrics.js'
import { createRegistry } from '../../../src/observe/index.js'
import { startScoped } from '../../http/access/scoped.js'
import { t } from '../../support/tap.js'

const SCOPES = 20

async function start(t: Test) {
  const { make, admin, gateway, office } = await startScoped(t)
  for (let n = 0; n < SCOPES; n++) {
    const { id } = await make('networks', { cidr: `10.3.${n}.0/24` })
    await admin(`PUT networks/${id}/dhcp`, {})
  }
  const registry = createRegistry()
  addScopeGauges(registry, gateway.store, office.harness.service)
  return { registry, gateway, harness: office.harness }
}

t.test('a scope that is deleted between two slices of a scrape is left out', async t => {
  const { registry, gateway, harness } = await start(t)
  const networkId = gateway.store.reads.plan.scopes().at(-1)?.id ?? 0
  // Every reading of the clock ends a time slice.
  let nowMs = 0
  Object.defineProperty(harness, 'skippedMs', { get: () => (nowMs += 10) })
  // One of the default metrics would also yield to the event loop.
  registry.clear()
  setImmediate(() => t.ok(gateway.apply({ type: 'dhcp.off', networkId }).ok))
  const text = await registry.metrics()
  t.equal(text.match(/^# TYPE ipam_dhcp_scope_\w+ gauge$/gm)?.length, 6)
  t.equal(text.match(/^ipam_dhcp_scope_\w+{network="[\d./]+"} \d+$/gm)?.length, 6 * (SCOPES - 1))
})

t.test('the relays are parsed once for all scopes', async t => {
  const { registry, harness } = await start(t)
  let readCount = 0
  const relays = Object.defineProperty<string[]>([], 0, {
    get: () => {
      readCount += 1
      return '10.3.7.1'
    },
  })
  const report = { addresses: [], wires: ['192.0.2.1/24'], relays, canProbe: true, allAnswer: [] }
  Object.assign(harness.service.internal.dhcp ?? {}, { wires: () => report })
  const served = (await registry.metrics()).match(/^ipam_dhcp_scope_served.* 1$/gm)
  t.same(served, ['ipam_dhcp_scope_served{network="10.3.7.0/24"} 1'])
  t.equal(readCount, 1)
})
