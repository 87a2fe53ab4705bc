// The settings of a scope or a static address in requests and answers. The ledger judges addresses, names and times.

import { type SchemaOptions, type Static, type TSchema, Type } from '@sinclair/typebox'
import type { DhcpScope } from '../../../../ledger/index.js'
import {
  codeOfOption,
  type GivenOption,
  type HostSettings,
  hostFrom,
  hostSettings,
  OPTION_TYPES,
  optionText,
  type RawOption,
  readOption,
  type ScopeSetting,
  type SettingShape,
  scopeFrom,
  scopeSettings,
  settingIn,
} from '../../../../lib/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { idSchema, noExtraFields, singleLineOptions } from '../../../answer/schema-parts.js'
import type { ViewFields } from '../../../answer/view.js'
import { formatId, requireId } from '../../../request/ids.js'
import { ERROR_CLAUSE } from '../../../request/validation.js'

type ByName = { readonly [name: string]: unknown }

const word = singleLineOptions(1, 256)
const long = { maxLength: 4096 }
/** Not `name` and `value`, which would contradict a program that changes `hex` and sends the answer back. */
const optionLine = Type.String({
  maxLength: 8192,
  description: 'For people, such as interface-mtu=1400. Ignored in a request.',
})
const shownSchemas = {
  flag: Type.Boolean(),
  integer: Type.Integer(),
  word: Type.String(word),
  text: Type.String({ maxLength: 1024 }),
  blank: Type.String({ ...word, nullable: true }),
  code: Type.Integer(),
  range: idSchema('range-7'),
  option: Type.Object(
    {
      code: Type.Integer(),
      hex: Type.String(long),
      text: Type.Optional(optionLine),
    },
    noExtraFields,
  ),
}
type Schemas = Readonly<Record<keyof typeof shownSchemas, TSchema>>
const givenSchemas: Schemas = {
  ...shownSchemas,
  code: Type.Union([Type.Integer(), Type.String(word)]),
  option: Type.Partial(
    Type.Object({
      code: Type.Integer(),
      hex: Type.String(long),
      text: optionLine,
      name: Type.String({ ...word, description: 'As in dhcpd, Kea or dnsmasq, or wpad.' }),
      type: Type.String({ ...word, description: `One of ${OPTION_TYPES}.` }),
      value: Type.Union([Type.String(long), Type.Number(), Type.Boolean()], {
        description: 'A list has commas.',
      }),
    }),
    noExtraFields,
  ),
}

function schemaOf(shape: SettingShape, plain: Schemas, notes: SchemaOptions = {}): TSchema {
  if (typeof shape === 'string') return { ...plain[shape], ...notes }
  if ('added' in shape) return schemaOf(shape.added, plain, notes)
  if ('optional' in shape) {
    const { optional, isFilled, example, ...about } = shape
    const schema = schemaOf(optional, plain, about)
    const clause = example !== undefined && {
      [ERROR_CLAUSE]: `it must be ${Array.isArray(example) ? 'a list' : 'an object'}, such as ${JSON.stringify(example)}`,
    }
    if (plain === givenSchemas) return Type.Optional({ ...schema, ...clause, nullable: true })
    return isFilled ? schema : Type.Optional(schema)
  }
  if ('maybe' in shape) return schemaOf(shape.maybe, plain, { nullable: true, ...notes })
  if ('list' in shape) return Type.Array(schemaOf(shape.list, plain), { maxItems: 1000, ...notes })
  const parts = Object.entries(shape.parts).map(([name, part]) => {
    const schema = schemaOf(part, plain)
    return [name, schema.nullable ? Type.Optional(schema) : schema]
  })
  return Type.Object(Object.fromEntries(parts), { ...notes, ...noExtraFields })
}

/** For the shapes that differ between the ledger and the API. */
type Conversions = { readonly [Shape in keyof Schemas]?: (value: never, field: string) => unknown }

