import type { ReactNode } from 'react'
import { type TextKey, t } from '../ui/i18n'

export type Trouble = {
  /** Element id of the list to scroll to. */
  readonly sectionId: string
  /** The number of affected items, or a text such as "100+" if it exceeds the fetch limit. */
  readonly n: number | string
  /** A translation key. The part of its text in [brackets] becomes the link to the list. */
  readonly text: TextKey
}

type Props = {
  readonly troubles: readonly Trouble[]
  /** Shown when there are no problems. */
  readonly emptyText: TextKey
}

/** A summary of what needs attention. */
export function Troubles({ troubles, emptyText }: Props): ReactNode {
  if (troubles.length === 0) return <h1>{t(emptyText)}</h1>
  return (
    <h1>
      {troubles.map(({ sectionId, n, text }) => {
        const [before, linkText, after] = t(text, { n }).split(/[[\]]/)
        return (
          <span key={text}>
            {before}
            <button
              type="button"
              onClick={() => document.getElementById(sectionId)?.scrollIntoView()}
            >
              {linkText}
            </button>
            {after}{' '}
          </span>
        )
      })}
    </h1>
  )
}
