// A conflict check of many addresses does not block the event loop.
import { t } from '../../support/tap.js'
import { startOffice } from './office.js'

t.test('many addresses are checked a few at a time, so other requests are not blocked', async t => {
  const office = await startOffice(t)
  const { harness } = office
  await harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/28' })
  await harness.call('POST', '/api/v1/allocations', { network_id: 'net-1', ip: '10.0.0.2' })
  const { plan } = harness.gateway.store.reads
  const lookUp = plan.useOf.bind(plan)
  let [lookUpsThisTurn, maxPerTurn] = [0, 0]
  const slowLookUp: typeof lookUp = (...args) => {
    const untilMs = performance.now() + 1
    while (performance.now() < untilMs);
    lookUpsThisTurn += 1
    maxPerTurn = Math.max(maxPerTurn, lookUpsThisTurn)
    setImmediate(() => {
      lookUpsThisTurn = 0
    })
    return lookUp(...args)
  }
  Object.assign(plan, { useOf: slowLookUp })
  const ip_addresses = Array.from({ length: 300 }, () => '10.0.0.2')
  const reader = await office.token('reader')
  const { json } = await office.callWithToken(reader, 'POST', '/api/ips/conflict-check', {
    ip_addresses,
  })
  t.match(json.data.at(-1), { status: 'allocated', allocation_id: 1 })
  t.ok(maxPerTurn > 0 && maxPerTurn <= 32, `${maxPerTurn} lookups in one turn of the event loop`)
})
