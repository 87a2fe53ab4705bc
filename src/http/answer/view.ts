// A view defines a response object: each field is declared once, with its schema and a getter.
import { type TObject, type TSchema, Type } from '@sinclair/typebox'
import { lazy } from '../../lib/index.js'
import { jsonWriter } from './json-writer.js'
import { addExactTexts, largeCountNames, withExactSchemas } from './large-counts.js'
import {
  noExtraFields,
  timestampOptions as timePattern,
  nullableTimestampSchema as timeTextOrNull,
} from './schema-parts.js'
import { timestamp, timestampOrNull } from './timestamps.js'

/** @param context extra data the value depends on @returns undefined to omit the field */
type FieldGetter<Source, Context> = (source: Source, context: Context) => unknown

type Renderer<Source, Context> = (source: Source, context: Context) => { [name: string]: unknown }

export type ViewFields<Source, Context = undefined> = {
  readonly [name: string]: readonly [schema: TSchema, value: FieldGetter<Source, Context>]
}

/** A view without a context takes only the source. The brackets keep the condition from distributing over unions. */
type ViewArguments<Source, Context> = [Context] extends [undefined]
  ? [source: Source]
  : [source: Source, context: Context]

export type View<Source, Context = undefined> = {
  readonly schema: TObject
  /** Renders to an object, for nesting in another response. */
  readonly toObject: (...args: ViewArguments<Source, Context>) => {
    readonly [name: string]: unknown
  }
  /** Renders to JSON text. */
  readonly toJson: (...args: ViewArguments<Source, Context>) => string
}

/** @param title the OpenAPI component name; null to inline the schema */
export function view<Source, Context = undefined>(
  title: string | null,
  fields: ViewFields<Source, Context>,
  notes: { readonly description?: string; readonly nullable?: true; readonly readOnly?: true } = {},
): View<Source, Context> {
  const properties = Object.fromEntries(
    Object.entries(fields).map(([name, [schema]]) => [name, schema]),
  )
  const schema = Type.Object(withExactSchemas(properties), {
    ...(title === null ? {} : { title }),
    ...notes,
    ...noExtraFields,
  })
  const renderer = lazy(() => compileRenderer(fields))
  const counts = largeCountNames(properties)
  const render: Renderer<Source, Context> =
    counts.length === 0
      ? (source, context) => renderer()(source, context)
      : (source, context) => addExactTexts(renderer()(source, context), counts)
  const toObject = render as View<Source, Context>['toObject']
  const stringify = jsonWriter(schema)
  return { schema, toObject, toJson: (...args) => stringify(toObject(...args)) }
}

/** Generates a function that returns an object literal. Looping over the fields would take 25% longer per list item. */
function compileRenderer<Source, Context>(
  fields: ViewFields<Source, Context>,
): Renderer<Source, Context> {
  const getters = Object.values(fields).map(([, value]) => value)
  const lines = Object.keys(fields).map(
    (name, index) => `${JSON.stringify(name)}: value${index}(source, context)`,
  )
  const parameters = getters.map((_, index) => `value${index}`)
  const compiled = new Function(
    ...parameters,
    `return (source, context) => ({ ${lines.join(', ')} })`,
  )
  return compiled(...getters)
}

/** A timestamp field, from a getter that returns epoch milliseconds. */
export function timestampField<Source, Context>(
  getTimeMs: (source: Source, context: Context) => number,
) {
  return [
    Type.String(timePattern),
    (source: Source, context: Context) => timestamp(getTimeMs(source, context)),
  ] as const
}

export function nullableTimestampField<Source, Context>(
  getTimeMs: (source: Source, context: Context) => number | null,
) {
  return [
    timeTextOrNull,
    (source: Source, context: Context) => timestampOrNull(getTimeMs(source, context)),
  ] as const
}
