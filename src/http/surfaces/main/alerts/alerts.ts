// GET /api/v1/alerts: the alerts of every VRF, and those of the cluster.
import { Type } from '@sinclair/typebox'
import {
  type Alert,
  alertKinds,
  NOWHERE,
  overlapsCidr,
  parseCidr,
  severities,
} from '../../../../ledger/index.js'
import { isFailure } from '../../../../lib/index.js'
import { visitInSlices } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { enumSchemaOf, listOf, stringOrNull } from '../../../answer/schema-parts.js'
import { nullableTimestampField, timestampField, view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { answerPage, pageParameters } from '../../../lists/lists.js'
import { PAGE_LIMIT_MAX } from '../../../options.js'
import { formatId, notFound } from '../../../request/ids.js'
import { alertFilters, alertMessage, matchesAlertFilters } from '../../../resources/alerts.js'
import { defineRoute, type Route } from '../../../route.js'
import { vrfName } from '../schemas.js'

const AlertView = view<Alert, Call>('VrfAlert', {
  id: [Type.String({ examples: ['alert-1'] }), ({ id }) => formatId.other('alert', id)],
  kind: [enumSchemaOf(alertKinds), ({ kind }) => kind],
  severity: [enumSchemaOf(severities), ({ severity }) => severity],
  message: [Type.String(), alert => alertMessage(alert, 'en')],
  vrf: [
    Type.String({
      description:
        'Its id, if the VRF was deleted. Empty for `webhook-stopped`, `source-stopped` and `cluster`.',
    }),
    ({ vrfId }, { view }) =>
      vrfId === NOWHERE ? '' : (view.reads.vrf(vrfId)?.name ?? formatId.vrf(vrfId)),
  ],
  subject: [
    Type.String({
      description:
        "The network's CIDR, the allocation's addresses, the webhooks' ids, the sources' names, `node 2` or `cluster`.",
    }),
    ({ subject }) => subject,
  ],
  network_id: [
    Type.String({ description: 'Empty for `webhook-stopped`, `source-stopped` and `cluster`.' }),
    ({ networkId }) => (networkId === NOWHERE ? '' : formatId.network(networkId)),
  ],
  allocation_id: [
    stringOrNull,
    ({ allocationId: id }) => (id === null ? null : formatId.allocation(id)),
  ],
  raised_at: timestampField(({ raisedMs }) => raisedMs),
  resolved_at: nullableTimestampField(({ resolvedMs }) => resolvedMs),
  code: [
    { ...stringOrNull, description: "For `cluster`: the item's code in the cluster's status." },
    ({ trouble }) => trouble?.code ?? null,
  ],
  node_id: [
    Type.Integer({ nullable: true, description: 'For `cluster`, if it concerns one node.' }),
    ({ trouble }) => trouble?.nodeId ?? null,
  ],
})

const listAlerts = defineRoute({
  method: 'GET',
  paths: ['/api/v1/alerts'],
  id: 'listVrfAlerts',
  tag: 'Alerts',
  summary: 'List the alerts of all VRFs, latest first, a page at a time',
  permission: 'read',
  scoped: true,
  reads: 'in-handler',
  query: Type.Object({
    vrf: Type.Optional(vrfName),
    cidr: Type.Optional(
      Type.String({ maxLength: 64, description: 'Only alerts about what overlaps this CIDR.' }),
    ),
    kind: Type.Optional(enumSchemaOf(alertKinds)),
    ...alertFilters,
    ...pageParameters(PAGE_LIMIT_MAX),
  }),
  answers: { 200: { description: 'Alerts.', schema: listOf(AlertView.schema) } },
  handle: async (call, { query }) => {
    const { vrf, status = 'open' } = query
    const cidr = query.cidr === undefined ? null : parseCidr(query.cidr)
    if (cidr !== null && isFailure(cidr)) throw invalidValueError('cidr', query.cidr, cidr.reason)
    await call.awaitRead()
    const { reads } = call.view
    const vrfId = vrf === undefined ? null : (reads.vrfNamed(vrf) ?? notFound('VRF', vrf)).id
    const found: Alert[] = []
    const alerts = reads.alerts({ open: status === 'open' })
    await visitInSlices(call.access, alerts, alert => {
      if (alert === null || alert.kind !== (query.kind ?? alert.kind)) return
      if (!matchesAlertFilters(alert, query) || (vrfId !== null && alert.vrfId !== vrfId)) return
      if (cidr === null || overlapsCidr(alert.subject, cidr)) found.push(alert)
    })
    return answerPage(call, query, {
      page: ({ afterId, limit }) =>
        found.filter(({ id }) => afterId === 0 || id < afterId).slice(0, limit),
      idOf: ({ id }) => id,
      render: alert => AlertView.toJson(alert, call),
    })
  },
})

export const alertRoutes: readonly Route[] = [listAlerts]
