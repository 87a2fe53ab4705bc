import { type ReactNode, useState } from 'react'
import { t } from '../ui/i18n'

/** Returns the first `max` items and a button that reveals the rest. */
export function useTruncated<T>(
  all: readonly T[],
  max: number,
): readonly [readonly T[], ReactNode] {
  const [isExpanded, setExpanded] = useState(false)
  if (isExpanded || all.length <= max) return [all, null]
  return [
    all.slice(0, max),
    <button key="rest" type="button" className="rest" onClick={() => setExpanded(true)}>
      {t('showN', { n: all.length })}
    </button>,
  ]
}
