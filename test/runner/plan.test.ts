// The choice of test files, their shards and their rounds.
import { t } from '../support/tap.js'
import type { Durations } from './durations.js'
import { type Choice, chooseFiles, planRounds, shardOf, type TestFile } from './plan.js'
import { nameOf } from './tiers.js'

const files: readonly TestFile[] = Object.entries({
  'ledger/a': '',
  'ledger/b': "import { runs } from '../support/depth.js'",
  'raft/c.long': '',
  'system/d.long': '// Runs alone: it floods a cluster.',
  'system/e.release': '',
}).map(([name, source]) => ({ path: `dist/test/${name}.test.js`, source }))

const durations: Durations = {
  'ledger/a': [0.1, 0.1],
  'ledger/b': [1, 2],
  'system/d.long': [20, 20],
  'system/e.release': [24, 300],
}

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
  const sharded = ['1/3', '2/3', '3/3'].flatMap(shard => shardOf(files, shard, durations) ?? [])
  t.same(sharded.map(({ path }) => nameOf(path)).sort(), chosen({}))
  for (const shard of ['0/3', '4/3', '3', 'a/b'])
    t.equal(shardOf(files, shard, durations), null, shard)
})

t.test('the shards have about the same CPU time', async t => {
  const names = (shard: string) => shardOf(files, shard, durations)?.map(({ path }) => nameOf(path))
  t.same(names('1/2'), ['system/e.release', 'ledger/b', 'ledger/a'])
  t.same(names('2/2'), ['system/d.long', 'raft/c.long'])
})

t.test(
  'the longest files start first, and the first line of a file can make it run alone',
  async t => {
    t.same(
      planRounds(files, 2, durations).map(round => [round.workerCount, ...round.files.map(nameOf)]),
      [
        [1, 'system/d.long'],
        [3, 'system/e.release', 'raft/c.long', 'ledger/b', 'ledger/a'],
      ],
    )
  },
)
