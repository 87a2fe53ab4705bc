// The rows of the tree: the expanded networks, or the matches of the filter, which the node searches for.
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import { queryClient } from '../../api/client'
import { searchTextOf, useSearchText } from '../../parts/search-text'
import { showError } from '../../ui/Notice'
import { navigate } from '../../ui/route'
import { parseAddress } from '../cidr'
import { isFullyLoaded, matcherOf, type NetworkTreeData, type Row, rowsOf } from './tree'
import { treeOptions } from './tree-query'
import { type OpenTree, rerooted } from './useOpenTree'

const MATCHES_PER_PAGE = 100

type TreeRows = {
  readonly rows: readonly Row[]
  /** The networks that the rows are made from. */
  readonly source: NetworkTreeData
  /** The number of matches; undefined without a filter. */
  readonly found: number | undefined
  /** undefined if all matches are shown. */
  readonly showMore: (() => void) | undefined
  /** Opens the first match. If the filter is an address, opens that address in the most specific network. */
  readonly openFirst: (filter: string) => Promise<void>
}

export function useTreeRows(
  { forest, collapsed, within }: OpenTree,
  filter: string,
  withFree: boolean,
): TreeRows {
  // A small plan is loaded completely, and is filtered without a request.
  const isComplete = useMemo(() => isFullyLoaded(forest), [forest])
  const typed = searchTextOf(filter)
  const q = useSearchText(filter)
  const [more, setMore] = useState({ q, limit: MATCHES_PER_PAGE })
  const limit = more.q === q ? more.limit : MATCHES_PER_PAGE
  const searchFor = (text: string | undefined) =>
    treeOptions({ q: text, within, limit, outline: true })
  const asksNode = !isComplete && typed !== undefined && q !== undefined
  const { data } = useQuery({
    ...searchFor(q),
    enabled: asksNode,
    placeholderData: keepPreviousData,
  })
  const answer = asksNode ? data : undefined
  const source = useMemo(() => (answer ? rerooted(answer) : forest), [answer, forest])
  const applied = (isComplete ? typed : answer?.query.q) ?? ''
  const rows = useMemo(() => {
    const all = rowsOf(source, { collapsed, filter: applied, withFree })
    return within ? all.filter(({ kind }) => kind !== 'vrf') : all
  }, [source, collapsed, applied, withFree, within])
  const total = answer?.total ?? 0
  const openFirst = async (text: string): Promise<void> => {
    const typed = searchTextOf(text)
    if (typed === undefined) return
    try {
      const { byId } = isComplete
        ? forest
        : rerooted(await queryClient.fetchQuery(searchFor(typed)))
      const matches = Array.from(byId.values(), ({ network }) => network).filter(matcherOf(typed))
      const isAddress = parseAddress(typed) !== undefined
      const match = matches.at(isAddress ? -1 : 0)
      if (match) navigate(`networks/${match.id}${isAddress ? `?a=${typed}` : ''}`)
    } catch (error) {
      showError((error as Error).message)
    }
  }
  return {
    rows,
    source,
    found: applied === '' ? undefined : total || rows.filter(isMatch).length,
    showMore: total > limit ? () => setMore({ q, limit: 2 * limit }) : undefined,
    openFirst,
  }
}

const isMatch = (row: Row): boolean => row.kind === 'network' && !row.isAncestorOnly
