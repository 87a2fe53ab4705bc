// Tests that reading ahead gives the planner what a query for each address would, with fewer queries.
import { NeighbourClaims } from '../../../src/service/imports/neighbour-claims.js'
import type { View } from '../../../src/service/view.js'
import { type Occupant, rangeOfOccupant } from '../../../src/store/index.js'
import { t } from '../../support/tap.js'

const claim = (first: bigint, last = first): Occupant =>
  ({ kind: 'allocation', allocation: { first, last } }) as Occupant
const upTo = (count: number): bigint[] => Array.from({ length: count }, (_, n) => BigInt(n))

class Network {
  appliedIndex = 1
  queries = 0
  readonly #neighbours = new NeighbourClaims({
    appliedIndex: () => this.appliedIndex,
    reads: {
      occupants: (_id, first, last, limit): readonly Occupant[] => {
        this.queries++
        return this.#within(first, last).slice(0, limit)
      },
    } as View['reads'],
  })

  constructor(readonly occupants: Occupant[]) {}

  /** @returns the addresses that were not read ahead */
  lookUp(addresses: readonly bigint[]): bigint[] {
    return addresses.filter(address => {
      const known = this.#neighbours.at(1, address)
      const [expected = null] = this.#within(address, address)
      if (known !== undefined && known !== expected) throw new Error(`${address} is wrong`)
      return known === undefined
    })
  }

  #within(first: bigint, last: bigint): Occupant[] {
    return this.occupants.filter(one => {
      const range = rangeOfOccupant(one)
      return range.first <= last && first <= range.last
    })
  }
}

t.test('a run of addresses takes few queries, whether they are taken or free', async t => {
  const singles = upTo(100).map(n => claim(n * 2n))
  const network = new Network([...singles, claim(250n, 700n), claim(999n)])
  t.equal(network.lookUp(upTo(1000)).length, 4)
  t.ok(network.queries < 15)
})

t.test('nothing is read ahead for addresses that are far apart or descend', async t => {
  const network = new Network([])
  network.lookUp(upTo(100).map(n => n * 5n))
  network.lookUp(upTo(100).toReversed())
  t.equal(network.queries, 0)
})

t.test('a write ends what was read ahead', async t => {
  const network = new Network([])
  network.lookUp(upTo(20))
  network.occupants.push(claim(20n))
  network.appliedIndex++
  t.same(network.lookUp([20n]), [20n])
})

t.test('a reserved address is left to the state, also if it is allocated', async t => {
  const reservation = { family: 4, first: 50n, prefixLength: 32 }
  const reserved = { kind: 'reservation', reservation } as Occupant
  t.ok(new Network([claim(50n), reserved]).lookUp(upTo(100)).includes(50n))
})
