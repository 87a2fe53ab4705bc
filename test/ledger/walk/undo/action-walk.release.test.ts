// UNDO_SEED is the first seed. With UNDO_SECONDS, the run lasts that long.
import { runSeeds } from '../../../export/properties/run.js'
import { t } from '../../../support/tap.js'
import { type ActionKind, undoableKinds, walkActions } from './action-walk.js'

const SEEDS = 16

// The limit is for a busy machine.
t.setTimeout(1_200_000)

t.test('undoing the newest action restores the earlier export, or changes nothing', async t => {
  const undone = new Set<ActionKind>()
  await runSeeds(t, SEEDS, (node, seed, fail) => walkActions(node, seed, fail, undone), {
    prefix: 'UNDO',
  })
  t.same(
    undoableKinds.filter(kind => !undone.has(kind)),
    [],
    'each kind of action was undone at least once',
  )
})
