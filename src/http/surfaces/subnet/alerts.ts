// GET /api/reports/alerts: utilization, expiry and conflict alerts of the default VRF.

import { type Static, Type } from '@sinclair/typebox'
import { type Alert, alertKinds, DEFAULT_VRF_ID, formatCidr } from '../../../ledger/index.js'
import { type AlertReads, allPages, visitInSlices } from '../../../service/index.js'
import { enumSchemaOf, noExtraFields } from '../../answer/schema-parts.js'
import { nullableTimestampField, timestampField, view } from '../../answer/view.js'
import type { Call } from '../../call.js'
import { pageFields, pageQueryParams, readPage } from '../../lists/numbered-pages.js'
import type { Window } from '../../lists/stable-pagination.js'
import { DAY_MS } from '../../request/dates.js'
import {
  alertFilters,
  alertMessage,
  matchesAlertFilters,
  severity,
} from '../../resources/alerts.js'
import { defineRoute, type Route } from '../../route.js'

/** As one of the three types, it would be a critical utilization of 0 %. */
const LEFT_OUT_KIND = 'scope-unserved'

/** Each field is [schema, function that gets its value from the alert]. */
const AlertView = view<Alert, Call>('Alert', {
  id: [Type.Integer(), ({ id }) => id],
  // The clients of this API know three types.
  type: [
    enumSchemaOf(alertKinds.only('utilization', 'expiry', 'conflict')),
    ({ kind }) => (kind === 'expiry' || kind === 'conflict' ? kind : 'utilization'),
  ],
  severity: [severity, ({ severity }) => severity],
  alert_message: [
    Type.String({ description: 'In the language of Content-Language.' }),
    (alert, call) => alertMessage(alert, call.language),
  ],
  subnet_id: [Type.Integer(), ({ networkId }) => networkId],
  network: [Type.String({ nullable: true, description: 'null if deleted.' }), cidrOf],
  ip_address: [
    Type.String({
      nullable: true,
      description: 'For expiry and conflict alerts: an address, a range `first-last` or a block.',
    }),
    ({ allocationId, subject }) => (allocationId === null ? null : subject),
  ],
  value: [
    Type.Number({
      description:
        'utilization: percent; expiry: days left from now; conflict: number of MAC addresses.',
    }),
    valueOfAlert,
  ],
  is_resolved: [Type.Boolean(), ({ resolvedMs }) => resolvedMs !== null],
  resolved_at: nullableTimestampField(({ resolvedMs }) => resolvedMs),
  created_at: timestampField(({ raisedMs }) => raisedMs),
})

const filters = Type.Object({ ...alertFilters, ...pageQueryParams })
type Filters = Static<typeof filters>

const listAlerts = defineRoute({
  method: 'GET',
  paths: ['/api/reports/alerts'],
  id: 'listAlerts',
  tag: 'Reports',
  summary: 'List alerts, latest first',
  description:
    'Alerts are raised and resolved automatically. Those of other VRFs than `default`, of the cluster and of unserved DHCP scopes are at /api/v1/alerts.',
  permission: 'read',
  reads: true,
  query: filters,
  answers: {
    200: {
      description: 'A page of results.',
      schema: Type.Object(
        { data: Type.Array(AlertView.schema), ...pageFields },
        { title: 'Alerts', ...noExtraFields },
      ),
    },
  },
  handle: async (call, { query }) => {
    const { rows, pagination } = await readPage(call, query, {
      read: window => findAlerts(call, query, window),
      keyOf: ({ id }) => id,
    })
    const body = {
      data: rows.map(alert => AlertView.toObject(alert, call)),
      pagination: { ...pagination, pages: Number(pagination.pages) },
    }
    return { status: 200, body: JSON.stringify(body) }
  },
})

async function findAlerts(call: Call, query: Filters, { skip, limit }: Window) {
  const { reads } = call.view
  // The store cannot count by severity, so with that filter all alerts are scanned to get the total.
  const knownTotal = query.severity === undefined ? countOf(reads, query) : null
  const alerts: Alert[] = []
  let seen = 0
  await visitInSlices(
    call.access,
    matching(reads, query, knownTotal === null ? null : skip + limit),
    alert => {
      if (alert === null) return
      seen += 1
      if (seen > skip && alerts.length < limit) alerts.push(alert)
    },
  )
  return { rows: alerts, total: knownTotal ?? seen }
}

function countOf(reads: AlertReads, { status = 'open' }: Filters): number {
  const vrf = { id: DEFAULT_VRF_ID, exceptKind: LEFT_OUT_KIND } as const
  const open = reads.alertCount({ open: true, vrf })
  if (status === 'open') return open
  // `open: false` counts all alerts, not only the resolved ones.
  const all = reads.alertCount({ open: false, vrf })
  return status === 'all' ? all : all - open
}

/**
 * Yields null for each other alert, so that the caller can pause.
 * @param max maximum number of alerts to yield; null for no limit
 */
function* matching(
  reads: AlertReads,
  query: Filters,
  max: number | null,
): Generator<Alert | null, void, void> {
  let yielded = 0
  const open = (query.status ?? 'open') === 'open'
  for (const alert of allPages(page => reads.alertPage({ open }, page))) {
    if (yielded === max) return
    const isReported = alert.vrfId === DEFAULT_VRF_ID && alert.kind !== LEFT_OUT_KIND
    const isMatch = isReported && matchesAlertFilters(alert, query)
    yield isMatch ? alert : null
    if (isMatch) yielded += 1
  }
}

function cidrOf({ networkId }: Alert, { view }: Call): string | null {
  const network = view.reads.network(networkId)
  return network === null ? null : formatCidr(network)
}

/** `figure` is hundredths of a percent for a network or scope, a time for expiry, and a number of MACs for a conflict. */
function valueOfAlert({ kind, figure }: Alert, { app }: Call): number {
  switch (kind) {
    case 'utilization':
    case 'full':
    case 'scope-full':
    case 'scope-unsure':
    case 'scope-all-answer':
    case 'scope-unserved':
      return figure / 100
    case 'expiry':
      return Math.max(0, Math.round(((figure - app.nowMs()) / DAY_MS) * 10) / 10)
    case 'webhook-stopped':
    case 'source-stopped':
    case 'cluster':
    case 'conflict':
      return figure
  }
}

export const alertRoutes: readonly Route[] = [listAlerts]