const toShown: Conversions = {
  range: (id: number) => formatId.other('range', id),
  blank: (text?: string) => text || null,
  option: (option: RawOption) => ({ ...option, text: optionText(option) }),
}
const fromGiven: Conversions = {
  range: (id: string) => requireId('Range', id),
  blank: (text?: string | null) => (text === null ? '' : text),
  code(given: number | string, field) {
    const code = typeof given === 'number' ? given : codeOfOption(given)
    if (code !== null) return code
    throw invalidValueError(field, given, 'no option has this name; give its code, such as 252')
  },
  option: (given: GivenOption, field) =>
    readOption(given, (part, reason) => {
      throw invalidValueError(`${field}.${part}`, given[part] ?? null, reason)
    }),
}

/** An omitted part becomes null, unless it was added later, and so keeps its value. */
function converted(shape: SettingShape, value: unknown, by: Conversions, field: string): unknown {
  if (typeof shape === 'string') return by[shape] ? by[shape](value as never, field) : value
  if ('added' in shape) return converted(shape.added, value, by, field)
  if ('optional' in shape)
    return value == null ? undefined : converted(shape.optional, value, by, field)
  if ('maybe' in shape) return value == null ? null : converted(shape.maybe, value, by, field)
  if ('list' in shape)
    return (value as unknown[]).map((item, at) =>
      converted(shape.list, item, by, `${field}[${at}]`),
    )
  const parts = Object.entries(shape.parts).map(([name, part]) => [
    name,
    converted(part, (value as ByName)[name], by, `${field}.${name}`),
  ])
  return Object.fromEntries(parts.filter(([, part]) => part !== undefined))
}

const described = ({ shape, description }: ScopeSetting, plain: Schemas) =>
  schemaOf(shape, plain, { description })
const shown = ({ shape, name }: ScopeSetting, value: unknown) =>
  converted(shape, value, toShown, name)

export const DhcpSettings = Type.Partial(
  Type.Object({
    ...Object.fromEntries(
      scopeSettings.map(setting => [setting.name, described(setting, givenSchemas)]),
    ),
    take_over: Type.Boolean({
      description: 'Open imported scopes as ranges, and turn imported leases into leases.',
    }),
  }),
  { title: 'DhcpSettings', ...noExtraFields },
)
export type DhcpSettings = Static<typeof DhcpSettings> & ByName

export const DhcpChanges = Type.Omit(DhcpSettings, ['take_over'], { title: 'DhcpChanges' })

/** Only the settings that the body has. @throws ApiError 400, 404 */
export function givenSettings(body: DhcpSettings): Partial<DhcpScope> {
  return scopeFrom(({ name, shape }) =>
    body[name] === undefined ? undefined : converted(shape, body[name], fromGiven, name),
  )
}

/** The settings that these command versions added. Those that scopes always had count as version 0. */
export function settingFields(from: number, to = from): ViewFields<DhcpScope, unknown> {
  const fields = scopeSettings.flatMap(setting => {
    const version = setting.added?.version ?? 0
    const read = (scope: DhcpScope) => shown(setting, settingIn(scope, setting))
    return from <= version && version <= to
      ? [[setting.name, [described(setting, shownSchemas), read]]]
      : []
  })
  return Object.fromEntries(fields)
}

function describedForHost({ key, shape }: ScopeSetting, plain: Schemas): TSchema {
  const notes = { nullable: true, description: "As in a DHCP scope; null for the scope's." }
  return key === 'domain'
    ? Type.String({ ...singleLineOptions(0, 256), ...notes })
    : schemaOf(shape, plain, notes)
}

/** The properties of a request. An empty list or domain sends none. */
export const hostSettingSchemas = Object.fromEntries(
  hostSettings.map(setting => [
    setting.name,
    Type.Optional(describedForHost(setting, givenSchemas)),
  ]),
)

/** @param before has what the body omits @throws ApiError 400 */
export function givenHostSettings(body: ByName, before: HostSettings = {}): HostSettings {
  return hostFrom(({ key, name, shape }) => {
    if (body[name] === undefined) return before[key]
    return body[name] === null ? null : converted(shape, body[name], fromGiven, name)
  })
}

export const hostSettingFields: ViewFields<HostSettings, unknown> = Object.fromEntries(
  hostSettings.map(setting => {
    const read = ({ [setting.key]: value }: HostSettings) =>
      value === undefined ? null : shown(setting, value)
    return [setting.name, [describedForHost(setting, shownSchemas), read]]
  }),
)
