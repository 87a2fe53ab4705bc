// Since when a source's runs fail, also if the refusals appear only while a run is applied.
import { failingSinceMs, isOverdue, type Source } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { HOUR_MS, START_MS } from '../../world.js'
import { hostStep, networkStep, SourceWorld } from './source-world.js'

t.test('refused steps make a run fail, although it began without refusals', t => {
  const world = new SourceWorld()
  const source = (): Source => ({
    ...(world.rows.sources.byName('aws') as Source),
    expectedIntervalMs: HOUR_MS,
  })
  world.sync([networkStep('10.0.1.0/24')])
  const states = [hostStep('10.9.9.9'), hostStep('10.9.9.9'), hostStep('10.0.1.5')].map(step => {
    world.timeMs += HOUR_MS
    world.sync([step])
    return [failingSinceMs(source()), isOverdue(source(), world.timeMs)]
  })
  t.same(states, [
    [START_MS + HOUR_MS, false],
    [START_MS + HOUR_MS, true],
    [null, false],
  ])
  t.end()
})
