import { TextInput } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { t } from '../ui/i18n'

type Props = {
  readonly text: string
  readonly onChange: (text: string) => void
  /** The number of choices in the list, and of those that match. */
  readonly shown: number
  readonly total: number
}

/** The search field of a select element. It appears only if there are more choices than the element lists. */
export function ChoiceSearch({ text, onChange, shown, total }: Props): ReactNode {
  const [wasUsed, setUsed] = useState(false)
  if (total <= shown && !wasUsed) return null
  const found = t('nFound', { n: Math.max(total, shown) })
  return (
    <TextInput
      type="search"
      mt={4}
      aria-label={t('search')}
      placeholder={t('search')}
      value={text}
      onChange={event => {
        setUsed(true)
        onChange(event.currentTarget.value)
      }}
      // Enter would submit the form before anything has been chosen.
      onKeyDown={event => event.key === 'Enter' && event.preventDefault()}
      description={
        <span role="status">
          {total > shown ? `${found} · ${t('onlyFirstN', { n: shown })}` : found}
        </span>
      }
      inputWrapperOrder={['input', 'description']}
      autoComplete="off"
      spellCheck={false}
    />
  )
}
