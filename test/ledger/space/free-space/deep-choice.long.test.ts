// Placement strategies with thousands of free intervals, so that their index trees have several levels. Checked against
// a plain array with one element per address.

import type { PlacementStrategy } from '../../../../src/ledger/core/entities.js'
import type { EndedClaim } from '../../../../src/ledger/space/free-space/block-choice.js'
import { FreeSpace } from '../../../../src/ledger/space/free-space/free-space.js'
import { makeBlockChoice } from '../../../../src/ledger/space/free-space/make-block-choice.js'
import { isDeep } from '../../../support/depth.js'
import { t } from '../../../support/tap.js'
import { seededRandom } from './seeded-random.js'

const SIZE = 2 ** 13
const STEPS = 10_000
const CHECK_EVERY = 500
const BASES = { IPv4: 0x0a000000n, IPv6: (0x20010db8n << 96n) + 2n ** 64n - BigInt(SIZE / 2) }

/** For each address, the revision of its last release: 0 if never released, null while it is taken. */
type ReleaseRevisions = (number | null)[]

/** Start of the free aligned block with the lowest cost (the lowest address on a tie); null if none is free. */
function cheapest(
  releases: ReleaseRevisions,
  size: number,
  cost: (start: number) => number,
): number | null {
  let best: number | null = null
  let least = Number.POSITIVE_INFINITY
  for (let start = 0; start < releases.length; start += size) {
    if (!isFree(releases, start, size)) continue
    const blockCost = cost(start)
    if (blockCost < least) [best, least] = [start, blockCost]
  }
  return best
}

function isFree(releases: ReleaseRevisions, start: number, size: number): boolean {
  for (let at = start; at < start + size; at++) if (releases[at] === null) return false
  return start + size <= releases.length
}

const costs = {
  /** Best fit: the size of the largest free aligned block that contains this one. */
  best: (releases: ReleaseRevisions, size: number) => (start: number) => {
    let around = size
    while (isFree(releases, start - (start % (around * 2)), around * 2)) around *= 2
    return around
  },
  least_recently_released: (releases: ReleaseRevisions, size: number) => (start: number) =>
    Math.max(...(releases.slice(start, start + size) as number[])),
} satisfies Partial<Record<PlacementStrategy, unknown>>

for (const [family, base] of Object.entries(BASES)) {
  for (const strategy of ['best', 'least_recently_released'] as const) {
    // CI has each strategy and each family once.
    if (!isDeep && (family === 'IPv4') !== (strategy === 'best')) continue
    t.test(`${strategy}, ${family}: choices match the array over thousands of steps`, async t => {
      const range = { first: base, last: base + BigInt(SIZE) - 1n }
      const space = new FreeSpace(range)
      const choice = makeBlockChoice(space, strategy, [])
      const releases: ReleaseRevisions = Array.from({ length: SIZE }, () => 0)
      // Like `releases`, but not cleared when an address is taken. An address that is freed without a call to `ended`,
      // as in an undo, gets this revision back.
      const lastReleases: number[] = Array.from({ length: SIZE }, () => 0)
      const live: { start: number; size: number }[] = []
      const ended: EndedClaim[] = []
      const random = seededRandom(17)
      const rangeOf = (start: number, size: number) => {
        const first = base + BigInt(start)
        return { first, last: first + BigInt(size) - 1n }
      }
      const take = (size: number) => {
        const first = choice.choose(Math.log2(size))
        if (first === null) return
        const start = Number(first - base)
        const { last } = rangeOf(start, size)
        space.take(first, last)
        releases.fill(null, start, start + size)
        live.push({ start, size })
      }
      const free = (revision: number) => {
        const [claim] = live.splice(random(live.length), 1)
        if (claim === undefined) return
        const { start, size } = claim
        const place = rangeOf(start, size)
        if (random(8) > 0) {
          ended.push({ id: revision, revision, ...place })
          choice.ended({ id: revision, revision, ...place })
          lastReleases.fill(revision, start, start + size)
        }
        space.release(place.first, place.last)
        for (let at = start; at < start + size; at++) releases[at] = lastReleases[at] as number
      }
      for (let step = 1; step <= STEPS; step++) {
        // Mostly allocate in the first half, mostly release in the second, which fragments the space.
        if (random(100) < (step < STEPS / 2 ? 75 : 35)) take(2 ** random(3))
        else free(step)
        if (step % CHECK_EVERY > 0) continue
        const rebuilt = makeBlockChoice(
          FreeSpace.fromTaken(range, takenIn(releases, base)),
          strategy,
          ended,
        )
        for (let sizeLog2 = 0; sizeLog2 < 8; sizeLog2++) {
          const size = 2 ** sizeLog2
          const wanted = cheapest(releases, size, costs[strategy](releases, size))
          const address = wanted === null ? null : base + BigInt(wanted)
          const found = [choice.choose(sizeLog2), rebuilt.choose(sizeLog2)]
          if (found.some(start => start !== address)) {
            t.fail(
              `step ${step}, 2^${sizeLog2}: ${found.join(' and after a rebuild ')}, not ${address}`,
            )
          }
        }
      }
      t.ok(space.intervalCount > 300, `${space.intervalCount} free intervals at the end`)
    })
  }
}

function* takenIn(releases: ReleaseRevisions, base: bigint) {
  for (const [at, revision] of releases.entries()) {
    const address = base + BigInt(at)
    if (revision === null) yield { first: address, last: address }
  }
}
