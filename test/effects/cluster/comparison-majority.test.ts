// Which nodes a state comparison stops when the cluster has non-voters.
import {
  damageMark,
  divergedNodes,
  groupsOf,
} from '../../../src/effects/cluster/comparison-majority.js'
import { t } from '../../support/tap.js'

/** @param hashes those of nodes 1, 2 and so on; null for a node without an answer */
function diverged(voters: number[], hashes: (string | null)[]): number[] {
  const answers = new Map(hashes.map((hash, at) => [at + 1, hash && `tag:${hash}`]))
  return divergedNodes(groupsOf(answers), voters)
}

t.test('non-voters are judged by the voters, even if they outnumber them', async t => {
  t.same(diverged([1, 2, 3], ['a', 'a', null, 'b', 'b', 'b', 'b']), [4, 5, 6, 7])
  t.same(diverged([1, 2, 3], ['a', 'b', null, 'b', 'b', 'b']), [], 'they break no tie')
  t.same(diverged([1], ['a', 'b', 'b']), [2, 3])
})

t.test('a sole voter that knows it is damaged stops no non-voter', async t => {
  t.same(diverged([1], [`a${damageMark(1)}`, 'a', 'b']), [])
})
