// Property test: `TopK` keeps the same items as sorting everything and taking the first k.
import * as fc from 'fast-check'
import { TopK } from '../../src/http/lists/top-k.js'
import { runs } from '../support/depth.js'
import { t } from '../support/tap.js'

const items = fc.uniqueArray(fc.record({ id: fc.nat({ max: 200 }), timeMs: fc.nat({ max: 5 }) }), {
  selector: ({ id }) => id,
  maxLength: 60,
})

type Dated = { readonly id: number; readonly timeMs: number }
const newestFirst = (one: Dated, other: Dated) => other.timeMs - one.timeMs || other.id - one.id

t.test('a page of the top k equals the same page of the sorted list', async t => {
  await fc.assert(
    fc.property(items, fc.nat({ max: 70 }), fc.integer({ min: 1, max: 20 }), (all, skip, limit) => {
      const best = new TopK(skip + limit, newestFirst)
      for (const item of all) best.add(item)
      const sorted = [...all].sort(newestFirst)
      t.strictSame([...best.kept].sort(newestFirst), sorted.slice(0, skip + limit))
      t.strictSame(best.take(skip), sorted.slice(skip, skip + limit))
      return best.count === all.length
    }),
    runs(),
  )
})
