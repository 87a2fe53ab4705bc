// What clients and alerts notice of a scope that is switched off.

import { deleteWithContents, forced, undoDeletion } from '../../ledger/deletion-commands.js'
import { createSubnet } from '../../store/sample-commands.js'
import { t } from '../../support/tap.js'
import { openDesk } from '../desk.js'

const IP = '10.1.0.100'
const renewal = { type: 'request', ciaddr: IP, client: 1 } as const

t.test('nobody is answered, not even by the scope around it, until it is on again', async t => {
  const desk = await openDesk(t)
  desk.apply(createSubnet('10.1.0.0/16'))
  desk.setScope({ rangeIds: [desk.addRange(2, '10.1.9.1', '10.1.9.9')] }, 2)
  desk.allocate('10.1.0.20', { mac: '02:00:00:00:00:02' })
  await desk.take(IP)
  desk.setScope({ enabled: false })
  for (const message of [
    renewal,
    { type: 'inform', ciaddr: IP, client: 1 },
    { type: 'discover', client: 2 },
    { type: 'discover', client: 3, giaddr: '10.1.0.1' },
  ] as const) {
    t.equal(await desk.ask(message), null)
    t.has(desk.decisions.at(-1), { reason: 'scope-off', networkId: 1 })
  }
  t.throws(() => desk.allocate(IP), /address-taken/)
  desk.setScope({ enabled: true })
  t.has(await desk.ask(renewal), { type: 'ack', yiaddr: IP })
  t.equal(await desk.offer(2), '10.1.0.20')
})

t.test('a renewal that the switch overtakes gets no NAK', async t => {
  const desk = await openDesk(t)
  await desk.take(IP)
  const submit = desk.gateway.submit.bind(desk.gateway)
  desk.gateway.submit = (...request) => {
    desk.setScope({ enabled: false })
    return submit(...request)
  }
  t.equal(await desk.ask(renewal), null)
  t.equal(desk.reason(), 'scope-off')
})

t.test('its alerts are resolved, and no new one is raised', async t => {
  const desk = await openDesk(t)
  const rangeIds = [desk.addRange(1, '10.1.0.50', '10.1.0.51')]
  desk.setScope({ rangeIds })
  for (const client of [0, 1]) await desk.take(`10.1.0.5${client}`, client + 1)
  const alerts = () => {
    desk.apply({ type: 'alerts.review', networkIds: [1], allocationIds: [], forgetBeforeMs: 0 })
    desk.apply({ type: 'alerts.serving', unservedIds: [1], servedIds: [] })
    return desk.gateway.store.reads.openAlertsOf(1).map(({ kind }) => kind)
  }
  t.strictSame(alerts().sort(), ['scope-full', 'scope-unserved'])
  desk.setScope({ rangeIds, enabled: false })
  t.strictSame(alerts(), [])
})

t.test('a device that outlives a forced deletion is safe again after the undo', async t => {
  const desk = await openDesk(t)
  await desk.take(IP)
  desk.setScope({ enabled: false })
  const { revision } = desk.gateway.apply(forced(deleteWithContents(1)))
  t.equal(await desk.ask(renewal), null)
  desk.apply(undoDeletion(revision))
  desk.setScope({ enabled: true })
  t.has(await desk.take(IP, 2), { type: 'nak' })
  t.has(await desk.ask(renewal), { type: 'ack', yiaddr: IP })
})

t.test('in a new scope, such a device keeps its address only if that is still free', async t => {
  const desk = await openDesk(t)
  const other = { type: 'request', ciaddr: '10.1.0.101', client: 2 } as const
  await desk.take(IP)
  await desk.take(other.ciaddr, 2)
  desk.setScope({ enabled: false })
  desk.apply(forced(deleteWithContents(1)))
  desk.apply(createSubnet('10.1.0.0/24'))
  desk.setScope({ rangeIds: [desk.addRange(2, IP, '10.1.0.199')] }, 2)
  await desk.take(other.ciaddr, 3)
  t.has(await desk.ask(renewal), { type: 'ack', yiaddr: IP })
  t.has(await desk.ask(other), { type: 'nak' })
})
