// GET /api/v1/changes: the changes that /api/v1/watch shows, with the filters and entries of /api/audit-logs, which
// readers may not use.
import { shownActions } from '../../../history/action-list.js'
import { AuditLog, auditLogFilters, auditLogJson } from '../../../history/audit-logs.js'
import { defineRoute } from '../../../route.js'

export const listChanges = defineRoute({
  method: 'GET',
  paths: ['/api/v1/changes'],
  id: 'listChanges',
  tag: 'History',
  summary: 'Search the changes that /api/v1/watch shows, latest first',
  description:
    'Filters and entries are those of /api/audit-logs. `ip_address` and `user_agent` are always null.',
  permission: 'read',
  scoped: true,
  reads: 'in-handler',
  query: auditLogFilters,
  answers: { 200: { description: 'A page of results.', schema: AuditLog } },
  handle: async (call, { query }) => ({
    status: 200,
    body: await auditLogJson(call, query, {
      actions: shownActions,
      fields: { ip_address: null, user_agent: null },
    }),
  }),
})
