// POST /api/v1/dhcp/resume: ends the time after a restore or a recovery in which scopes are unsure.
import { Type } from '@sinclair/typebox'
import { idSchema, noExtraFields } from '../../../answer/schema-parts.js'
import { submit } from '../../../commands/submit.js'
import { requireId } from '../../../request/ids.js'
import { defineRoute, type Route } from '../../../route.js'

const resumeDhcp = defineRoute({
  method: 'POST',
  paths: ['/api/v1/dhcp/resume'],
  id: 'resumeDhcp',
  tag: 'DHCP',
  summary: 'Let unsure scopes serve new clients as usual',
  description:
    'For one lease time after a restore or a recovery, new clients get only addresses that were probed. This ends that time for one network, or without network_id for all.',
  permission: 'update',
  previewable: true,
  scoped: true,
  body: Type.Object({ network_id: Type.Optional(idSchema('net-1')) }, noExtraFields),
  example: {},
  answers: { 204: { description: 'Done, or there was nothing to resume.' } },
  handle: async (call, { body }) => {
    const networkId = body.network_id === undefined ? null : requireId('Network', body.network_id)
    const { headers } = await submit(call, { type: 'dhcp.resume', networkId }, body)
    return { status: 204, body: null, headers }
  },
})

export const dhcpResumeRoutes: readonly Route[] = [resumeDhcp]
