// First-fit placement of blocks in a large, fragmented pool, checked against a slow model.
// world.poolFigures() returns 'total allocated available'.

import { formatCidr, parseAddress } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { block, pool, release, releaseBlock, World } from '../../world.js'

/** Brute-force first fit over 2^16 addresses. */
class SlowPool {
  private readonly taken = new Uint8Array(2 ** 16)

  place(size: number): number | null {
    for (let start = 0; start < this.taken.length; start += size) {
      let end = start
      while (end < start + size && this.taken[end] === 0) end += 1
      if (end < start + size) continue
      this.taken.fill(1, start, end)
      return start
    }
    return null
  }

  release(start: number, size: number): void {
    this.taken.fill(0, start, start + size)
  }
}

const BASE = 0x0a000000n
const cidr = (start: number, prefixLength: number) =>
  formatCidr({ family: 4, first: BASE + BigInt(start), prefixLength })

t.test('a /16 fragmented by released /30s places /29s as the slow model does', async t => {
  const world = new World()
  const slow = new SlowPool()
  world.pool(pool('a', '10.0.0.0/16'))
  const misplaced: string[] = []
  const fill = (prefixLength: number): string[] => {
    const size = 2 ** (32 - prefixLength)
    const placed: string[] = []
    for (let start = slow.place(size); start !== null; start = slow.place(size)) {
      const found = world.block(block('a', prefixLength))
      if (found !== cidr(start, prefixLength)) misplaced.push(`${found} at ${start}`)
      placed.push(found)
    }
    t.equal(world.refusal(block('a', prefixLength)).code, 'pool-exhausted')
    return placed
  }
  /** Releases the /30 at this index. Most go by id, because a release by CIDR is slow on in-memory rows. */
  const free = (at: number) => {
    const text = slash30Blocks[at] ?? ''
    world.result(at % 500 < 4 ? releaseBlock('a', text) : release(at + 1))
    slow.release(Number(parseAddress(text.slice(0, -3))?.value) - Number(BASE), 4)
  }

  const slash30Blocks = fill(30)
  t.equal(slash30Blocks.length, 16_384)
  for (let at = 1; at < slash30Blocks.length; at += 2) free(at)
  t.equal(world.poolFigures('a'), '65536 32768 32768')
  t.strictSame(fill(29), [], 'no two free /30s are adjacent')
  for (let at = 2; at < slash30Blocks.length; at += 4) free(at)
  t.equal(fill(29).length, 4096)
  t.equal(fill(30).length, 4096)
  t.strictSame(misplaced, [])
  t.equal(world.poolFigures('a'), '65536 65536 0')

  const live = world.rows.allocations().filter(claim => claim.status === 'allocated')
  live.sort((a, b) => (a.first < b.first ? -1 : 1))
  const overlaps = live.filter(
    (claim, at) => (live[at + 1]?.first ?? claim.last + 1n) <= claim.last,
  )
  t.strictSame(overlaps, [])
  t.equal(live.length, world.ledger.blockCount(1))
})
