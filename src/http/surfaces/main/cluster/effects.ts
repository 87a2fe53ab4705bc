// /api/v1/effects: the switch for "effects", which are background work such as lease expiry, mail and webhooks. They
// stay off after a restore until re-enabled. /api/v1/cluster/confirm-data ends the wait of automatic allocation.
import { Type } from '@sinclair/typebox'
import type { ClusterIdentity } from '../../../../ledger/index.js'
import { view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { submit } from '../../../commands/submit.js'
import { defineRoute, type Route } from '../../../route.js'

const tag = 'System'

type Switches = Pick<ClusterIdentity, 'effects' | 'isUnconfirmed'>

const Effects = view<Switches>('Effects', {
  enabled: [
    Type.Boolean({
      description:
        'False: no lease or hold ends, no history is pruned, and no mail or webhook is sent.',
    }),
    ({ effects }) => effects !== 'off',
  ],
  data_confirmed: [
    Type.Boolean({
      description:
        'False after a restore or a recovery: no address or number is chosen automatically until an admin confirms the data.',
    }),
    ({ isUnconfirmed }) => !isUnconfirmed,
  ],
})

const readEffects = defineRoute({
  method: 'GET',
  paths: ['/api/v1/effects'],
  id: 'effects',
  tag,
  summary: 'Whether effects are on: lease expiry, history pruning, mail',
  permission: 'read',
  reads: true,
  answers: { 200: { description: 'The current state.', schema: Effects.schema } },
  handle: call => ({ status: 200, body: Effects.toJson(call.view.reads.cluster() ?? {}) }),
})

const switchEffects = defineRoute({
  method: 'POST',
  paths: ['/api/v1/effects'],
  id: 'switchEffects',
  tag,
  summary: 'Switch effects on or off',
  description:
    'Effects are off after a restore, so that leases renewed since the backup do not expire before you have checked them.',
  permission: 'admin',
  body: Type.Object({ enabled: Type.Boolean() }, { additionalProperties: false }),
  example: { enabled: true },
  answers: { 200: { description: 'Done.', schema: Effects.schema } },
  handle: async (call, { body }) => {
    const { enabled } = body
    const { effects: _, ...others } = await currentCluster(call)
    const answer = Effects.toJson(enabled ? others : { ...others, effects: 'off' })
    const { headers } = await submit(call, { type: 'effects.switch', on: enabled }, body)
    return { status: 200, body: answer, headers }
  },
})

const confirmData = defineRoute({
  method: 'POST',
  paths: ['/api/v1/cluster/confirm-data'],
  id: 'confirmData',
  tag,
  summary: 'Let automatic allocation begin after a restore or a recovery',
  description:
    'States that all addresses and numbers in use are recorded. It has no effect if nothing waits.',
  permission: 'admin',
  answers: { 200: { description: 'Done.', schema: Effects.schema } },
  handle: async call => {
    const { isUnconfirmed: _, ...others } = await currentCluster(call)
    const { headers } = await submit(call, { type: 'data.confirm' }, null)
    return { status: 200, body: Effects.toJson(others), headers }
  },
})

async function currentCluster(call: Call): Promise<Switches> {
  return (await call.awaitLinearizableRead()).reads.cluster() ?? {}
}

export const effectsRoutes: readonly Route[] = [readEffects, switchEffects, confirmData]
