// Finding the largest aligned block in an interval, checked against brute force. An address is stored as `width`
// 32-bit words.
import * as fc from 'fast-check'
import { splitWords } from '../../../../src/ledger/space/address/words.js'
import { largestBlock } from '../../../../src/ledger/space/free-space/aligned-block.js'
import { runs } from '../../../support/depth.js'
import { t } from '../../../support/tap.js'
import { slowLargestBlock } from './check-tree.js'

function largestBlockLog2(first: bigint, last: bigint, width: number): number {
  const a = new Uint32Array(4)
  const b = new Uint32Array(4)
  splitWords(first, a, 0, width)
  splitWords(last, b, 0, width)
  return largestBlock(a, b, width)
}

t.test('the largest aligned block of every interval within 64 addresses is found', async t => {
  for (let first = 0n; first < 64n; first++) {
    for (let last = first; last < 64n; last++) {
      const expected = slowLargestBlock(first, last)
      if (largestBlockLog2(first, last, 1) !== expected) t.fail(`${first}..${last}`)
      // Shifted left, the same intervals cross or fill 32-bit word boundaries.
      for (const shift of [30, 32, 80]) {
        const low = first << BigInt(shift)
        const high = (last << BigInt(shift)) | ((1n << BigInt(shift)) - 1n)
        if (largestBlockLog2(low, high, 4) !== expected + shift) t.fail(`${low}..${high}`)
      }
    }
  }
  t.equal(largestBlockLog2(0n, 0n, 1), 0)
})

t.test('the whole address space is one block', async t => {
  for (const width of [1, 2, 3, 4]) {
    t.equal(largestBlockLog2(0n, 2n ** BigInt(32 * width) - 1n, width), 32 * width)
    t.equal(largestBlockLog2(1n, 2n ** BigInt(32 * width) - 1n, width), 32 * width - 1)
    t.equal(largestBlockLog2(0n, 2n ** BigInt(32 * width) - 2n, width), 32 * width - 1)
  }
})

t.test('the result for any interval matches brute force', async t => {
  // Values with few bits set or few cleared, which exercise carries and all-zero or all-one words.
  const edgeValues = fc
    .tuple(fc.array(fc.nat(127), { maxLength: 3 }), fc.boolean(), fc.nat(2))
    .map(([bits, invert, add]) => {
      const value = bits.reduce((sum, bit) => sum | (1n << BigInt(bit)), 0n)
      return BigInt.asUintN(128, (invert ? ~value : value) + BigInt(add))
    })
  const ends = fc.oneof(edgeValues, fc.bigInt({ min: 0n, max: 2n ** 128n - 1n }))
  await t.resolves(
    fc.assert(
      fc.property(ends, ends, (a, b) => {
        const [first, last] = a < b ? [a, b] : [b, a]
        return largestBlockLog2(first, last, 4) === slowLargestBlock(first, last)
      }),
      runs(5000),
    ),
  )
})
