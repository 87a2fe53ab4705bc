import { ActionIcon } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { copy } from '../ui/copy'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'

type Props = {
  readonly text: string
  readonly label?: string
  /** Disables line wrapping. */
  readonly isCode?: boolean
}

/** A command or value with a copy button. */
export function Snippet({ text, label, isCode = false }: Props): ReactNode {
  const [isCopied, setCopied] = useState(false)
  return (
    <figure className={isCode ? 'snippet program' : 'snippet'} aria-label={label}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard */}
      <pre className="mono" tabIndex={0}>
        {text}
      </pre>
      <ActionIcon
        aria-label={label ? `${t('copy')}: ${label}` : t('copy')}
        title={t('copy')}
        onClick={async () => setCopied(await copy(text))}
      >
        {isCopied ? '✓' : <Icon name="copy" />}
      </ActionIcon>
    </figure>
  )
}
