import { type ReactNode, useState } from 'react'
import { t } from '../look/words'

/** Returns the first `max` items and a button that reveals the rest. */
export function useShort<T>(all: readonly T[], max: number): readonly [readonly T[], ReactNode] {
  const [isWhole, setWhole] = useState(false)
  if (isWhole || all.length <= max) return [all, null]
  return [
    all.slice(0, max),
    <button key="rest" type="button" className="rest" onClick={() => setWhole(true)}>
      {t('showN', { n: all.length })}
    </button>,
  ]
}
