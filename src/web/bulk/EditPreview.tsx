// Shows what a bulk edit would change, and asks for confirmation.

import { Button } from '@mantine/core'
import { type KeyboardEvent, type ReactNode, useEffect, useRef } from 'react'
import { useKnownLabels } from '../networks/choices'
import { t } from '../ui/i18n'
import { Unbroken } from '../ui/Unbroken'
import { PreviewWarnings } from '../ui/Warnings'
import { differencesOf } from './differences'
import type { Plan } from './plan'
import type { Kind } from './selection'

const ROWS_SHOWN_MAX = 100

type Props = {
  readonly kind: Kind
  readonly plan: Plan
  readonly onConfirm: () => void
  readonly onBack: () => void
}

export function EditPreview({ kind, plan, onConfirm, onBack }: Props): ReactNode {
  const { changes, sameCount, goneCount, warnings } = plan
  const n = changes.length
  const summary = useRef<HTMLParagraphElement>(null)
  // The summary takes the focus, so that a second Enter confirms nothing.
  useEffect(() => summary.current?.focus(), [])
  const empty = <i>{t('empty')}</i>
  const knownLabels = useKnownLabels()
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return
    // Only the preview closes, and the form keeps what was typed.
    event.preventDefault()
    onBack()
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles Escape for all that it contains
    <div className="many-step" tabIndex={-1} onKeyDown={onKeyDown}>
      <p ref={summary} tabIndex={-1}>
        <b>{t('bulkWillChange', { done: n, total: n + sameCount + goneCount })}</b>{' '}
        {sameCount > 0 && t('bulkAlready', { n: sameCount })}{' '}
        {goneCount > 0 && t('bulkGone', { n: goneCount })}
      </p>
      {n > 0 && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: it must be possible to scroll by keyboard
        <section className="many-changes" aria-label={t('bulkPreview')} tabIndex={0}>
          <PreviewWarnings warnings={warnings} />
          <ul>
            {changes.slice(0, ROWS_SHOWN_MAX).map(change => (
              <li key={change.id}>
                <span className="mono">
                  <Unbroken>{change.name}</Unbroken>
                </span>
                {differencesOf(kind, change, knownLabels).map(({ name, label, from, to }) => (
                  <span key={name}>
                    <span className="quiet">{label}: </span>
                    {from || empty} → <b>{to || empty}</b>
                  </span>
                ))}
              </li>
            ))}
          </ul>
          {n > ROWS_SHOWN_MAX && <p className="quiet">{t('andMore', { n: n - ROWS_SHOWN_MAX })}</p>}
        </section>
      )}
      <div className="buttons">
        {n > 0 && <Button onClick={onConfirm}>{t('changeN', { n })}</Button>}
        <Button variant="subtle" onClick={onBack}>
          {t('bulkBack')}
        </Button>
      </div>
    </div>
  )
}
