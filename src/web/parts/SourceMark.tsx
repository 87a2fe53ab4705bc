// The import source that owns a network, an address or a reservation, and the mark of an entry that it no longer lists.
import './source-mark.css'
import type { ReactNode } from 'react'
import { exactTime, formatRelativeTime, t } from '../ui/i18n'

type Props = {
  readonly source: string | null | undefined
  readonly missingSince: string | null | undefined
}

/** A short mark for a row of a list. Renders nothing unless the entry is missing. */
export function MissingMark({ source, missingSince }: Props): ReactNode {
  if (!source || !missingSince) return null
  const title = t('sourceMissingSince', { source, time: exactTime(missingSince) })
  return (
    <span className="missing-mark" title={title}>
      {t('missing')}
    </span>
  )
}

/** The source's name, and for a missing entry, when it first went unlisted. */
export function SourceText({ source, missingSince }: Props): ReactNode {
  return (
    <>
      {source}{' '}
      {missingSince && (
        <>
          <MissingMark source={source} missingSince={missingSince} />{' '}
          <span className="soon-word">
            {t('sourceNoticed', { when: formatRelativeTime(missingSince) })}
          </span>
        </>
      )}
    </>
  )
}
