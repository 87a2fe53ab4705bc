import { refreshWhen } from '../api/refresh-rules'
import type { Answer } from '../api/types'
import { liveQueryKey, useData } from '../parts/useData'

export type Source = Answer<'GET', '/api/v1/sources'>[number]

const sourcesKey = liveQueryKey('sources')
// A source becomes overdue with time, and the alert that follows is a change.
refreshWhen(sourcesKey, () => 'soon')

/** The import sources that the user may see; undefined while loading. */
export const useSources = (): readonly Source[] | undefined =>
  useData(sourcesKey, { path: '/api/v1/sources' })
