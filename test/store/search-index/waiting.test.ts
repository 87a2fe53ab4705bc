// While the finder (the search index) is being built, a query waits until its caller aborts.

import { FinderBusyError } from '../../../src/store/index.js'
import type { FinderRequest, Reply } from '../../../src/store/search-index/messages.js'
import { StateFinder } from '../../../src/store/search-index/state-finder.js'
import { SimClock } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'

const answer = { rows: [], total: 7, isMinimum: false }
const noop = () => undefined

/** A finder with a fake worker, whose index is incomplete until the test calls `finishIndex`. */
function finderBeingBuilt() {
  const clock = new SimClock()
  const nodeClock = clock.node()
  let isBuilt = false
  let hasOccupants = false
  const port = {
    call: async ({ question, isSearchWaiting }: FinderRequest) => {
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
  const finder = new StateFinder({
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
  return { clock, finder, finishOccupants, finishIndex }
}

const query = { networkId: null, fromDay: 0, toDay: 1 }

t.test('a query waits for the index as long as its caller does', async t => {
  const { clock, finder, finishIndex } = finderBeingBuilt()
  const pending = finder.days(query, new AbortController().signal)
  let isAnswered = false
  pending.then(() => {
    isAnswered = true
  })
  await clock.run(60_000)
  t.notOk(isAnswered)
  finishIndex()
  await clock.run(1_000)
  t.strictSame(await pending, answer)
  await finder.close(new Error('over'))
})

t.test('a search goes on as soon as the occupants are indexed, while history waits', async t => {
  const { clock, finder, finishOccupants, finishIndex } = finderBeingBuilt()
  const { signal } = new AbortController()
  const answered: string[] = []
  const history = finder.days(query, signal).then(() => answered.push('history'))
  const words = { networkId: null, text: 'web', limit: 1 }
  const search = finder.searchOtherVrfs(words, signal).then(() => answered.push('search'))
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
  await finder.close(new Error('over'))
})

t.test('a caller that aborts gets the indexing progress', async t => {
  const { clock, finder } = finderBeingBuilt()
  const caller = new AbortController()
  const pending = finder.days(query, caller.signal)
  pending.catch(() => undefined)
  await clock.run(1_000)
  caller.abort(new Error('the time is over'))
  const error = await pending.catch(reason => reason)
  t.type(error, FinderBusyError)
  t.match(error.message, '30 %')
  const closing = finder.close(new Error('over'))
  await clock.run(1_000)
  await closing
})
