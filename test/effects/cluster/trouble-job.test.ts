// The alerts about the cluster and about unserved DHCP scopes, through the leader's jobs on virtual time.
import type { Test } from 'tap'
import { ServingJob, type TroubleFindings, TroubleJob } from '../../../src/effects/index.js'
import { composeMail } from '../../../src/effects/mail/mail-text.js'
import { type Alert, COMMAND_VERSION, NOWHERE } from '../../../src/ledger/index.js'
import { serve, stopServing } from '../../ledger/dhcp-commands.js'
import { network } from '../../ledger/world.js'
import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { AlertingWorld, HOUR_MS, SECOND_MS } from '../alerts/alerting-world.js'

const MINUTE_MS = 60 * SECOND_MS
const afterMs = 2 * MINUTE_MS

const trouble = (code: string, nodeId: number | null, message = `It is ${code}.`) =>
  ({ code, nodeId, message, severity: 'high' }) as const
const down = trouble('unreachable', 2, 'Node 2 does not answer. Start it.')
const disk = trouble('disk', 2)

async function start(t: Test) {
  const world = new AlertingWorld(await openGateway(t, COMMAND_VERSION))
  world.setAlertEmail('noc@example.com')
  let findings: TroubleFindings = { troubles: [], isComplete: true }
  const unserved = new Set<number>()
  const common = {
    ...{ gateway: world.gateway, isLeader: () => world.isLeader, onWake: world.onWake },
    ...{ clock: world.clock.node(), log: { warn: world.log('warn') } },
  }
  const jobs = [
    new TroubleJob(
      { afterMs },
      {
        ...common,
        examine: async () => findings,
        openAlerts: () => world.reads.openAlertsOf(NOWHERE),
      },
    ),
    new ServingJob(
      { everyMs: MINUTE_MS, afterMs },
      {
        ...common,
        scopes: () => world.reads.plan.scopes(),
        isServed: ({ id }) => !unserved.has(id),
        openAlerts: id => world.reads.openAlertsOf(id),
      },
    ),
  ]
  world.startAlertJob(t)
  t.teardown(() => {
    for (const job of jobs) job.close()
  })
  /** The open alerts after the status has shown these troubles for so long. */
  const lasting = async (durationMs: number, ...troubles: TroubleFindings['troubles']) => {
    findings = { troubles, isComplete: !troubles.some(({ code }) => code === 'unreachable') }
    await world.run(durationMs)
    t.same(world.logged, [])
    return world
      .alerts({ open: true })
      .map(one => `${one.trouble?.code ?? one.kind}: ${one.subject}`)
  }
  return { world, lasting, unserved }
}

function mailOf(alert: Alert | undefined, alsoUnserved: readonly string[] = []) {
  const settings = { smtpFrom: null, alertEmail: 'noc@example.com' }
  const context = { settings, clusterUuid: 'c-1', vrfName: 'default', nowMs: 0, alsoUnserved }
  return composeMail(alert as Alert, { ...context, locale: 'en' })
}

t.test('a trouble is an alert after two minutes, is mailed once, and ends', async t => {
  const { world, lasting } = await start(t)
  t.same(await lasting(115 * SECOND_MS, down), [])
  t.same(await lasting(20 * SECOND_MS, down), ['unreachable: node 2'])
  t.same(await lasting(5 * MINUTE_MS, down), ['unreachable: node 2'])
  t.same(await lasting(25 * SECOND_MS), [])
  t.match(world.alerts(), [{ kind: 'cluster', mails: 1, resolvedMs: Number }])
  t.equal(world.proposedCommands.filter(({ type }) => type === 'alerts.troubles').length, 2)
  t.match(mailOf(world.alerts()[0]), {
    subject: /^\[IPAM] High: Node 2 does not answer$/,
    text: /^Node 2 does not answer. Start it.\n/,
  })
})

t.test('a rolling restart writes nothing, however slow it is', async t => {
  const { world, lasting } = await start(t)
  for (const nodeId of [1, 2, 3, 1, 2, 3]) await lasting(100 * SECOND_MS, { ...down, nodeId })
  await lasting(5 * MINUTE_MS)
  t.same(world.proposedCommands, [])
})

