// Offers to select all networks that match the tree's filter.
import type { ReactNode } from 'react'
import { useMay } from '../api/rights'
import { matcherOf } from '../networks/tree/tree'
import { readTree } from '../networks/tree/tree-query'
import { rerooted } from '../networks/tree/useOpenTree'
import { searchTextOf } from '../parts/search-text'
import { type Matches, SelectAllMatches } from './SelectAllMatches'
import { ROWS_MAX } from './selection'

type Props = {
  readonly filter: string
  /** The id of the tree's root, if it has one. */
  readonly within: string | undefined
  readonly found: number | undefined
}

export function NetworkMatches({ filter, within, found }: Props): ReactNode {
  const mayManage = useMay('manage')
  const q = searchTextOf(filter)
  if (!mayManage || !found || q === undefined) return null
  const read: Matches['read'] = async signal => {
    const part = await readTree({ q, within, limit: ROWS_MAX }, { signal })
    // The answer also has the ancestors of the matches.
    const networks = Array.from(rerooted(part).byId.values(), ({ network }) => network)
    const ids = networks.filter(matcherOf(q)).map(({ id }) => id)
    return { ids, count: part.total > ROWS_MAX ? part.total : ids.length }
  }
  return (
    <div className="many-offer">
      <SelectAllMatches key={q} kind="network" matches={{ key: q, count: found, read }} />
    </div>
  )
}
