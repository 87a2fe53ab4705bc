// Placement strategies (which free block a pool hands out next), checked against a brute-force model.
import * as fc from 'fast-check'
import type { PlacementStrategy } from '../../../../src/ledger/core/entities.js'
import type {
  BlockChoice,
  EndedClaim,
} from '../../../../src/ledger/space/free-space/block-choice.js'
import { CommonFreeChoice } from '../../../../src/ledger/space/free-space/common-free-choice.js'
import { FreeSpace } from '../../../../src/ledger/space/free-space/free-space.js'
import { makeBlockChoice } from '../../../../src/ledger/space/free-space/make-block-choice.js'
import { runs } from '../../../support/depth.js'
import { t } from '../../../support/tap.js'
import { bruteForcePlacement } from './choice-model.js'
import { FreeSpaceModel, type Range } from './model.js'

const STRATEGIES: PlacementStrategy[] = [
  'first',
  'last',
  'sparse',
  'best',
  'least_recently_released',
]

/** Aligned and unaligned ranges, with keys of one to four 32-bit words, at both ends of the address space. */
const ranges: Range[] = [
  { first: 0n, last: 0n },
  { first: 0n, last: 63n },
  { first: 5n, last: 6n },
  { first: 0xc0000200n, last: 0xc000023fn },
  { first: 0xc0000203n, last: 0xc000023en },
  { first: 2n ** 32n - 64n, last: 2n ** 32n - 1n },
  { first: 2n ** 32n - 20n, last: 2n ** 32n + 30n },
  { first: 2n ** 64n - 40n, last: 2n ** 64n + 23n },
  { first: (0x20010db8n << 96n) + 2n ** 64n - 30n, last: (0x20010db8n << 96n) + 2n ** 64n + 33n },
  { first: 2n ** 127n - 7n, last: 2n ** 127n + 40n },
  { first: 2n ** 128n - 64n, last: 2n ** 128n - 1n },
]

const EXPONENTS = [0, 1, 2, 3, 4, 5, 6, 7]

/**
 * `choose` takes the block that the strategy picks. `toggle` takes a free range or frees a taken one. `end` does the
 * same, but also reports a freed range to the strategy as an ended claim. `end free` only reports one, and changes no
 * addresses. `at` is the range's offset in the pool.
 */
type Step = {
  kind: 'choose' | 'toggle' | 'end' | 'undo' | 'end free'
  at: number
  size: number
  sizeLog2: number
}

const steps: fc.Arbitrary<Step[]> = fc.array(
  fc.record({
    kind: fc.constantFrom<Step['kind'][]>(
      'choose',
      'choose',
      'toggle',
      'end',
      'end',
      'end',
      'undo',
      'end free',
    ),
    at: fc.nat(63),
    size: fc.oneof(fc.constant(1), fc.integer({ min: 1, max: 30 })),
    sizeLog2: fc.oneof(fc.nat(2), fc.nat(6)),
  }),
  { maxLength: 60 },
)

/** Applies every step to both the real free space and the model. */
class Pool {
  readonly space: FreeSpace
  readonly model: FreeSpaceModel
  readonly choice: BlockChoice
  ended: readonly EndedClaim[] = []
  /** Counts releases. Four share each revision, so that their order within a revision is tested too. */
  #releases = 0
  readonly #undo: (() => void)[] = []

  constructor(
    readonly range: Range,
    readonly strategy: PlacementStrategy,
  ) {
    this.space = new FreeSpace(range)
    this.model = new FreeSpaceModel(range)
    this.choice = makeBlockChoice(this.space, strategy, [])
  }

  run(step: Step): void {
    if (step.kind === 'undo') this.#undo.pop()?.()
    else if (step.kind === 'choose') this.#takeChosenBlock(step.sizeLog2)
    else this.#changeRange(step)
  }

  /** Describes the first choice, incremental or rebuilt from scratch, that differs from the model's; null if none. */
  difference(): string | null {
    const rebuiltSpace = FreeSpace.fromTaken(this.range, this.#taken())
    const sorted = [...this.ended].sort((a, b) => a.revision - b.revision || a.id - b.id)
    const rebuilt = makeBlockChoice(rebuiltSpace, this.strategy, sorted)
    for (const sizeLog2 of EXPONENTS) {
      const wanted = bruteForcePlacement(this.strategy, this.model, this.ended, sizeLog2)
      const incremental = this.choice.choose(sizeLog2)
      const built = rebuilt.choose(sizeLog2)
      if (incremental !== wanted) return `2^${sizeLog2}: ${incremental}, not ${wanted}`
      if (built !== wanted) return `2^${sizeLog2}, built anew: ${built}, not ${wanted}`
    }
    return null
  }

  #takeChosenBlock(sizeLog2: number): void {
    const first = this.choice.choose(sizeLog2)
    if (first !== null) this.#setFree({ first, last: first + (1n << BigInt(sizeLog2)) - 1n }, false)
  }

