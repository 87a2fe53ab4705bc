// The walk's check must fail on a ledger that ignores references, as the previous command version does.
import {
  BLOCK_REFERENCE_VERSION,
  type Command,
  REFERENCE_VERSION,
} from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { allocate, GENESIS, network, START_MS } from '../world.js'
import { Episode, type Step } from './episode.js'

t.test('the choice of a referenced address is found', async t => {
  const episode = await Episode.open()
  t.teardown(() => episode.close())
  const origin = { actor: 'system', clientAddress: null, userAgent: null }
  const common = { origin, principal: null, idempotency: null, timeMs: START_MS }
  let revision = 0
  const stepOf = (command: Command): Step => {
    revision += 1
    return {
      ...common,
      version: REFERENCE_VERSION - 1,
      command,
      revision,
      lastIds: episode.lastIds,
    }
  }
  const commands: Command[] = [
    GENESIS,
    network('10.0.0.0/24'),
    { type: 'zone.create', name: 'lab.example', set: {} },
    { type: 'record.create', zone: 'lab.example', name: 'web', recordType: 'A', data: '10.0.0.1' },
  ]
  for (const command of commands) t.ok(episode.take(stepOf(command)).ok)

  const step = stepOf(allocate(1))
  const judge = episode.references.watch({ ...step, version: REFERENCE_VERSION })
  const outcome = episode.take(step)
  t.throws(() => judge(outcome), /the lowest unreferenced address was not chosen/)

  episode.take(
    stepOf({
      type: 'record.create',
      zone: 'lab.example',
      name: 'pe',
      recordType: 'A',
      data: '10.0.0.2',
    }),
  )
  const blockStep = stepOf(allocate(1, { prefixLength: 32 }))
  const blockJudge = episode.references.watch({ ...blockStep, version: BLOCK_REFERENCE_VERSION })
  const blockOutcome = episode.take(blockStep)
  t.throws(() => blockJudge(blockOutcome), /a block must warn/)
})
