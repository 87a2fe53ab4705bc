// The limit on the CPU time of each test file.
import { t } from '../support/tap.js'
import type { Cost, Durations } from './durations.js'
import { findExcesses } from './limits.js'

const costOf = (name: string, seconds: number, isFirst = false): Cost => ({
  file: `dist/test/${name}.test.js`,
  cpuMs: seconds * 1000,
  wallMs: 0,
  isFirst,
})
const fails = (cost: Cost): boolean => findExcesses([cost], {}).length > 0

t.test('a file fails at twice its limit', async t => {
  t.notOk(fails(costOf('new.long', 10)))
  t.match(findExcesses([costOf('new.long', 11)], {}), [
    { message: 'new.long took 11.0 CPU seconds, more than twice its limit of 5' },
  ])
  t.ok(fails(costOf('new', 11)), 'in the quick tier too')
  t.notOk(fails(costOf('new.release', 1000)), 'but not in the release tier')
  t.notOk(fails(costOf('new.long', 17, true)), 'loading the modules of a process does not count')
})

t.test('real nodes, a simulator or a listed reason raise the limit', async t => {
  for (const name of ['system/failover', 'sim/simulation.long']) {
    t.notOk(fails(costOf(name, 40)), name)
    t.ok(fails(costOf(name, 400)), name)
  }
  t.notOk(fails(costOf('system/upgrade.long', 100)))
})

t.test('on a slow machine, only a file that is slower than the others fails', async t => {
  const names = Array.from({ length: 20 }, (_, index) => `file-${index}.long`)
  const recorded: Durations = Object.fromEntries(names.map(name => [name, [4, 4]]))
  const costs = names.map(name => costOf(name, 12))
  t.same(findExcesses(costs, recorded), [])
  t.equal(findExcesses([...costs, costOf('new.long', 31)], recorded).length, 1)
})
