// A scope's settings in requests and answers. The ledger judges addresses, names, times and the lengths of lists.
import { type SchemaOptions, type Static, type TSchema, Type } from '@sinclair/typebox'
import type { DhcpScope } from '../../../ledger/index.js'
import {
  type ScopeSetting,
  type SettingShape,
  scopeFrom,
  scopeSettings,
  settingIn,
} from '../../../lib/index.js'
import { idSchema, noExtraFields, singleLineOptions } from '../../answer/schema-parts.js'
import type { ViewFields } from '../../answer/view.js'
import { formatId, requireId } from '../../request/ids.js'

type ByName = { readonly [name: string]: unknown }

const plainSchemas = {
  flag: Type.Boolean(),
  integer: Type.Integer(),
  word: Type.String(singleLineOptions(1, 256)),
  hex: Type.String({ maxLength: 4096 }),
  blank: Type.String({ ...singleLineOptions(1, 256), nullable: true }),
  code: Type.Integer(),
  range: idSchema('range-7'),
}

function schemaOf(shape: SettingShape, notes: SchemaOptions = {}): TSchema {
  if (typeof shape === 'string') return { ...plainSchemas[shape], ...notes }
  if ('added' in shape) return schemaOf(shape.added, notes)
  if ('maybe' in shape) return schemaOf(shape.maybe, { nullable: true, ...notes })
  if ('list' in shape) return Type.Array(schemaOf(shape.list), { maxItems: 1000, ...notes })
  const parts = Object.entries(shape.parts).map(([name, part]) => {
    const schema = schemaOf(part)
    return [name, schema.nullable ? Type.Optional(schema) : schema]
  })
  return Type.Object(Object.fromEntries(parts), { ...notes, ...noExtraFields })
}

/** The value with its range ids converted, and null for the parts that were omitted. */
function converted(shape: SettingShape, value: unknown, rangeOf: (id: never) => unknown): unknown {
  if (typeof shape === 'object' && 'added' in shape) return value ?? undefined
  if (shape === 'blank') return value === '' ? null : (value ?? '')
  if (value === null || value === undefined) return null
  if (typeof shape === 'string') return shape === 'range' ? rangeOf(value as never) : value
  if ('maybe' in shape) return converted(shape.maybe, value, rangeOf)
  if ('list' in shape) return (value as unknown[]).map(item => converted(shape.list, item, rangeOf))
  return Object.fromEntries(
    Object.entries(shape.parts).map(([name, part]) => [
      name,
      converted(part, (value as ByName)[name], rangeOf),
    ]),
  )
}

const described = ({ shape, description }: ScopeSetting) => schemaOf(shape, { description })

export const DhcpSettings = Type.Partial(
  Type.Object({
    ...Object.fromEntries(scopeSettings.map(setting => [setting.name, described(setting)])),
    take_over: Type.Boolean({
      description: 'Open imported scopes as ranges, and turn imported leases into leases.',
    }),
  }),
  { title: 'DhcpSettings', ...noExtraFields },
)
export type DhcpSettings = Static<typeof DhcpSettings> & ByName

export const DhcpChanges = Type.Omit(DhcpSettings, ['take_over'], { title: 'DhcpChanges' })

/** Only the settings that the body has. @throws ApiError 404 */
export function givenSettings(body: DhcpSettings): Partial<DhcpScope> {
  const rangeOf = (id: string) => requireId('Range', id)
  return scopeFrom(({ name, shape }) =>
    body[name] === undefined ? undefined : converted(shape, body[name], rangeOf),
  )
}

/** The settings that these command versions added. Those that scopes always had count as version 0. */
export function settingFields(from: number, to = from): ViewFields<DhcpScope, unknown> {
  const rangeOf = (id: number) => formatId.other('range', id)
  const fields = scopeSettings.flatMap(setting => {
    const version = setting.added?.version ?? 0
    const read = (scope: DhcpScope) => converted(setting.shape, settingIn(scope, setting), rangeOf)
    return from <= version && version <= to ? [[setting.name, [described(setting), read]]] : []
  })
  return Object.fromEntries(fields)
}
