// Address pools and number pools as a confined caller sees them: each whole, or not at all.
import type { NumberClaim } from '../../ledger/index.js'
import type { NumberReads, PoolReads } from '../../store/index.js'
import { ifShown, type Visibility } from './visibility.js'

export function scopedPools(visibility: Visibility): PoolReads & NumberReads {
  const { whole } = visibility
  const addressPools = visibility.untilNextEntry(() =>
    visibility
      .networkIds()
      .flatMap(id => whole.network(id) ?? [])
      .flatMap(network => (network.pool === null ? [] : { network, id: network.pool.id }))
      .sort((a, b) => a.id - b.id),
  )
  const numberPools = visibility.untilNextEntry(() =>
    [...visibility.visible.poolIds]
      .sort((a, b) => a - b)
      .flatMap(id => whole.rows.numberPools.byKey(id) ?? []),
  )
  const claimIfShown = (claim: NumberClaim | null) =>
    claim !== null && visibility.showsPool(claim.poolId) ? claim : null
  return {
    pool: name => {
      const network = whole.pool(name)
      return network !== null && visibility.showsNetwork(network) ? network : null
    },
    poolPage: ({ afterId, limit }) =>
      addressPools()
        .filter(({ id }) => id > afterId)
        .slice(0, limit)
        .map(({ network }) => network),
    poolFigures: ifShown(visibility, whole.poolFigures.bind(whole), null),
    blockPage: ifShown(visibility, whole.blockPage.bind(whole), []),
    blockCount: ifShown(visibility, whole.blockCount.bind(whole), 0),
    nextBlock: ifShown(visibility, whole.nextBlock.bind(whole), null),
    numberPool: name => {
      const pool = whole.numberPool(name)
      return pool !== null && visibility.showsPool(pool.id) ? pool : null
    },
    numberPoolPage: (kinds, { afterId, limit }) =>
      numberPools()
        .filter(({ id, kind }) => id > afterId && kinds.includes(kind))
        .slice(0, limit),
    numberFigures: id => (visibility.showsPool(id) ? whole.numberFigures(id) : null),
    nextNumber: id => (visibility.showsPool(id) ? whole.nextNumber(id) : null),
    freeNumbers: (id, limit) => (visibility.showsPool(id) ? whole.freeNumbers(id, limit) : []),
    numberPage: (id, page) => (visibility.showsPool(id) ? whole.numberPage(id, page) : []),
    numbersNamed: (id, name) => (visibility.showsPool(id) ? whole.numbersNamed(id, name) : []),
    number: id => claimIfShown(whole.number(id)),
    numberAt: (id, value) => claimIfShown(whole.numberAt(id, value)),
  }
}
