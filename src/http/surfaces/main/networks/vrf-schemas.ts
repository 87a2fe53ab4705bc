// The requests and responses of /api/v1/vrfs.
import { Type } from '@sinclair/typebox'
import { rdOf, VALUE_CHARACTERS_MAX, type Vrf as VrfRow } from '../../../../ledger/index.js'
import { canonicalRouteValue, type TargetDirection, targetsIn } from '../../../../lib/index.js'
import type { Reads } from '../../../../service/index.js'
import { detailFields } from '../../../answer/detail-fields.js'
import {
  description,
  idSchema,
  noExtraFields,
  poolName,
  stringOrNull,
} from '../../../answer/schema-parts.js'
import { timestampField, view } from '../../../answer/view.js'
import { formatId } from '../../../request/ids.js'
import { vrfName } from '../schemas.js'

function targetsField(direction: TargetDirection) {
  const text = `The route targets that it ${direction}s. Omitted if none.`
  return [
    Type.Optional(Type.Array(Type.String(), { description: text })),
    ({ details }: VrfRow) => {
      const targets = targetsIn(details?.customFields, direction).map(canonicalRouteValue)
      return targets.length === 0 ? undefined : targets
    },
  ] as const
}

export const Vrf = view<VrfRow, Reads>('Vrf', {
  id: [idSchema('vrf-1'), ({ id }) => formatId.vrf(id)],
  name: [Type.String(), ({ name }) => name],
  description: [stringOrNull, ({ description }) => description],
  created_at: timestampField(({ createdMs }) => createdMs),
  revision: [Type.Integer(), ({ revision }) => revision],
  ...detailFields,
  rd: [
    Type.Optional(Type.String({ description: 'Its route distinguisher. Omitted if none.' })),
    vrf => canonicalRouteValue(rdOf(vrf) ?? '') || undefined,
  ],
  import_targets: targetsField('import'),
  export_targets: targetsField('export'),
  rd_shared: [
    Type.Optional(Type.Boolean({ description: 'Present if another VRF has the same `rd`.' })),
    (vrf, { plan }) => plan.vrfsUsing('rd', rdOf(vrf) ?? '').length > 1 || undefined,
  ],
})

const routeValue = { maxLength: VALUE_CHARACTERS_MAX, examples: ['65000:100'] }

function targetsInput(direction: TargetDirection) {
  return Type.Optional(
    Type.Array(Type.String(routeValue), {
      maxItems: VALUE_CHARACTERS_MAX,
      description: `Replaces the route targets that it ${direction}s. A new target is allocated, unless it already is.`,
    }),
  )
}

function poolInput(text: string) {
  return Type.Optional({ ...poolName, description: text })
}

export const routingFields = {
  rd: Type.Optional(
    Type.String({
      ...routeValue,
      nullable: true,
      description: 'Its route distinguisher; null removes it.',
    }),
  ),
  import_targets: targetsInput('import'),
  export_targets: targetsInput('export'),
  rd_pool: poolInput('Allocates the next free value of this pool, and sets it as `rd`.'),
  import_target_pool: poolInput(
    'Allocates the next free value of this pool, and adds it to `import_targets`.',
  ),
  export_target_pool: poolInput(
    'The same for `export_targets`. If both name one pool, both get the same value.',
  ),
}

export const NewVrf = Type.Object(
  { name: vrfName, description: Type.Optional(description), ...routingFields },
  { title: 'NewVrf', ...noExtraFields },
)

export const VrfPatch = Type.Object(
  { name: Type.Optional(vrfName), description: Type.Optional(description), ...routingFields },
  { title: 'VrfPatch', minProperties: 1, ...noExtraFields },
)
