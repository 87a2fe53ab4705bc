// Carries a query's scope to the worker as its key, which is one text. Copying thousands of objects for each query
// would hold up the main thread.
import type { Visible } from '../../ledger/index.js'
import { visibleOfKey } from '../reads/visible-cidrs.js'
import type { SearchIndexRequest } from './messages.js'
import type { SearchIndexScope } from './search-index-queries.js'

const KEPT_MAX = 8

/** Only for `unpackScope`: the scope lacks its sets. */
export function packScope(request: SearchIndexRequest): SearchIndexRequest {
  return withScope(request, ({ key, parentIds }) => ({ key, parentIds }))
}

const kept: Visible[] = []

/** A key that was used of late gives the same sets again. */
export function unpackScope(request: SearchIndexRequest): SearchIndexRequest {
  return withScope(request, ({ key, parentIds }) => {
    const index = kept.findIndex(visible => visible.key === key)
    const [visible = visibleOfKey(key)] = index < 0 ? [] : kept.splice(index, 1)
    if (kept.unshift(visible) > KEPT_MAX) kept.pop()
    return { ...visible, parentIds }
  })
}

function withScope(
  request: SearchIndexRequest,
  replace: (scope: SearchIndexScope) => Partial<SearchIndexScope>,
): SearchIndexRequest {
  const { question } = request
  if (question === null || !('scope' in question.query) || !question.query.scope) return request
  const query = { ...question.query, scope: replace(question.query.scope as SearchIndexScope) }
  return { ...request, question: { ...question, query } } as SearchIndexRequest
}
