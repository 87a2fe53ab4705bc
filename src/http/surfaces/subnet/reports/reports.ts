// /api/reports: the dashboard, and the utilization and inventory reports with their file exports.

import type { Static } from '@sinclair/typebox'
import { Type } from '@sinclair/typebox'
import { becauseIt } from '../../../../lib/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'
import { defineRoute, type Route } from '../../../route.js'
import { sendInventory, sendUtilization } from './reports-answers.js'
import { dashboardJson } from './reports-dashboard.js'
import { periodOf } from './reports-period.js'
import * as schemas from './reports-schemas.js'

const tag = 'Reports'
const fileTypes = ['text/csv', 'application/pdf']

const dashboard = defineRoute({
  method: 'GET',
  paths: ['/api/reports/dashboard'],
  id: 'readDashboard',
  tag,
  summary: 'Overall utilization and recent activity',
  permission: 'read',
  reads: true,
  answers: { 200: { description: 'The dashboard.', schema: schemas.Dashboard } },
  handle: async call => {
    return { status: 200, body: await dashboardJson(call) }
  },
})

const utilization = defineRoute({
  method: 'GET',
  paths: ['/api/reports/utilization'],
  id: 'readUtilizationReport',
  tag,
  summary: 'How full each subnet is, and how many allocations began and ended in a period',
  description:
    'Subnets in address order. CSV has all of them, PDF the first 10,000. A Chinese CSV begins with a byte order mark.',
  permission: 'read',
  reads: 'in-handler',
  query: Type.Object({ ...schemas.utilizationFilters, format: schemas.formatParam }),
  answers: {
    200: {
      description: 'The report, streamed.',
      schema: schemas.UtilizationReport,
      files: fileTypes,
    },
  },
  handle: async (call, { query }) => {
    const params = utilizationParams(call, query)
    await call.awaitRead()
    return sendUtilization(call, params, { format: query.format ?? 'json', isAttachment: false })
  },
})

const inventory = defineRoute({
  method: 'GET',
  paths: ['/api/reports/inventory'],
  id: 'readInventoryReport',
  tag,
  summary: 'List all addresses in use',
  description:
    'A range or block is one entry; free addresses are omitted. Read subnet by subnet, not as a snapshot. CSV has all entries, PDF the first 10,000.',
  permission: 'read',
  reads: true,
  query: Type.Object({ ...schemas.inventoryFilters, format: schemas.formatParam }),
  answers: {
    200: {
      description: 'The report, streamed.',
      schema: schemas.InventoryReport,
      files: fileTypes,
    },
  },
  handle: (call, { query }) => {
    const { format = 'json' } = query
    return sendInventory(call, inventoryParams(query), { format, isAttachment: false })
  },
})

/** A POST has no `level` parameter, so this always does a linearizable read (`awaitLinearizableRead`). */
const exportReport = defineRoute({
  method: 'POST',
  paths: ['/api/reports/export'],
  id: 'exportReport',
  tag,
  summary: 'Download a report as a file',
  permission: 'update',
  // Exports have their own rate limit.
  limit: 'export',
  body: schemas.ReportExportRequest,
  example: { report_type: 'utilization', format: 'csv' },
  answers: {
    200: {
      description: 'The file, streamed; its name is in Content-Disposition.',
      schema: Type.Unsafe(Type.Object({}, { additionalProperties: true })),
      files: fileTypes,
    },
  },
  handle: async (call, { body }) => {
    const { report_type, format, filters = {} } = body
    const output = { format, isAttachment: true }
    if (report_type === 'inventory') {
      refuseUnsupported(filters, schemas.inventoryFilters)
      await call.awaitLinearizableRead()
      return sendInventory(call, inventoryParams(filters), output)
    }
    refuseUnsupported(filters, schemas.utilizationFilters)
    const params = utilizationParams(call, filters)
    await call.awaitLinearizableRead()
    return sendUtilization(call, params, output)
  },
})

type Filters = NonNullable<Static<typeof schemas.ReportExportRequest>['filters']>

/** Rejects filters that this report does not support, rather than silently ignoring them. @throws ApiError 400 */
function refuseUnsupported(filters: Filters, known: { readonly [name: string]: unknown }): void {
  for (const [name, value] of Object.entries(filters))
    if (!Object.hasOwn(known, name))
      throw invalidValueError(`filters.${name}`, value, becauseIt('unknown-field'))
}

/** @throws ApiError 400 */
function utilizationParams(call: Call, filters: Filters) {
  return { subnetId: filters.subnet_id ?? null, period: periodOf(call, filters) }
}

function inventoryParams({ subnet_id, status }: Filters) {
  return { subnetId: subnet_id ?? null, status: status ?? null }
}

export const reportRoutes: readonly Route[] = [dashboard, utilization, inventory, exportReport]
