// GET /api/audit-logs: the whole change history, for managers and admins, with the values that each may read.

import { AuditLog, auditLogFilters, readAuditLog } from '../../history/audit-logs.js'
import { defineRoute, type Route } from '../../route.js'

const listAuditLogs = defineRoute({
  method: 'GET',
  paths: ['/api/audit-logs'],
  id: 'listAuditLogs',
  tag: 'Audit log',
  summary: 'Who did what, latest first',
  description:
    'Old and new values are empty for what you may not read elsewhere, such as the settings, other users and their webhooks.',
  permission: 'update',
  reads: 'in-handler',
  query: auditLogFilters,
  answers: { 200: { description: 'A page of results.', schema: AuditLog } },
  handle: async (call, { query }) => ({
    status: 200,
    body: (await readAuditLog(call, query)).json,
  }),
})

export const auditLogRoutes: readonly Route[] = [listAuditLogs]
