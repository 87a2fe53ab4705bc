// Lists the addresses that the node would choose for moving hosts.
import type { ReactNode } from 'react'
import { t } from '../ui/i18n'
import { Unbroken } from '../ui/Unbroken'

type Move = {
  readonly id: string
  readonly hostname: string | null
  readonly from: string
  readonly to: string
}

/** @param answers the bodies of the dry runs */
export function describeMoves(answers: readonly { readonly moves?: readonly Move[] }[]): ReactNode {
  const moves = answers.flatMap(answer => answer.moves ?? [])
  if (moves.length === 0) return null
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it must be possible to scroll by keyboard
    <section className="move-targets" aria-label={t('bulkPreview')} tabIndex={0}>
      <p className="quiet">{t('moveTargets')}</p>
      <ul>
        {moves.map(({ id, hostname, from, to }) => (
          <li key={id}>
            {hostname && <span className="cut">{hostname}</span>}
            <span className="mono">
              <Unbroken>{`${from} → ${to}`}</Unbroken>
            </span>
          </li>
        ))}
      </ul>
    </section>
  )
}
