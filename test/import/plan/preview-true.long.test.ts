// Properties of an import's preview, over the states of the walk. PREVIEW_SECONDS=120 runs each for so long with new
// seeds, and PREVIEW_SEED names the first.
import { randomInt } from 'node:crypto'
import type { Test } from 'tap'
import { mergeModes, results } from '../../../src/import/index.js'
import { runSeeds } from '../../export/properties/run.js'
import type { Fields } from '../../export/properties/test-node.js'
import { walkedNode } from '../../export/properties/walked-node.js'
import { cases, isDeep } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import { callerKinds } from './preview-callers.js'
import { type Case, runCases } from './preview-cases.js'
import { Desk } from './preview-desk.js'
import { DIRECTED_FILE } from './preview-directed.js'
import { checkHidden, type Tally } from './preview-hidden.js'
import { sampleFiles } from './preview-samples.js'

/** So many seeds in a row share out all samples. */
const SEED_COUNT = 2
const HIDDEN_SEED_COUNT = 1
const isTimed = process.env.PREVIEW_SECONDS !== undefined
const seeds = { prefix: 'PREVIEW', defaultSeed: isTimed ? randomInt(2, 2 ** 30) : 1 }

t.setTimeout(0)

t.test('applying an import does what its preview says', async t => {
  const allSamples = sampleFiles()
  const exports = new Map<number, readonly Fields[]>()
  const done: Case[] = []
  await runSeeds(
    t,
    cases(SEED_COUNT),
    async (node, seed, fail) => {
      exports.set(seed, await node.entries())
      const other = exports.get(seed - 1) ?? (await exportOf(seed - 1))
      const samples = allSamples.filter((_, at) => at % SEED_COUNT === seed % SEED_COUNT)
      done.push(...(await Desk.use(node, desk => runCases(desk, { seed, other, samples }, fail))))
    },
    seeds,
  )
  report(t, exports.size, done)
  if (isDeep && !isTimed) checkCoverage(t, done)
})

t.test("a member's preview tells nothing of what she may not see", async t => {
  const tallies: Tally[] = []
  await runSeeds(
    t,
    cases(HIDDEN_SEED_COUNT),
    async (node, seed, fail) => {
      tallies.push(...(await Desk.use(node, desk => checkHidden(desk, seed, fail))))
    },
    seeds,
  )
  const sum = (field: keyof Tally) => tallies.reduce((all, tally) => all + tally[field], 0)
  t.comment(`${tallies.length} pairs of states, ${sum('previewCount')} pairs of previews`)
  t.ok(sum('hiddenCount') > 0, `the states differ in ${sum('hiddenCount')} hidden entries`)
  t.ok(sum('outsideCount') > 0, `${sum('outsideCount')} rows outside her grants were compared`)
})

async function exportOf(seed: number): Promise<Fields[]> {
  const node = await walkedNode(seed)
  return node.entries().finally(() => node.close())
}

function ledgerCodesOf(done: readonly Case[]): string[] {
  return [...new Set(done.flatMap(one => one.ledgerCodes))].sort()
}

function report(t: Test, stateCount: number, done: readonly Case[]): void {
  const rows = done.flatMap(one => one.rows)
  const counts = results.map(
    result => `${rows.filter(row => row.result === result).length} ${result}`,
  )
  const failedCount = done.filter(one => one.hasFailed).length
  t.comment(`${stateCount} states, ${done.length} imports, of which ${failedCount} failed`)
  t.comment(`${rows.length} rows: ${counts.join(', ')}`)
  t.comment(`refused by the ledger: ${ledgerCodesOf(done).join(', ')}`)
}

function checkCoverage(t: Test, done: readonly Case[]): void {
  const groups = new Map<string, Case[]>(
    callerKinds.map(caller => [caller, done.filter(one => one.caller === caller)]),
  )
  // The fixed imports must not hide that the drawn ones have stopped reaching something.
  const drawn = done.filter(one => one.file !== DIRECTED_FILE)
  groups.set('drawn imports', drawn)
  // Only the run of a source has the other two results, and test/import/plan/sources checks them.
  const expected = results.filter(result => result !== 'missing' && result !== 'remove')
  for (const [name, own] of groups) {
    const rows = own.flatMap(one => one.rows)
    t.same(
      expected.filter(result => !rows.some(row => row.result === result)),
      [],
      `${name}: no verdict is missing`,
    )
    t.same(
      mergeModes.filter(mode => !own.some(one => one.existing === mode)),
      [],
      `${name}: no mode is missing`,
    )
    t.not(ledgerCodesOf(own).length, 0, `${name}: some rows only the ledger refuses`)
  }
}
