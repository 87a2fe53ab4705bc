// /api/v1/effects: the switch for "effects", which are background work such as lease expiry, mail and webhooks. They
// stay off after a restore until re-enabled.
import { Type } from '@sinclair/typebox'
import { view } from '../../../answer/view.js'
import { submit } from '../../../commands/submit.js'
import { defineRoute, type Route } from '../../../route.js'

const tag = 'System'

const Effects = view<boolean>('Effects', {
  enabled: [
    Type.Boolean({
      description:
        'False: no lease or hold ends, no history is pruned, and no mail or webhook is sent.',
    }),
    isOn => isOn,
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
  handle: call => {
    const enabled = call.view.reads.cluster()?.effects !== 'off'
    return { status: 200, body: Effects.toJson(enabled) }
  },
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
    const { headers } = await submit(call, { type: 'effects.switch', on: enabled }, body)
    return { status: 200, body: Effects.toJson(enabled), headers }
  },
})

export const effectsRoutes: readonly Route[] = [readEffects, switchEffects]
