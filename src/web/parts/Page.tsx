// The layout of the pages other than the network view: a headline, a list, and a panel for the selected item.
import { Unbroken } from '../ui/Unbroken'
import './parts.css'
import { ActionIcon } from '@mantine/core'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'

type Props = {
  readonly title: string
  /** The headline, which summarizes the page's state. */
  readonly headline: ReactNode
  /** Shown beside the list, or as a bottom sheet on a phone. */
  readonly panel?: ReactNode
  readonly children: ReactNode
}

export function SummaryPage({ title, headline, panel, children }: Props): ReactNode {
  return (
    <div className="sentence-page">
      <title>{`${title} · ipam`}</title>
      <div className="sentence-main">
        <h1>{headline}</h1>
        {children}
      </div>
      {panel}
    </div>
  )
}

type PanelProps = {
  readonly title: string
  /** Shows the title in the monospace font. */
  readonly isMono?: boolean
  readonly onClose: () => void
  readonly children: ReactNode
}

/** A side panel. Closes on Escape and restores the previous focus. */
export function Panel({ title, isMono, onClose, children }: PanelProps): ReactNode {
  const panelRef = useRef<HTMLElement>(null)
  // Read during the first render, before a field inside takes focus.
  const [previousFocus] = useState(() => document.activeElement as HTMLElement | null)
  useEffect(() => {
    if (!panelRef.current?.contains(document.activeElement)) panelRef.current?.focus()
    return () => previousFocus?.focus()
  }, [previousFocus])
  return (
    <aside
      ref={panelRef}
      className="panel"
      aria-label={title}
      tabIndex={-1}
      onKeyDown={event => event.key === 'Escape' && onClose()}
    >
      <header>
        <h2 className={isMono ? 'mono' : ''}>
          <Unbroken>{title}</Unbroken>
        </h2>
        <ActionIcon aria-label={t('close')} onClick={onClose}>
          <Icon name="cross" />
        </ActionIcon>
      </header>
      {children}
    </aside>
  )
}
