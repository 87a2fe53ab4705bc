import { ActionIcon } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { copy } from '../look/copy'
import { Icon } from '../look/Icon'
import { t } from '../look/words'

/** A command or value with a copy button. */
type Props = {
  readonly text: string
  readonly label?: string
  /** Disables line wrapping. */
  readonly isProgram?: boolean
}

export function Snippet({ text, label, isProgram = false }: Props): ReactNode {
  const [isCopied, setCopied] = useState(false)
  return (
    <figure className={isProgram ? 'snippet program' : 'snippet'} aria-label={label}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls has to be reached by keys, too */}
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
