// While the search index is being built, a query waits until its caller aborts.

import { SearchIndexBusyError } from '../../../src/store/index.js'
import type { Reply, SearchIndexRequest } from '../../../src/store/search-index/messages.js'
import { StateSearchIndex } from '../../../src/store/search-index/state-search-index.js'
import { SimClock } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'

const answer = { rows: [], total: 7, isMinimum: false }
const noop = () => undefined

/** A search index with a fake worker, whose index is incomplete until the test calls `finishIndex`. */
function searchIndexBeingBuilt() {
  const clock = new SimClock()
  const nodeClock = clock.node()
  let isBuilt = false
  let hasOccupants = false
  const port = {
    call: async ({ question, isSearchWaiting }: SearchIndexRequest) => {
      // Each batch of indexing takes 40 ms.
      if (!isBuilt) await new Promise<void>(resolve => nodeClock.after(40, resolve))
      const found = question !== null && (isSearchWaiting ? hasOccupants : isBuilt) ? answer : null
      // `isCurrent`: the index has caught up. `isTidy`: it has no cleanup left to do.
      return {
        answer: found,
        hasOccupants,
        isCurrent: isBuilt,
        isTidy: isBuilt,
        percent: 30,
      } as unknown as Reply
    },
    close: async () => undefined,
  }
  const searchIndex = new StateSearchIndex({
    port,
    whileReading: work => work(),
    progress: () => ({ appliedIndex: 1, changeCount: 0 }),
    clock: nodeClock,
    log: { debug: noop, info: noop, warn: noop, error: noop },
  })
  const finishOccupants = () => {
    hasOccupants = true
  }
  const finishIndex = () => {
    finishOccupants()
    isBuilt = true
  }
  return { clock, searchIndex, finishOccupants, finishIndex }
}

const query = { networkId: null, fromDay: 0, toDay: 1 }

t.test('a query waits for the index as long as its caller does', async t => {
  const { clock, searchIndex, finishIndex } = searchIndexBeingBuilt()
  const pending = searchIndex.days(query, new AbortController().signal)
  let isAnswered = false
  pending.then(() => {
    isAnswered = true
  })
  await clock.run(60_000)
  t.notOk(isAnswered)
  finishIndex()
  await clock.run(1_000)
  t.strictSame(await pending, answer)
  await searchIndex.close(new Error('over'))
})

t.test('a search goes on as soon as the occupants are indexed, while history waits', async t => {
  const { clock, searchIndex, finishOccupants, finishIndex } = searchIndexBeingBuilt()
  const { signal } = new AbortController()
  const answered: string[] = []
  const history = searchIndex.days(query, signal).then(() => answered.push('history'))
  const words = { networkId: null, text: 'web', limit: 1 }
  const search = searchIndex.searchOtherVrfs(words, signal).then(() => answered.push('search'))
  await clock.run(1_000)
  t.strictSame(answered, [])
  finishOccupants()
  await clock.run(1_000)
  await search
  t.strictSame(answered, ['search'])
  finishIndex()
  await clock.run(1_000)
  await history
  t.strictSame(answered, ['search', 'history'])
  await searchIndex.close(new Error('over'))
})

t.test('a caller that aborts gets the indexing progress', async t => {
  const { clock, searchIndex } = searchIndexBeingBuilt()
  const caller = new AbortController()
  const pending = searchIndex.days(query, caller.signal)
  pending.catch(() => undefined)
  await clock.run(1_000)
  caller.abort(new Error('the time is over'))
  const error = await pending.catch(reason => reason)
  t.type(error, SearchIndexBusyError)
  t.match(error.message, '30 %')
  const closing = searchIndex.close(new Error('over'))
  await clock.run(1_000)
  await closing
})
