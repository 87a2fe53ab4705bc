// The choice of test files, their shards and their rounds.
import { t } from '../support/tap.js'
import { type Choice, chooseFiles, planRounds, shardOf, type TestFile } from './plan.js'
import { nameOf } from './tiers.js'

const files: readonly TestFile[] = Object.entries({
  'ledger/a': '',
  'ledger/b': "import { runs } from '../support/depth.js'",
  'raft/c.long': '',
  'system/d.long': '// Runs alone: it floods a cluster.',
  'system/e.release': '// Starts first: it takes minutes.',
}).map(([name, source]) => ({ path: `dist/test/${name}.test.js`, source }))

const chosen = (choice: Choice): string[] =>
  chooseFiles(files, choice).map(({ path }) => nameOf(path))

t.test('files are chosen by tier, group and path', async t => {
  t.same(chosen({ only: ['quick'] }), ['ledger/a', 'ledger/b'])
  t.same(chosen({ only: ['long'] }), ['raft/c.long', 'system/d.long'])
  t.same(chosen({ only: ['release'] }), ['ledger/b', 'system/e.release'], 'with full depth')
  t.same(chosen({ only: ['integration'] }), ['raft/c.long'])
  t.same(chosen({ paths: ['system'] }), ['system/d.long', 'system/e.release'])
  t.same(chosen({ paths: ['test/raft/c.long.test.ts'] }), ['raft/c.long'])
  t.same(chosen({ only: ['quick'], except: ['ledger/a'] }), ['ledger/b'])
})

t.test('each file is in exactly one shard', async t => {
  const sharded = ['1/3', '2/3', '3/3'].flatMap(shard => shardOf(files, shard) ?? [])
  t.same(sharded.map(({ path }) => nameOf(path)).sort(), chosen({}))
  for (const shard of ['0/3', '4/3', '3', 'a/b']) t.equal(shardOf(files, shard), null, shard)
})

t.test('the first line of a file can make it run alone or start first', async t => {
  t.same(
    planRounds(files, 2).map(round => [round.workerCount, ...round.files.map(nameOf)]),
    [
      [1, 'system/d.long'],
      [3, 'system/e.release', 'raft/c.long', 'ledger/a', 'ledger/b'],
    ],
  )
})
