import type { ReactNode } from 'react'
import { type Source, useSources } from '../imports/sources'
import { useTruncated } from '../parts/useTruncated'
import { exactTime, formatRelativeTime, t } from '../ui/i18n'

const SHOWN_MAX = 6

/** The import sources that have had no successful run within their expected interval. */
export function useStoppedSources(): readonly Source[] {
  return useSources()?.filter(({ overdue }) => overdue) ?? []
}

export function StoppedSources({ sources }: { readonly sources: readonly Source[] }): ReactNode {
  const [shown, showAllButton] = useTruncated(sources, SHOWN_MAX)
  return (
    <section id="sources">
      <h2>{t('sourcesStoppedTitle')}</h2>
      <ul>
        {shown.map(({ name, last_run_at: lastRunAt, failing_since: failingSince }) => (
          <li key={name}>
            <span className="cut grow">{name}</span>
            <span className="soon-word" title={exactTime(failingSince ?? lastRunAt)}>
              {failingSince
                ? t('sourceBeganToFail', { when: formatRelativeTime(failingSince) })
                : t('sourceLastRan', { when: formatRelativeTime(lastRunAt) })}
            </span>
          </li>
        ))}
      </ul>
      {showAllButton}
    </section>
  )
}
