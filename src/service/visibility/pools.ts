// Address pools and number pools as a confined caller sees them: each whole, or not at all.
import type { NumberClaim } from '../../ledger/index.js'
import type { NumberReads, PoolReads } from '../../store/index.js'
import { ifShown, type Sight } from './visibility.js'

export function scopedPools(sight: Sight): PoolReads & NumberReads {
  const { whole } = sight
  const addressPools = sight.untilNextEntry(() =>
    sight
      .networkIds()
      .flatMap(id => whole.network(id) ?? [])
      .flatMap(network => (network.pool === null ? [] : { network, id: network.pool.id }))
      .sort((a, b) => a.id - b.id),
  )
  const numberPools = sight.untilNextEntry(() =>
    [...sight.visible.poolIds]
      .sort((a, b) => a - b)
      .flatMap(id => whole.rows.numberPools.byKey(id) ?? []),
  )
  const claimIfShown = (claim: NumberClaim | null) =>
    claim !== null && sight.showsPool(claim.poolId) ? claim : null
  return {
    pool: name => {
      const network = whole.pool(name)
      return network !== null && sight.showsNetwork(network) ? network : null
    },
    poolPage: ({ afterId, limit }) =>
      addressPools()
        .filter(({ id }) => id > afterId)
        .slice(0, limit)
        .map(({ network }) => network),
    poolFigures: ifShown(sight, whole.poolFigures.bind(whole), null),
    blockPage: ifShown(sight, whole.blockPage.bind(whole), []),
    blockCount: ifShown(sight, whole.blockCount.bind(whole), 0),
    nextBlock: ifShown(sight, whole.nextBlock.bind(whole), null),
    numberPool: name => {
      const pool = whole.numberPool(name)
      return pool !== null && sight.showsPool(pool.id) ? pool : null
    },
    numberPoolPage: (kinds, { afterId, limit }) =>
      numberPools()
        .filter(({ id, kind }) => id > afterId && kinds.includes(kind))
        .slice(0, limit),
    numberFigures: id => (sight.showsPool(id) ? whole.numberFigures(id) : null),
    nextNumber: id => (sight.showsPool(id) ? whole.nextNumber(id) : null),
    freeNumbers: (id, limit) => (sight.showsPool(id) ? whole.freeNumbers(id, limit) : []),
    numberPage: (id, page) => (sight.showsPool(id) ? whole.numberPage(id, page) : []),
    numbersNamed: (id, name) => (sight.showsPool(id) ? whole.numbersNamed(id, name) : []),
    number: id => claimIfShown(whole.number(id)),
    numberAt: (id, value) => claimIfShown(whole.numberAt(id, value)),
  }
}
