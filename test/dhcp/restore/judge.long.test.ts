// Runs the judge of restores. RESTORE_SECONDS=300 goes on with further seeds for that long.

import { isDeep } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import { type Counts, judgeRestore } from './judge.js'

/** Three seeds give each layout of the site once. */
const SEEDS = isDeep ? 80 : 3

t.test('a restore harms no device that answers', { timeout: 0 }, async t => {
  const endMs = performance.now() + 1000 * Number(process.env.RESTORE_SECONDS ?? 0)
  const counts: Counts = {}
  let seed = 0
  while (seed < SEEDS || performance.now() < endMs) await judgeRestore(++seed, counts)
  t.ok(counts["a renewal of another's lease"], `${seed} seeds: ${JSON.stringify(counts)}`)
  for (const event of isDeep
    ? [
        'scan',
        'undo',
        'import',
        'range',
        'a network boot',
        'a shared MAC',
        'a laptop kept its address',
      ]
    : [])
    t.ok(counts[event], event)
})