t.test('a node that keeps crashing raises one alert', async t => {
  const { world, lasting } = await start(t)
  for (let crash = 0; crash < 8; crash++) {
    await lasting(40 * SECOND_MS, down)
    await lasting(10 * SECOND_MS)
  }
  t.match(world.alerts(), { length: 1, 0: { resolvedMs: null } })
})

t.test('mixed versions take an hour', async t => {
  const { lasting } = await start(t)
  const mixed = trouble('mixed-versions', null)
  t.same(await lasting(59 * MINUTE_MS, mixed), [])
  t.same(await lasting(2 * MINUTE_MS, mixed), ['mixed-versions: cluster'])
})

t.test('an alert outlasts a restart of its node, and a change of leader', async t => {
  const { world, lasting } = await start(t)
  await lasting(3 * MINUTE_MS, disk)
  t.same(await lasting(MINUTE_MS, down), ['disk: node 2'], 'its disk is out of sight')
  world.isLeader = false
  await lasting(MINUTE_MS)
  world.isLeader = true
  t.same(await lasting(MINUTE_MS, disk), ['disk: node 2'])
  t.equal(world.alerts().length, 1)
  world.isLeader = false
  await lasting(MINUTE_MS)
  world.isLeader = true
  t.same(await lasting(MINUTE_MS), [], 'a new leader ends what it did not raise')
})

t.test('items with one code and node share an alert, whose words follow once an hour', async t => {
  const { world, lasting } = await start(t)
  const message = () => world.alerts().map(alert => alert.trouble?.message)
  await lasting(3 * MINUTE_MS, trouble('clock', null, 'One.'), trouble('clock', null, 'Two.'))
  await lasting(HOUR_MS / 2, trouble('clock', null, 'Three.'))
  t.same(message(), ['One. Two.'])
  await lasting(HOUR_MS, trouble('clock', null, 'Three.'))
  t.same(message(), ['Three.'])
})

t.test('that effects are off is not mailed, as it would arrive once they are on', async t => {
  const { world, lasting } = await start(t)
  await lasting(3 * MINUTE_MS, trouble('effects-off', null))
  t.match(world.alerts(), [{ mails: 0 }])
})

t.test('the alert about webhooks and those of the cluster leave each other alone', async t => {
  const { world, lasting } = await start(t)
  const review = { type: 'access.review', linkedUserIds: [], providerTtlMs: HOUR_MS } as const
  world.apply({ ...review, stoppedWebhookIds: [1] })
  t.same(await lasting(3 * MINUTE_MS, down), ['webhook-stopped: webhook-1', 'unreachable: node 2'])
  world.apply({ ...review, stoppedWebhookIds: [] })
  t.match(world.alerts(), [{ resolvedMs: Number }, { resolvedMs: null }])
})

t.test('scopes that nobody serves have an alert each, and one mail', async t => {
  const { world, lasting, unserved } = await start(t)
  for (const octet of [1, 2, 3]) world.apply(serve(world.apply(network(`10.0.${octet}.0/24`))))
  unserved.add(1).add(2)
  await lasting(100 * SECOND_MS)
  unserved.clear()
  t.same(await lasting(2 * MINUTE_MS), [], 'a restart raises none')
  unserved.add(1).add(2).add(3)
  const all = [1, 2, 3].map(octet => `scope-unserved: 10.0.${octet}.0/24`)
  t.same(await lasting(6 * MINUTE_MS), all)
  t.match(world.alerts(), [{ severity: 'critical', mails: 1 }, { mails: 0 }, { mails: 0 }])
  t.match(mailOf(world.alerts()[0], ['10.0.2.0/24', '10.0.3.0/24']), {
    subject: /no node serves the DHCP scope 10.0.1.0\/24 \(\+2\)$/,
    text: /Also not served: 10.0.2.0\/24, 10.0.3.0\/24\n/,
  })
  unserved.delete(1)
  world.apply(stopServing(2))
  t.same(await lasting(70 * SECOND_MS), all.slice(2), 'one is served again, and one switched off')
})
