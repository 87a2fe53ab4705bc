// Creates a pool's placement strategy, which chooses its next block. Three strategies are stateless and only query the
// free space.
import type { PlacementStrategy } from '../../core/entities.js'
import { BestFit } from './best-fit.js'
import type { BlockChoice, MakeBlockChoice } from './block-choice.js'
import type { FreeSpace } from './free-space.js'
import { LeastRecentlyReleased } from './least-recently-released.js'

const STATELESS: Record<StatelessStrategy, (space: FreeSpace, sizeLog2: number) => bigint | null> =
  {
    first: (space, sizeLog2) => space.firstBlock(sizeLog2),
    last: (space, sizeLog2) => space.lastBlock(sizeLog2),
    sparse: (space, sizeLog2) => space.sparseBlock(sizeLog2),
  }

type StatelessStrategy = Exclude<PlacementStrategy, 'best' | 'least_recently_released'>

/** @param ended the network's released or expired claims */
export const makeBlockChoice: MakeBlockChoice = (space, strategy, ended) => {
  if (strategy === 'best') return new BestFit(space)
  if (strategy === 'least_recently_released') return new LeastRecentlyReleased(space, ended)
  return statelessChoice(space, strategy)
}

function statelessChoice(space: FreeSpace, strategy: StatelessStrategy): BlockChoice {
  const choose = STATELESS[strategy]
  return {
    strategy,
    choose: sizeLog2 => choose(space, sizeLog2),
    // Released or expired claims are not recorded, so the undo function that `ended` returns does nothing.
    ended: () => () => {},
    remembers: () => false,
    appliedTo: other => statelessChoice(other, strategy),
    close: () => () => {},
  }
}
