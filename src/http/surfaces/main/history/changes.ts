// GET /api/v1/changes: the changes that /api/v1/watch shows, with the filters and entries of /api/audit-logs, which
// readers may not use.

import { Type } from '@sinclair/typebox'
import { invalidValueError } from '../../../answer/api-error.js'
import { shownActions } from '../../../history/action-list.js'
import { AuditLog, auditLogFilters, readAuditLog } from '../../../history/audit-logs.js'
import { ChangeCursors } from '../../../lists/change-pages.js'
import { cursorParameter } from '../../../lists/key-cursors.js'
import { pageQueryParams, SIZE_DEFAULT } from '../../../lists/numbered-pages.js'
import { defineRoute } from '../../../route.js'

const cursors = new ChangeCursors('changes', ['page'])

export const listChanges = defineRoute({
  method: 'GET',
  paths: ['/api/v1/changes'],
  id: 'listChanges',
  tag: 'History',
  summary: 'Search the changes that /api/v1/watch shows, latest first',
  description:
    'Filters and entries are those of /api/audit-logs. `ip_address` and `user_agent` are always null. With `cursor`, the figures in `pagination` count from the cursor on.',
  permission: 'read',
  scoped: true,
  reads: 'in-handler',
  query: Type.Object({
    ...auditLogFilters.properties,
    limit: { ...pageQueryParams.size, description: 'The same as `size`.' },
    cursor: cursorParameter,
  }),
  answers: { 200: { description: 'A page of results.', schema: AuditLog } },
  handle: async (call, { query }) => {
    const { limit, size = limit ?? SIZE_DEFAULT } = query
    if (limit !== undefined && limit !== size)
      throw invalidValueError('limit', limit, 'it differs from size; send only one of them')
    const { json, last } = await readAuditLog(
      call,
      { ...query, size },
      {
        actions: shownActions,
        fields: { ip_address: null, user_agent: null },
        narrow: filter => cursors.narrow(filter, query),
      },
    )
    return { status: 200, body: json, headers: cursors.headers(call, last, size) }
  },
})
