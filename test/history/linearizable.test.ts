// Tests the two linearizability checks: `checkLinearizable` searches for a valid order of the operations, and
// `checkRevisions` verifies the order that their revisions give. Both must accept correct histories (`makeValidHistory`,
// on the network `range`) and reject planted faults, and the search must agree with brute force.
import * as fc from 'fast-check'
import { cases, isDeep, runs } from '../support/depth.js'
import { seededRandom } from '../support/seeded-random.js'
import { t } from '../support/tap.js'
import { isLinearizableByForce } from './brute-force.js'
import { faultyHistories } from './faulty-histories.js'
import { checkLinearizable } from './linearizable.js'
import { formatHistory, type History, type Operation, parseHistory } from './operation.js'
import { checkRevisions } from './revisions.js'
import { makeValidHistory, range } from './valid-history.js'

const accepted = { faults: [], undecided: false }

t.test('both checks accept correct histories, including unknown outcomes', async t => {
  let unknown = 0
  for (let seed = 1; seed <= cases(20); seed++) {
    const history = makeValidHistory(150, seededRandom(seed))
    unknown += history.operations.filter(({ outcome }) => outcome === 'unknown').length
    t.same(checkLinearizable(history), accepted, `search, seed ${seed}`)
    t.same(checkRevisions(history), accepted, `revisions, seed ${seed}`)
  }
  if (isDeep) t.ok(unknown > 40, 'there were unknown outcomes')
})

t.test('both checks reject planted faults', async t => {
  for (const [name, history] of Object.entries(faultyHistories)) {
    t.not(checkLinearizable(history).faults.length, 0, `search: ${name}`)
    t.not(checkRevisions(history).faults.length, 0, `revisions: ${name}`)
  }
})

t.test('a long history with few unknown outcomes is decided', async t => {
  const history = makeValidHistory(4_000, seededRandom(7), { unanswered: 0.001 })
  t.same(checkLinearizable(history), accepted)
  t.same(checkRevisions(history), accepted)
})

t.test('a search that is too large is undecided, not passed', async t => {
  const history = makeValidHistory(150, seededRandom(1))
  const stepsMax = 20
  t.same(checkLinearizable(history, stepsMax), { faults: [], undecided: true })
})

t.test('networks are searched separately, and an undeclared one is a fault', async t => {
  const history = makeValidHistory(100, seededRandom(3))
  const inSecondNetwork = history.operations.map(operation => ({ ...operation, network: 'net-2' }))
  const operations = [...history.operations, ...inSecondNetwork]
  t.match(checkLinearizable({ ...history, operations }).faults, ['net-2 is not described'])
  const networks = [range, { ...range, network: 'net-2' }]
  t.same(checkLinearizable({ networks, operations }), accepted)
})

t.test('an allocation with an unknown outcome may have taken the last address', async t => {
  const small = { network: 'net-1', first: '10.0.0.1', last: '10.0.0.2' }
  const common = { network: 'net-1', client: 1, op: 'allocate', from: 0 } as const
  const answer = { id: 'ip-1', ip: '10.0.0.1' }
  // `from` and `to` are the times of the request and of its response.
  const acknowledged: Operation = { ...common, to: 5, outcome: 'ok', revision: 1, answer }
  const full: Operation = { ...common, from: 10, to: 15, outcome: 'refused', revision: 3 }
  const unanswered: Operation = { ...common, to: null, outcome: 'unknown' }
  for (const check of [checkLinearizable, checkRevisions]) {
    t.same(check({ networks: [small], operations: [acknowledged, unanswered, full] }), accepted)
    t.not(
      check({ networks: [small], operations: [acknowledged, full] }).faults.length,
      0,
      'without it, an address was still free',
    )
  }
})

t.test('a history is the same after it was written and read', async t => {
  const history = makeValidHistory(50, seededRandom(4))
  t.same(parseHistory(formatHistory(history)), history)
  t.throws(() => parseHistory('{"op":"dance"}'), /line 1 is neither/)
})

const ids = fc.constantFrom('ip-1', 'ip-2', 'ip-3')
const allocation = fc.record({ id: ids, ip: fc.constantFrom('10.0.0.1', '10.0.0.2') })
const request = fc.oneof(
  { weight: 3, arbitrary: fc.record({ op: fc.constant('allocate' as const), answer: allocation }) },
  { weight: 2, arbitrary: fc.record({ op: fc.constant('release' as const), id: ids }) },
  fc.record({
    op: fc.constant('read' as const),
    id: ids,
    answer: fc.option(fc.record({ active: fc.boolean() })),
  }),
  fc.record({
    op: fc.constant('list' as const),
    answer: fc.uniqueArray(allocation, { maxLength: 2, selector: ({ ip }) => ip }),
  }),
)
const operation = fc
  .record({
    asked: request,
    from: fc.integer({ min: 0, max: 12 }),
    length: fc.integer({ min: 0, max: 6 }),
    outcome: fc.constantFrom(
      'ok' as const,
      'ok' as const,
      'ok' as const,
      'refused' as const,
      'unknown' as const,
    ),
  })
  .map(({ asked: request, from, length, outcome }): Operation => {
    const isRead = request.op === 'read' || request.op === 'list'
    const finalOutcome = isRead && outcome === 'refused' ? 'ok' : outcome
    const to = finalOutcome === 'unknown' ? null : from + length
    return { ...request, network: range.network, client: 0, from, to, outcome: finalOutcome }
  })

t.test('the search agrees with trying every order', async t => {
  const verdicts = { yes: 0, no: 0 }
  const tiny = { ...range, last: '10.0.0.2' }
  await fc.assert(
    fc.property(fc.array(operation, { minLength: 1, maxLength: 5 }), operations => {
      const history: History = { networks: [tiny], operations }
      const byForce = isLinearizableByForce(history)
      verdicts[byForce ? 'yes' : 'no']++
      return checkLinearizable(history).faults.length === (byForce ? 0 : 1)
    }),
    runs(4000),
  )
  if (isDeep) t.ok(verdicts.yes > 200 && verdicts.no > 200, JSON.stringify(verdicts))
})

t.test('the search agrees with brute force on correct histories with shifted times', async t => {
  const verdicts = { yes: 0, no: 0 }
  for (let seed = 1; seed <= cases(800); seed++) {
    const random = seededRandom(seed)
    const { operations } = makeValidHistory(6, random, { overlap: 40, unanswered: 0.25 })
    const shifted = operations.map(operation =>
      random() < 0.4
        ? { ...operation, from: operation.from + 80, to: operation.to && operation.to + 80 }
        : operation,
    )
    const history: History = { networks: [{ ...range, last: '10.0.0.9' }], operations: shifted }
    const byForce = isLinearizableByForce(history)
    verdicts[byForce ? 'yes' : 'no']++
    if ((checkLinearizable(history).faults.length === 0) !== byForce) {
      t.fail(`seed ${seed}: trying every order says ${byForce}`)
    }
  }
  if (isDeep) t.ok(verdicts.yes > 100 && verdicts.no > 100, JSON.stringify(verdicts))
})
