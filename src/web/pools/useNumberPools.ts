// The list of number pools, in pages.
import type { ReactNode } from 'react'
import type { Query } from '../api/request'
import { usePagedList } from '../parts/usePagedList'
import { type NumberPool, poolsKey } from './pools'

type Found = {
  /** undefined while loading. */
  readonly pools: readonly NumberPool[] | undefined
  /** Also counts the pages that are not loaded. */
  readonly total: number
  readonly moreButton: ReactNode
}

const NEARLY_FULL_RATIO = 0.85

export const isNearlyFull = ({
  free,
  total,
}: {
  readonly free: number
  readonly total: number
}): boolean => free <= total * (1 - NEARLY_FULL_RATIO)

export function useNumberPools(query: Query<'GET', '/api/v1/number-pools'>): Found {
  const { pages, moreButton } = usePagedList([...poolsKey, 'number'], {
    path: '/api/v1/number-pools',
    query: { ...query, count: true },
  })
  return { pools: pages?.flatMap(({ rows }) => rows), total: pages?.[0]?.total ?? 0, moreButton }
}
