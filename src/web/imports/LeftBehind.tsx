// What another DHCP server did and we would not, for the import and for the take-over.
import './left-behind.css'
import type { ReactNode } from 'react'
import type { Api } from '../api/types'
import { useTruncated } from '../parts/useTruncated'
import { t } from '../ui/i18n'
import { Reason } from './Reason'

const SHOWN_MAX = 20
const headings = [
  ['restriction', 'lostRestrictions'],
  ['no-router', 'lostRouters'],
  ['difference', 'lostOthers'],
] as const

type Props = { readonly entries: readonly Api.LeftBehind[] }

export function LeftBehind({ entries }: Props): ReactNode {
  return headings.map(([kind, heading]) => {
    const ofKind = entries.filter(entry => entry.kind === kind)
    return (
      ofKind.length > 0 && (
        <details key={kind} className={`left-behind ${kind}`} open>
          <summary>{t(heading, { n: ofKind.length })}</summary>
          <Entries entries={ofKind} />
        </details>
      )
    )
  })
}

function Entries({ entries }: Props): ReactNode {
  const [shown, showAllButton] = useTruncated([...entries.entries()], SHOWN_MAX)
  return (
    <>
      <ul>
        {shown.map(([key, { file, row, statement, effect_parts, networks, hosts }]) => (
          <li key={key}>
            {statement && <p className="mono">{statement}</p>}
            <p>
              <Reason parts={effect_parts} />
            </p>
            <p className="quiet small">
              {[
                file,
                row && `${t('line')} ${row}`,
                networks?.join(', ') ?? t('lostEverywhere'),
                ...hosts.map(({ name, mac, ip }) => [name, mac, ip].filter(Boolean).join(' ')),
              ]
                .filter(Boolean)
                .join(' · ')}
            </p>
          </li>
        ))}
      </ul>
      {showAllButton}
    </>
  )
}
