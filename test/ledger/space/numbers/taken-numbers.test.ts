// TakenNumbers, which counts the taken numbers in any range by keeping totals for groups of consecutive numbers.
import * as fc from 'fast-check'
import { TakenNumbers } from '../../../../src/ledger/space/numbers/taken-numbers.js'
import { runs } from '../../../support/depth.js'
import { t } from '../../../support/tap.js'

const LAST = 4_294_967_295
/** Numbers near the boundaries of groups of each size, so that ranges start and end on both sides of them. */
const numbers = fc
  .tuple(
    fc.constantFrom(0, 16, 256, 4096, 2 ** 16, 2 ** 28, 2 ** 32),
    fc.integer({ min: -20, max: 20 }),
  )
  .map(([base, offset]) => Math.min(Math.max(base + offset, 0), LAST))

t.test('the count for any range matches brute force', async t => {
  await fc.assert(
    fc.property(
      fc.array(numbers, { maxLength: 60 }),
      fc.array(numbers, { minLength: 2 }),
      (toggled, ends) => {
        const taken = new TakenNumbers()
        const expected = new Set<number>()
        for (const number of toggled) {
          if (expected.delete(number)) taken.delete(number)
          else {
            expected.add(number)
            taken.add(number, number % 7)
          }
        }
        for (const [at, end] of ends.slice(1).entries()) {
          const [first, last] = [ends[at] as number, end].sort((a, b) => a - b) as [number, number]
          const inside = [...expected].filter(number => first <= number && number <= last).length
          if (taken.between(first, last) !== inside) throw new Error(`${first}..${last}: ${inside}`)
        }
        if (taken.between(0, LAST) !== expected.size || taken.size !== expected.size) {
          throw new Error('the total count is wrong')
        }
      },
    ),
    runs(400),
  )
  const taken = new TakenNumbers()
  // The holder is the id of the pool that handed out the number.
  taken.add(LAST, 3)
  t.equal(taken.holder(LAST), 3)
  t.equal(taken.holder(0), null)
  taken.delete(LAST)
  t.equal(taken.holder(LAST), null)
})
