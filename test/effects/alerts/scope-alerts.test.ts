// The alerts of DHCP scopes, through the leader's job on virtual time.
import type { Test } from 'tap'
import { type Command, type DhcpScope, PROMISE_VERSION } from '../../../src/ledger/index.js'
import { lease, serve, stopServing } from '../../ledger/dhcp-commands.js'
import { range } from '../../ledger/range-commands.js'
import { allocate, network, release } from '../../ledger/world.js'
import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { ALERT_JOB_INTERVAL_MS, AlertingWorld } from './alerting-world.js'

/** The range has 40 addresses, from 10.0.0.100. */
async function served(t: Test, scope: Partial<DhcpScope> = {}) {
  const world = new AlertingWorld(await openGateway(t, PROMISE_VERSION))
  world.apply(network('10.0.0.0/24'))
  world.apply(range(1, '10.0.0.100', '10.0.0.139'))
  world.apply(serve(1, { rangeIds: [1], ...scope }))
  world.startAlertJob(t)
  const ids: number[] = []
  return {
    world,
    /** Takes or frees addresses until so many are taken. */
    fillTo: (count: number) => {
      while (ids.length < count)
        ids.push(world.apply(allocate(1, { ip: `10.0.0.${100 + ids.length}` })))
      for (const id of ids.splice(count)) world.apply(release(id))
    },
    open: async () => {
      await world.run(ALERT_JOB_INTERVAL_MS)
      return world.alerts({ open: true }).map(({ kind, severity }) => `${kind} ${severity}`)
    },
  }
}

for (const effectsOff of [false, true])
  t.test(`the alert follows the scope, with effects ${effectsOff ? 'off' : 'on'}`, async t => {
    const { world, fillTo, open } = await served(t)
    world.effectsOff = effectsOff
    world.setAlertEmail('noc@example.com')
    for (const [taken, severity] of [
      [35, null],
      [36, 'high'],
      [35, 'high'],
      [40, 'critical'],
      [39, 'critical'],
      [38, 'high'],
      [34, null],
    ] as const) {
      fillTo(taken)
      t.same(await open(), severity === null ? [] : [`scope-full ${severity}`], `${taken} taken`)
    }
    t.match(world.alerts(), [{ mails: 2, subject: '10.0.0.0/24' }])
    const reviews = world.proposedCommands.filter(
      one => one.type === 'alerts.review' && one.networkIds.length,
    )
    t.equal(reviews.length, 4, 'one command for each change of the alert')
  })

t.test("a scope is full if only a server's address is left, until DHCP is off", async t => {
  const { world, fillTo, open } = await served(t, { dnsServers: ['10.0.0.139', '10.0.0.100'] })
  fillTo(38)
  t.same(await open(), ['scope-full high'])
  world.apply(lease(1, '10.0.0.138'))
  t.same(await open(), ['scope-full critical'])
  world.apply(stopServing(1))
  t.same(await open(), [])
})

t.test('there is an alert while a node finds that every address answers', async t => {
  const { world, open } = await served(t)
  const nodeId = world.gateway.store.reads.cluster()?.members[0]?.nodeId ?? 0
  const report = (allAnswer: number[]): Command => ({
    ...{ type: 'dhcp.wires', nodeId, addresses: ['10.0.0.2'], wires: ['10.0.0.2/24'] },
    ...{ relays: [], canProbe: true, allAnswer },
  })
  world.apply(report([1]))
  t.same(await open(), ['scope-all-answer high'])
  world.apply(report([]))
  t.same(await open(), [])
})
