// The node's warnings: those of writes stand over every page until they are dismissed.
import { ActionIcon, Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { openWarnings, type Warning } from '../api/warnings'
import { useSentences } from '../errors/useSentences'
import { Icon } from './Icon'
import { t } from './i18n'
import { Unbroken } from './Unbroken'

export function WarningText({ warning }: { readonly warning: Warning }): ReactNode {
  const text = useSentences()(`warning.${warning.code}`, warning.details ?? {}, warning.message)
  return <Unbroken>{text}</Unbroken>
}

type PreviewProps = { readonly warnings: readonly Warning[] | undefined }

/** The warnings of a change that is not confirmed yet. */
export function PreviewWarnings({ warnings = [] }: PreviewProps): ReactNode {
  if (warnings.length === 0) return null
  return (
    <div className="preview-warnings" role="alert">
      {warnings.map(warning => (
        <p key={warning.message}>
          <WarningText warning={warning} />
        </p>
      ))}
    </div>
  )
}

export function Warnings(): ReactNode {
  const warnings = openWarnings.use()
  if (warnings.length === 0) return null
  const dismiss = (warning: Warning): void =>
    openWarnings.set(warnings.filter(each => each !== warning))
  return (
    <section className="warnings" aria-label={t('warnings')}>
      <div role="alert">
        {warnings.map(warning => (
          <p key={warning.message}>
            <span>
              <WarningText warning={warning} />
            </span>
            <ActionIcon aria-label={t('dismissWarning')} onClick={() => dismiss(warning)}>
              <Icon name="cross" size={14} />
            </ActionIcon>
          </p>
        ))}
      </div>
      {warnings.length > 1 && (
        <Button variant="default" onClick={() => openWarnings.set([])}>
          {t('dismissWarnings', { n: warnings.length })}
        </Button>
      )}
    </section>
  )
}
