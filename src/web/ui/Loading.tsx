import { Button } from '@mantine/core'
import { type ReactNode, useEffect, useSyncExternalStore } from 'react'
import { Refusal } from '../api/call'
import { queryClient } from '../api/client'
import { makeStore } from '../api/store'
import { t } from './i18n'

const queries = queryClient.getQueryCache()

/** The error of an active query that has no data; null while any such query is still loading. */
function loadError(): Error | null {
  const missing = queries.findAll({
    type: 'active',
    predicate: ({ state }) => state.data === undefined,
  })
  if (missing.some(({ state }) => state.fetchStatus === 'fetching')) return null
  return missing.find(({ state }) => state.error !== null)?.state.error ?? null
}

const retryFailed = (): Promise<void> =>
  queryClient.refetchQueries({ type: 'active', predicate: ({ state }) => state.status === 'error' })

/** Other refusals are about what was asked, so they are for the page to explain. */
const isNodesFault = (error: Error | null): boolean =>
  error instanceof Refusal && (error.status === 429 || error.status >= 500)

/** How many placeholders are on the page. */
const placeholders = makeStore(0)

/** The error of a read that the node did not serve, unless a placeholder is there to show it. */
export function useUnshownFailure(): Error | null {
  const error = useSyncExternalStore(
    queries.subscribe,
    () =>
      queries.findAll({ type: 'active', predicate: ({ state }) => isNodesFault(state.error) })[0]
        ?.state.error ?? null,
  )
  return placeholders.use() > 0 ? null : error
}

export function RetryButton(): ReactNode {
  return (
    <Button variant="subtle" onClick={() => void retryFailed()}>
      {t('reload')}
    </Button>
  )
}

/** A loading placeholder. Shows the node's error message if the request fails. */
export function Loading(): ReactNode {
  const error = useSyncExternalStore(queries.subscribe, loadError)
  useEffect(() => {
    placeholders.set(placeholders.get() + 1)
    return () => placeholders.set(placeholders.get() - 1)
  }, [])
  if (error === null) return <div className="loading" />
  return (
    <p className="nothing" role="alert">
      {error.message} <RetryButton />
    </p>
  )
}
