// Tests when the search index waits for a burst of writes to end.

import type { Reply } from '../../../src/store/search-index/messages.js'
import { StateSearchIndex } from '../../../src/store/search-index/state-search-index.js'
import { SimClock } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'
import { silentLog } from '../support.js'

type Second = readonly [entries: number, changes: number]

/** @returns the seconds, counted from 1, at whose end an index that was current is updated */
async function updatesDuring(historyCount: number, seconds: readonly Second[]): Promise<number[]> {
  const clock = new SimClock()
  const progress = { appliedIndex: historyCount, changeCount: historyCount }
  const updates: number[] = []
  let second = 0
  const call = async () => {
    updates.push(second)
    return { answer: null, hasOccupants: true, isCurrent: true, isTidy: true, percent: 99 } as Reply
  }
  const searchIndex = new StateSearchIndex({
    port: { call, close: async () => {} },
    whileReading: work => work(),
    progress: () => ({ ...progress }),
    clock: clock.node(),
    log: silentLog,
  })
  searchIndex.startIndexing()
  await clock.run(1500)
  for (const [entries, changes] of seconds) {
    second++
    progress.appliedIndex += entries
    progress.changeCount += changes
    await clock.run(1000)
  }
  await searchIndex.close(new Error('over'))
  return updates.slice(1)
}

const times = (count: number, second: Second): Second[] => Array(count).fill(second)
const cases: readonly [string, number, Second[], number[]][] = [
  ['few writes are followed', 1e6, times(3, [499, 499]), [1, 2, 3]],
  ['a burst is followed when it ends', 1e6, [...times(3, [5000, 5000]), [0, 0], [0, 0]], [4]],
  ['an endless burst is followed in steps', 1e6, times(7, [20_000, 20_000]), [3, 6]],
  ['entries of many changes count as many', 1e6, times(4, [500, 30_000]), [2, 4]],
  ['a short history is followed sooner', 3000, times(4, [1000, 0]), [2, 4]],
  ['pruning ends the pause', 1e6, [...times(1, [1000, 1000]), [1000, -5000]], [2]],
]

for (const [name, historyCount, seconds, expected] of cases)
  t.test(name, async t => t.strictSame(await updatesDuring(historyCount, seconds), expected))
