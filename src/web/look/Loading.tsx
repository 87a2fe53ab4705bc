import { Button } from '@mantine/core'
import { type ReactNode, useSyncExternalStore } from 'react'
import { queryClient } from '../api/client'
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

/** A loading placeholder. Shows the node's error message if the request fails. */
export function Loading(): ReactNode {
  const error = useSyncExternalStore(queries.subscribe, loadError)
  if (error === null) return <div className="loading" />
  return (
    <p className="nothing" role="alert">
      {error.message}{' '}
      <Button variant="subtle" onClick={() => void retryFailed()}>
        {t('reload')}
      </Button>
    </p>
  )
}