  #changeRange({ kind, at, size }: Step): void {
    const first = this.range.first + (BigInt(at) % (this.range.last - this.range.first + 1n))
    const last = first + BigInt(size) - 1n
    if (last > this.range.last) return
    const place = { first, last }
    if (kind === 'end free') this.#reportEnded(place)
    else if (this.model.isTaken(first, last)) {
      if (kind === 'end') this.#reportEnded(place)
      this.#setFree(place, true)
    } else if (this.model.isFree(first, last)) this.#setFree(place, false)
  }

  #setFree({ first, last }: Range, free: boolean): void {
    const change = (isFree: boolean) => {
      if (isFree) this.space.release(first, last)
      else this.space.take(first, last)
      this.model.set(first, last, isFree)
    }
    change(free)
    this.#undo.push(() => change(!free))
  }

  #reportEnded({ first, last }: Range): void {
    this.#releases++
    // Ids descend within a revision, because one log entry may release allocations in any order.
    const revision = Math.ceil(this.#releases / 4)
    const claim = { id: 1000 - this.#releases, revision, first, last }
    const before = this.ended
    const undo = this.choice.ended(claim)
    this.ended = [...before, claim]
    this.#undo.push(() => {
      undo()
      this.ended = before
    })
  }

  #taken(): Range[] {
    const taken: Range[] = []
    for (let at = this.range.first; at <= this.range.last; at++) {
      if (this.model.isTaken(at, at)) taken.push({ first: at, last: at })
    }
    return taken
  }
}

for (const strategy of STRATEGIES) {
  t.test(`${strategy}: matches the model, whether updated incrementally or rebuilt`, async t => {
    for (const range of ranges) {
      await t.resolves(
        fc.assert(
          fc.property(steps, all => {
            const pool = new Pool(range, strategy)
            for (const step of all) {
              pool.run(step)
              const difference = pool.difference()
              if (difference !== null) throw new Error(difference)
            }
          }),
          runs(50),
        ),
        `${range.first}..${range.last}`,
      )
    }
  })
}

t.test('the choice among the addresses that are free in two spaces matches the model', async t => {
  for (const strategy of STRATEGIES) {
    const check = fc.property(fc.constantFrom(...ranges), steps, (range, all) => {
      const pool = new Pool(range, strategy)
      const other = new FreeSpace(range)
      const common = new CommonFreeChoice()
      for (const step of all) {
        pool.run(step)
        const toggled =
          range.first + (BigInt(step.at + step.size) % (range.last - range.first + 1n))
        if (other.isFree(toggled, toggled)) other.take(toggled, toggled)
        else other.release(toggled, toggled)
        const model = new FreeSpaceModel(range)
        for (let at = range.first; at <= range.last; at++)
          if (pool.model.isTaken(at, at) || other.isTaken(at, at)) model.set(at, at, false)
        for (const sizeLog2 of [0, 2]) {
          const wanted = bruteForcePlacement(strategy, model, pool.ended, sizeLog2)
          const chosen = common.without(pool, other).choice?.choose(sizeLog2)
          if (chosen !== wanted) throw new Error(`${chosen}, not ${wanted}`)
        }
      }
    })
    await t.resolves(fc.assert(check, runs(30)), strategy)
  }
})

const IPV6: Range = { first: 0x20010db8n << 96n, last: (0x20010db9n << 96n) - 1n }

t.test('sparse places each block at the start of the largest free block', async t => {
  const space = new FreeSpace(IPV6)
  const choice = makeBlockChoice(space, 'sparse', [])
  const starts = Array.from({ length: 6 }, () => {
    const first = choice.choose(80) ?? 0n
    space.take(first, first + 2n ** 80n - 1n)
    return (first - IPV6.first) >> 92n
  })
  t.same(starts, [0n, 8n, 4n, 12n, 2n, 6n], 'sixteenths of the space')
  t.equal(choice.choose(96), null)
  t.equal(choice.choose(97), null)
})

t.test('all of IPv6 is one block, and strategies are exact at both ends', async t => {
  for (const strategy of STRATEGIES) {
    const space = new FreeSpace({ first: 0n, last: 2n ** 128n - 1n })
    const choice = makeBlockChoice(space, strategy, [])
    t.equal(choice.choose(128), 0n, strategy)
    t.equal(choice.choose(0), strategy === 'last' ? 2n ** 128n - 1n : 0n, strategy)
    const claim = { id: 1, revision: 2, first: 0n, last: 2n ** 128n - 1n }
    space.take(claim.first, claim.last)
    for (const sizeLog2 of [0, 64, 128]) t.equal(choice.choose(sizeLog2), null, strategy)
    choice.ended(claim)
    space.release(claim.first, claim.last)
    t.equal(choice.choose(128), 0n, strategy)
  }
})

t.test('least_recently_released picks the block that has been free the longest', async t => {
  const range: Range = { first: 0n, last: 15n }
  const space = new FreeSpace(range)
  const choice = makeBlockChoice(space, 'least_recently_released', [])
  const release = (first: bigint, revision: number) => {
    choice.ended({ id: revision, revision, first, last: first + 3n })
    space.release(first, first + 3n)
  }
  space.take(0n, 15n)
  for (const [i, first] of [8n, 0n, 12n, 4n].entries()) release(first, i + 1)
  t.equal(choice.choose(2), 8n)
  t.equal(choice.choose(3), 8n, '8 and 12 were released before 4 was')
  space.take(8n, 11n)
  t.equal(choice.choose(2), 0n)
  t.equal(choice.choose(3), 0n)
  release(8n, 5)
  t.equal(choice.choose(3), 0n, '8 is now more recently released than 4')
})

t.test(
  'only one strategy at a time can observe a FreeSpace; closing it allows another',
  async t => {
    for (const strategy of ['best', 'least_recently_released'] as const) {
      const space = new FreeSpace({ first: 0n, last: 15n })
      const choice = makeBlockChoice(space, strategy, [])
      t.throws(() => makeBlockChoice(space, 'best', []), /one observer at a time/)
      t.throws(() => space.clear(), /not cleared/)
      t.throws(() => choice.choose(-1), /at least one address/)
      choice.close()
      const next = makeBlockChoice(space, strategy, [])
      space.take(0n, 7n)
      t.equal(next.choose(3), 8n)
    }
  },
)
