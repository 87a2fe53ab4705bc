// The walk's rule for automatic choice must fail on a ledger that ignores uses, as the previous command version does.
import { ANY_NETWORK, type Command, UNUSED_CHOICE_VERSION } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { allocate, childNetwork, GENESIS, network, release, START_MS } from '../world.js'
import { Episode, type Step } from './episode.js'
import { watchChoices } from './unused-judge.js'

const referred: Command[] = [
  { type: 'zone.create', name: 'lab.example', set: {} },
  { type: 'record.create', zone: 'lab.example', name: 'web', recordType: 'A', data: '10.0.0.1' },
]
const sightings = [{ ip: '10.0.0.1', mac: null, source: 'ping' }] as const
const seen: Command = { type: 'sightings.record', vrf: 'default', sightings, scanned: [] }
const byFilter: Command = { ...allocate(0), among: { ids: [], filter: ANY_NETWORK } }
const reuse: Command = { type: 'transaction', steps: [release(1), allocate(1)] }

const cases: readonly [setup: Command[], choice: Command, finding: RegExp][] = [
  [referred, allocate(1, { count: 2 }), /a record or setting refers to/],
  [referred, childNetwork(1, 28), /a record or setting refers to/],
  [[allocate(1), seen, release(1)], allocate(1), /a scan has just seen/],
  [[allocate(1)], reuse, /it has just freed/],
  [[network('10.0.0.0/28')], byFilter, /only groups others/],
]

for (const [setup, choice, finding] of cases)
  t.test(`${choice.type} is found out: ${finding.source}`, async t => {
    const episode = await Episode.open()
    t.teardown(() => episode.close())
    const origin = { actor: 'system', clientAddress: null, userAgent: null }
    const common = { origin, principal: null, idempotency: null, timeMs: START_MS }
    const version = UNUSED_CHOICE_VERSION - 1
    let revision = 0
    const stepOf = (command: Command): Step => {
      revision += 1
      return { ...common, version, command, revision, lastIds: episode.lastIds }
    }
    for (const command of [GENESIS, network('10.0.0.0/24'), ...setup])
      t.ok(episode.take(stepOf(command)).ok)

    const { ledger, reads } = episode
    const step = stepOf(choice)
    const judge = watchChoices(ledger, reads, { ...step, version: UNUSED_CHOICE_VERSION })
    t.ok(episode.take(step).ok)
    t.throws(() => judge(ledger.rows.changesOf(revision)), finding)
  })
