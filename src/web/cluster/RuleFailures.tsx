// Says that a command met a bug in the server, and what is left over from it.
import type { ReactNode } from 'react'
import { now } from '../api/clock'
import { formatTimeOrDay, t } from '../ui/i18n'
import type { Status } from './status'

/** The cluster remembers its last failure for ever, but it is news only for a week. */
const SHOWN_MS = 7 * 86_400_000

export function RuleFailures({ status }: { readonly status: Status }): ReactNode {
  const { last_failure: failure, set_aside: setAside } = status
  const isRecent = failure !== null && now() - Date.parse(failure.at) < SHOWN_MS
  if (!isRecent && setAside.length === 0) return null
  return (
    <section className="waits">
      {isRecent && (
        <p>
          {t('commandMetBug', {
            command: failure.command,
            revision: String(failure.revision),
            time: formatTimeOrDay(failure.at),
          })}
        </p>
      )}
      {setAside.length > 0 && <p>{t('rowsSetAside', { n: setAside.length })}</p>}
    </section>
  )
}
