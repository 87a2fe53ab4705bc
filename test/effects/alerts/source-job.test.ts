// The alert about sources that have stopped running, through the leader's job on virtual time.
import type { Test } from 'tap'
import { SourceJob } from '../../../src/effects/index.js'
import { composeMail } from '../../../src/effects/mail/mail-text.js'
import {
  type Alert,
  COMMAND_VERSION,
  failingSinceMs,
  NOWHERE,
  type SourceRun,
} from '../../../src/ledger/index.js'
import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { AlertingWorld, DAY_MS, HOUR_MS, SECOND_MS } from './alerting-world.js'

const MINUTE_MS = 60 * SECOND_MS

type Faults = Partial<Pick<SourceRun, 'refusedCount' | 'isIncomplete'>>

async function start(t: Test) {
  const world = new AlertingWorld(await openGateway(t, COMMAND_VERSION))
  world.setAlertEmail('noc@example.com')
  const job = new SourceJob({
    gateway: world.gateway,
    isLeader: () => world.isLeader,
    onWake: world.onWake,
    clock: world.clock.node(),
    log: { warn: world.log('warn') },
    sources: () => world.reads.sources.all(),
    openAlerts: () => world.reads.openAlertsOf(NOWHERE),
    entryTimeMs: () => world.gateway.timeMs,
  })
  t.teardown(() => job.close())
  const recordRun = (
    name: string,
    expectedIntervalMs: number | null,
    faults: Faults = {},
  ): void => {
    const { id = null, lastRunRevision = 0 } = world.reads.sources.byName(name) ?? {}
    const facts = { format: 'table', accounts: [], expectedIntervalMs, refusedCount: 0, ...faults }
    world.apply({ type: 'source.record-run', run: { name, id, lastRunRevision, ...facts } })
  }
  const subjectsAfter = async (durationMs: number): Promise<string[]> => {
    await world.run(durationMs)
    t.same(world.logged, [])
    return world.alerts({ open: true }).map(({ subject }) => subject)
  }
  return { world, recordRun, subjectsAfter }
}

t.test('an hourly source is reported after 90 minutes, and until its next run', async t => {
  const { world, recordRun, subjectsAfter } = await start(t)
  recordRun('aws', HOUR_MS)
  t.same(await subjectsAfter(89 * MINUTE_MS), [])
  t.same(await subjectsAfter(2 * MINUTE_MS), ['aws'])
  t.same(await subjectsAfter(DAY_MS), ['aws'])
  t.equal(world.proposedCommands.length, 1)
  recordRun('aws', HOUR_MS)
  t.same(await subjectsAfter(5 * SECOND_MS), [])
  t.match(world.alerts(), [{ kind: 'source-stopped', mails: 1, resolvedMs: Number }])
  const settings = { smtpFrom: null, alertEmail: 'noc@example.com' }
  const context = { settings, clusterUuid: 'c-1', vrfName: '', nowMs: 0, locale: 'en' } as const
  t.match(composeMail(world.alerts()[0] as Alert, context).subject, /source aws has stopped/)
})

t.test('runs that fail do not count, until one succeeds', async t => {
  const { world, recordRun, subjectsAfter } = await start(t)
  const failingSince = () => world.reads.sources.all().map(failingSinceMs)
  recordRun('aws', HOUR_MS)
  await subjectsAfter(HOUR_MS)
  const firstFailureMs = world.gateway.timeMs
  recordRun('aws', HOUR_MS, { refusedCount: 1 })
  recordRun('new', HOUR_MS, { refusedCount: 1 })
  t.same(await subjectsAfter(29 * MINUTE_MS), [])
  t.same(await subjectsAfter(31 * MINUTE_MS), ['aws'])
  recordRun('aws', HOUR_MS, { isIncomplete: true })
  recordRun('new', HOUR_MS, { refusedCount: 1 })
  t.same(await subjectsAfter(31 * MINUTE_MS), ['aws, new'])
  t.same(failingSince(), [firstFailureMs, firstFailureMs])
  recordRun('aws', HOUR_MS)
  t.same(await subjectsAfter(5 * SECOND_MS), ['new'])
  t.same(failingSince(), [null, firstFailureMs])
})

t.test('a short interval has five minutes of grace, and no interval raises nothing', async t => {
  const { recordRun, subjectsAfter } = await start(t)
  recordRun('git', null)
  recordRun('hosts', MINUTE_MS)
  t.same(await subjectsAfter(5 * MINUTE_MS), [])
  t.same(await subjectsAfter(DAY_MS), ['hosts'])
  recordRun('hosts', null)
  t.same(await subjectsAfter(DAY_MS), [])
})

t.test('a further source is mailed anew, and a forgotten one is dropped', async t => {
  const { world, recordRun, subjectsAfter } = await start(t)
  recordRun('azure', HOUR_MS)
  recordRun('aws', 2 * HOUR_MS)
  t.same(await subjectsAfter(2 * HOUR_MS), ['azure'])
  t.same(await subjectsAfter(2 * HOUR_MS), ['aws, azure'])
  world.apply({ type: 'source.forget', name: 'azure' })
  t.same(await subjectsAfter(5 * SECOND_MS), ['aws'])
  world.apply({ type: 'source.forget', name: 'aws' })
  t.same(await subjectsAfter(5 * SECOND_MS), [])
  t.match(world.alerts(), [{ mails: 1 }, { mails: 1 }])
  t.equal(world.alerts().length, 2)
})
