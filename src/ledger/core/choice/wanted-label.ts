// The tenant, site or role that a filter names by its slug or its name.
import { type LabelKey, labelForm } from '../../space/networks/tag-forms.js'
import type { CommandContext } from '../command-context.js'
import { oncePerCommand } from '../read-budget.js'

export type WantedLabel = {
  readonly key: LabelKey
  /** What follows the `=` of its tag. */
  readonly value: string
  /** Whether a tag with this value means the same tenant, site or role. */
  readonly matches: (value: string | null) => boolean
}

/** @param isInUse whether something has exactly this tag. A slug counts more than a name. */
export function wantedLabel(
  context: CommandContext,
  key: LabelKey,
  text: string,
  isInUse: (tag: string) => boolean,
): WantedLabel {
  const { catalogue } = context
  const tag = `${key}=${text}`
  const isSlug = catalogue.tagNamed(tag) !== null || isInUse(tag)
  const wanted = isSlug ? text : (valuesByTitle(context, key).get(text) ?? text)
  const form = labelForm(wanted)
  const isNamed = (value: string) => Boolean(catalogue.tagNamed(`${key}=${value}`)?.details?.title)
  const matches = (value: string | null): boolean => {
    if (value === null || value === wanted) return value !== null
    // Two entries that each have a name are two tenants or sites, however alike their slugs are.
    return labelForm(value) === form && !(isNamed(value) && isNamed(wanted))
  }
  return { key, value: wanted, matches }
}

function valuesByTitle(context: CommandContext, key: LabelKey): ReadonlyMap<unknown, string> {
  return oncePerCommand(context, `titles of ${key}`, () => {
    const tags = context.catalogue.tags().filter(({ name }) => name.startsWith(`${key}=`))
    return new Map(
      tags.reverse().map(({ name, details }) => [details?.title, name.slice(key.length + 1)]),
    )
  })
}
