// The tenant, site or role that a filter names by its slug or its name.
import {
  DEFINED_NAME_VERSION,
  DISTINCT_LABELS_VERSION,
} from '../../declarations/command-versions.js'
import { formWithoutSymbols, type LabelKey, labelFormAt } from '../../space/networks/tag-forms.js'
import type { CommandContext } from '../command-context.js'
import { oncePerCommand } from '../read-budget.js'

export type WantedLabel = {
  readonly key: LabelKey
  /** What follows the `=` of its tag. */
  readonly value: string
  /** The `labelForm` of every value that matches is among these. Indexes are keyed by it. */
  readonly forms: readonly string[]
  /** Before `DISTINCT_LABELS_VERSION`, the forms come from `formWithoutSymbols` instead. */
  readonly ignoresSymbols?: boolean
  /** Whether a tag with this value means the same tenant, site or role. */
  readonly matches: (value: string | null) => boolean
}

/** @param isInUse whether something has exactly this tag, which matters only before `DEFINED_NAME_VERSION` */
export function wantedLabel(
  context: CommandContext,
  key: LabelKey,
  text: string,
  isInUse: (tag: string) => boolean,
): WantedLabel {
  if (context.version < DEFINED_NAME_VERSION) return preferTagInUse(context, key, text, isInUse)
  const formOf = labelFormAt(context.version)
  const labels = context.catalogue.definedLabels(key, context.version)
  const defined = labels.find(text)
  const spellings = defined === null ? [text] : [defined.value, defined.name]
  const forms = [...new Set(spellings.map(formOf))]
  const matches = (value: string | null): boolean =>
    value !== null && forms.includes(formOf(value)) && labels.find(value) === defined
  const ignoresSymbols = context.version < DISTINCT_LABELS_VERSION
  return { key, value: defined?.value ?? text, forms, ignoresSymbols, matches }
}

/** Equal for all values that mean the same tenant, site or role. */
export function labelGroupOf(context: CommandContext, key: LabelKey, value: string): string {
  return labelFormAt(context.version)(wantedLabel(context, key, value, () => true).value)
}

function preferTagInUse(
  context: CommandContext,
  key: LabelKey,
  text: string,
  isInUse: (tag: string) => boolean,
): WantedLabel {
  const { catalogue } = context
  const tag = `${key}=${text}`
  const isSlug = catalogue.tagNamed(tag) !== null || isInUse(tag)
  const wanted = isSlug ? text : (valuesByTitle(context, key).get(text) ?? text)
  const form = formWithoutSymbols(wanted)
  const isNamed = (value: string) => Boolean(catalogue.tagNamed(`${key}=${value}`)?.details?.title)
  const matches = (value: string | null): boolean => {
    if (value === null || value === wanted) return value !== null
    // Two entries that each have a name are two tenants or sites, however alike their slugs are.
    return formWithoutSymbols(value) === form && !(isNamed(value) && isNamed(wanted))
  }
  return { key, value: wanted, forms: [form], ignoresSymbols: true, matches }
}

function valuesByTitle(context: CommandContext, key: LabelKey): ReadonlyMap<unknown, string> {
  return oncePerCommand(context, `titles of ${key}`, () => {
    const tags = context.catalogue.tags().filter(({ name }) => name.startsWith(`${key}=`))
    return new Map(
      tags.reverse().map(({ name, details }) => [details?.title, name.slice(key.length + 1)]),
    )
  })
}
