// Words what a bulk edit changes in one row, as the console shows those fields elsewhere.
import type { Api } from '../api/types'
import { isLabelRemoval, namedLabelKeys, plainTags, statusText } from '../networks/labels'
import { PREFIX } from '../parts/customValues'
import { t } from '../ui/i18n'
import type { RowChange, Values } from './batches'
import { fields } from './fields'
import type { Kind } from './selection'

type Difference = {
  readonly name: string
  readonly label: string
  readonly from: string
  readonly to: string
}

export function differencesOf(
  kind: Kind,
  { before, after }: RowChange,
  known: Api.NetworkLabels | undefined,
): Difference[] {
  const textOf = (name: string, value: unknown): string => {
    if (name === 'status') return statusText(String(value ?? 'active'))
    const key = namedLabelKeys.find(labelKey => labelKey === name)
    return (key && known?.[key].find(({ slug }) => slug === value)?.name) ?? valueText(value)
  }
  const own = fields[kind]
    .filter(([name]) => name in after)
    .map(([name, label]) => ({
      name,
      label: t(label),
      from: textOf(name, before[name]),
      to: textOf(name, after[name]),
    }))
  const custom = Object.entries(after.custom_fields ?? {}).map(([name, value]) => ({
    name: PREFIX + name,
    label: name,
    from: valueText((before.custom_fields as Values | undefined)?.[name]),
    to: valueText(value),
  }))
  return [...own, ...custom, ...('tags' in after ? [tagDifference(before, after)] : [])]
}

function valueText(value: unknown): string {
  return typeof value === 'boolean' ? t(value ? 'yes' : 'no') : String(value ?? '')
}

/** The tags in which labels are stored appear only if the edit adds or removes them. */
function tagDifference(before: Values, after: Values): Difference {
  const oldTags = (before.tags ?? []) as readonly string[]
  const newTags = (after.tags as readonly string[]).filter(tag => !isLabelRemoval(tag))
  const textOf = (tags: readonly string[], others: readonly string[]): string =>
    tags.filter(tag => !others.includes(tag) || plainTags([tag]).length > 0).join(', ')
  return {
    name: 'tags',
    label: t('tags'),
    from: textOf(oldTags, newTags),
    to: textOf(newTags, oldTags),
  }
}
