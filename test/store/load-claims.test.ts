// Claims are loaded in runs of consecutive addresses. The ledger must be the same as if they came one by one.

import type { LedgerState } from '../../src/ledger/core/command-context.js'
import { type Allocation, Ledger, type LedgerImage, type Network } from '../../src/ledger/index.js'
import { openSqliteRows } from '../ledger/open-sqlite-rows.js'
import { spaceLines, spansText } from '../ledger/walk/memory.js'
import { cases } from '../support/depth.js'
import {
  allocationRow,
  networkRow,
  releasedFields,
  subnetFacet,
} from '../support/ledger-rows-samples.js'
import { seededRandom } from '../support/seeded-random.js'
import { t } from '../support/tap.js'

const TAGS = [[], [], ['red'], ['red', 'site=a'], ['site=b'], ['tab\tand\nnewline', '東京']]
/** Each with the address at which its claims begin: at its start, before a carry, and near the last address of all. */
const PLACES = [
  { family: 4, first: 0x0a000000n, prefixLength: 16, from: 0x0a000001n },
  { family: 6, first: 0n, prefixLength: 8, from: (1n << 32n) - 300n },
  { family: 6, first: 1n << 125n, prefixLength: 32, from: (1n << 125n) + (1n << 64n) - 300n },
  { family: 6, first: (1n << 128n) - 1024n, prefixLength: 118, from: (1n << 128n) - 1023n },
] as const

/** Stretches of equal claims, with gaps, holds, ranges and blocks between them. */
function drawClaims(
  random: () => number,
  { id: networkId, family }: Network,
  from: bigint,
  last: bigint,
) {
  const below = (limit: number) => Math.floor(random() * limit)
  const claims: Omit<Allocation, 'id'>[] = []
  const stretchMax = random() < 0.3 ? 3000 : 40
  for (let first = from, stretch = 0; stretch < 60 && claims.length < 4500; stretch++) {
    const kind = (['address', 'address', 'address', 'run', 'block'] as const)[below(5)] ?? 'address'
    const size = kind === 'address' ? 1n : 1n << BigInt(below(3))
    const fields = { networkId, family, kind, tags: TAGS[below(TAGS.length)] ?? [] }
    const state = random() < 0.2 ? releasedFields(900) : {}
    for (let left = 1 + below(kind === 'address' ? stretchMax : 3); left > 0; left--) {
      if (first + size - 1n > last) return claims
      claims.push(allocationRow({ id: 0, first, last: first + size - 1n, ...fields, ...state }))
      first += size
    }
    // The long leap keeps the last word in step, as a run's would be.
    if (family === 6 && random() < 0.05 && first + (1n << 33n) < last) first += 1n << 32n
    else first += BigInt(below(2) * below(4))
  }
  return claims
}

for (let seed = 1; seed <= cases(12); seed++)
  t.test(`runs load the same ledger as single claims, seed ${seed}`, async t => {
    const random = seededRandom(seed)
    const { rows, image, close } = openSqliteRows()
    t.teardown(() => void close())
    const stored = PLACES.flatMap(({ from, ...place }, index) => {
      const near = () => from + BigInt(Math.floor(random() * 200))
      const subnet = subnetFacet({ gateway: random() < 0.7 ? near() : null })
      const network = networkRow({ id: index + 1, ...place, subnet })
      rows.networks.save(network)
      const bits = place.family === 4 ? 32 : 128
      const child = {
        id: index + 11,
        family: place.family,
        first: near() + 200n,
        prefixLength: bits,
      }
      rows.networks.save(networkRow(child))
      const last = place.first + (1n << BigInt(bits - place.prefixLength)) - 1n
      return drawClaims(random, network, from, last)
    })
    // Ids run against the addresses, so that the order cannot come from them.
    for (const [index, claim] of stored.entries())
      rows.insertAllocation({ ...claim, id: stored.length - index })
    const inRuns = image()
    const singly = { ...inRuns, claims: () => stored.map(claim => ({ ...claim, count: 1 })) }
    const describe = (from: LedgerImage) => {
      const ledger = new Ledger(rows)
      Array.from(ledger.load(from))
      const { space } = Reflect.get(ledger, 'state') as LedgerState
      const free = [...space.allNodes()].map(node =>
        spansText(node.space.intervals(0n, stored.length)),
      )
      return [...spaceLines(ledger), ...free, ...ledger.tagUses().names()]
    }
    t.strictSame(describe(inRuns), describe(singly))
    t.ok([...inRuns.claims()].length < stored.length / 2, 'most claims came in runs')
  })
