import { TextInput } from '@mantine/core'
import type { ReactNode } from 'react'
import { t } from '../ui/i18n'

type Props = { readonly value: string; readonly onChange: (value: string) => void }

/** The filter field above a list. */
export function ListFilter({ value, onChange }: Props): ReactNode {
  return (
    <TextInput
      aria-label={t('filter')}
      placeholder={t('filter')}
      value={value}
      onChange={event => onChange(event.currentTarget.value)}
    />
  )
}
