import type { ReactNode } from 'react'
import { useTruncated } from '../parts/useTruncated'
import { t } from '../ui/i18n'
import type { Page } from './figures'

/** As `useTruncated`, for the first page of a list: once all of it is shown, says so if the node has more. */
export function useListed<T>(
  { rows, next }: Page<T>,
  max: number,
): readonly [readonly T[], ReactNode] {
  const [shown, showAllButton] = useTruncated(rows, max)
  const note = next !== null && <p className="quiet">{t('onlyFirstN', { n: rows.length })}</p>
  return [shown, showAllButton ?? note]
}
