// The rules by which the test of the worst reads accepts or rejects a measurement.
import { t } from '../../../support/tap.js'
import {
  findFaults,
  findUnneeded,
  PIECE_STEPS_MAX,
  type WorstException,
  type WorstMeasurement,
} from './findings.js'

function measured(figures: Partial<WorstMeasurement>): WorstMeasurement[] {
  const request = { path: '/a', variant: 'q', caller: 'admin', url: '/a', status: 200 } as const
  return [{ ...request, steps: 1000, singleSteps: 900, longestPiece: 100, stack: '', ...figures }]
}

function except(more: Partial<WorstException> = {}): WorstException[] {
  return [{ reason: 'A test.', allows: 'piece', requests: { '/a': 'q' }, ...more }]
}

const stall = measured({ longestPiece: PIECE_STEPS_MAX + 1 })

t.test('a long piece and repeated work are faults, unless an exception matches', async t => {
  t.strictSame(findFaults(measured({}), [], 'piece'), [])
  t.strictSame(findFaults(measured({}), [], 'repetition'), [])
  t.equal(findFaults(measured({ steps: 9000 }), except(), 'repetition').length, 1)
  t.strictSame(findFaults(stall, except(), 'piece'), [])
  for (const other of [{ caller: 'member' }, { requests: { '/a': 'id' } }] as const)
    t.equal(findFaults(stall, except(other), 'piece').length, 1, JSON.stringify(other))
})

t.test('an exception is reported once its request is harmless', async t => {
  t.strictSame(findUnneeded(stall, except()), [])
  t.strictSame(findUnneeded(measured({}), except()), ['/a (piece)'])
})
