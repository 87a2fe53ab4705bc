// The labels tenant, site and role, including values inherited from an enclosing network: their response fields, and
// the query parameters that filter by them.
import { Type } from '@sinclair/typebox'
import { type LabelKey, labelKeys, type WantedLabel } from '../../../../ledger/index.js'
import { inheritedValues, type Labelled, type Reads } from '../../../../service/index.js'
import { NAME_CHARS_MAX, noExtraFields } from '../../../answer/schema-parts.js'
import { namesOfTag } from '../../../commands/catalogue-entries.js'
import { labelOf, storedValue } from '../networks/network-labels.js'

export type Slugs = { readonly [Key in LabelKey]?: string | undefined }

const slug = Type.Optional(Type.String())

export const inheritedSchema = Type.Optional(
  Type.Object(
    { tenant: slug, site: slug, role: slug },
    {
      title: 'InheritedLabels',
      readOnly: true,
      description:
        "The slugs of the labels that it lacks itself. A network has the tenant and site of the nearest network around it, and an address has its network's tenant, site and role. Omitted if there are none.",
      ...noExtraFields,
    },
  ),
)

export const ownLabelSchema = Type.Optional(
  Type.String({ description: 'The slug in a tag of its own; omitted if it has none.' }),
)

/** @returns undefined if it inherits nothing */
export function inheritedOf(thing: Labelled, reads: Reads): Slugs | undefined {
  const values = inheritedValues(thing, reads)
  if (values.length === 0) return undefined
  return Object.fromEntries(
    values.map(([key, value]) => [key, namesOfTag(`${key}=${value}`, { reads }).slug]),
  )
}

export function ownLabelsOf({ tags }: Labelled, reads: Reads): Slugs {
  return Object.fromEntries(labelKeys.map(key => [key, labelOf(tags, key, reads)]))
}

const parameter = (key: LabelKey) =>
  Type.Optional(
    Type.String({
      minLength: 1,
      maxLength: NAME_CHARS_MAX,
      description: `Only what has or inherits this ${key}: its slug or name.`,
    }),
  )

export const labelParameters = {
  tenant: parameter('tenant'),
  site: parameter('site'),
  role: parameter('role'),
}

export function wantedLabelsOf(query: Slugs, reads: Reads): WantedLabel[] {
  return labelKeys.flatMap(key => {
    const text = query[key]
    return text === undefined ? [] : reads.plan.wantedLabel(key, storedValue(key, text, reads))
  })
}
