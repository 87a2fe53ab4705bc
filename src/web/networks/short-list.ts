import { t } from '../ui/i18n'

const NAMED_MAX = 8

/** "a, b and 5 more". @param count how many there are, if `items` are only the first */
export function shortList(items: readonly string[], count = items.length): string {
  const named = items.slice(0, NAMED_MAX)
  const list = named.join(', ')
  const n = count - named.length
  return n > 0 && named.length > 0 ? t('listAndMore', { list, n }) : list
}
