// node --import tsx test/ledger/walk/undo/walk-with-bug.ts NAME
// Runs the episodes about undo with a planted bug, until something fails.
// The bug must be planted before the ledger is loaded.
import { plantMutation } from '../../../sim/mutations/install-mutation.js'
import { plantedBugs } from './planted-bugs.js'

/** Sixty of these seeds are about undo. */
const SEEDS_MAX = 420

const bug = plantedBugs.find(({ name }) => name === process.argv[2])
if (bug === undefined) throw new Error(`There is no planted bug ${process.argv[2]}.`)
plantMutation(bug)
const { COMMAND_VERSION } = await import('../../../../src/ledger/index.js')
const { isUndoSeed, walk } = await import('../walk.js')
for (let seed = bug.foundAt; seed < bug.foundAt + SEEDS_MAX; seed++) {
  if (!isUndoSeed(seed)) continue
  const { failures } = await walk({
    seed,
    version: COMMAND_VERSION,
    isOver: ({ episodes }) => episodes > 0,
    keepsGoing: false,
    print: line => console.log(line),
  })
  if (failures.length > 0) break
}
