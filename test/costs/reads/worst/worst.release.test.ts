// No GET route can be made to stall a node, or to repeat its work, unless exceptions.ts says why.
import { t } from '../../../support/tap.js'
import { isChosen, measureInProcess, TIMEOUT_MS } from '../measure-in-process.js'
import { WORST_EXCEPTIONS } from './exceptions.js'
import { findFailed, findFaults, findUnneeded, type WorstMeasurement } from './findings.js'

t.setTimeout(TIMEOUT_MS)

t.test('the worst read is done once, and in small pieces', { timeout: TIMEOUT_MS }, async t => {
  const measurements = await measureInProcess<WorstMeasurement>('worst/measure')
  t.not(measurements.length, 0, 'routes are measured')
  t.strictSame(findFailed(measurements), [], 'every request is answered')
  t.strictSame(findFaults(measurements, WORST_EXCEPTIONS, 'piece'), [], 'no piece is too long')
  t.strictSame(findFaults(measurements, WORST_EXCEPTIONS, 'repetition'), [], 'no work is repeated')
  t.strictSame(
    findUnneeded(measurements, WORST_EXCEPTIONS).filter(isChosen),
    [],
    'every exception is needed',
  )
})
