import { type ReactNode, useState } from 'react'
import { now } from '../api/clock'
import { Field, SelectField } from '../parts/Form'
import { t } from '../ui/i18n'
import { durations, hoursUntil, localMinute } from './durations'

const EXACT = 'exact'

/** A lifetime from now, or an exact date. `chosenHours` reads it. */
export function ExpiryField(): ReactNode {
  const [choice, setChoice] = useState('')
  const lifetimes = durations.map(({ hours, name }) => [String(hours ?? ''), t(name)] as const)
  return (
    <>
      <SelectField
        name="lifetime"
        label={t('until')}
        value={choice}
        onChange={setChoice}
        options={[...lifetimes.toReversed(), [EXACT, t('onExactDate')]]}
      />
      {choice === EXACT && <ExactExpiryField />}
    </>
  )
}

export function ExactExpiryField(): ReactNode {
  return (
    <Field
      name="until"
      type="datetime-local"
      label={t('exactExpiry')}
      min={localMinute(now() + 60_000)}
      max="9999-12-31T00:00"
      required
      autoFocus
    />
  )
}

/** Hours from now; null = never expires. */
export function chosenHours(form: HTMLFormElement): number | null {
  const data = new FormData(form)
  const until = data.get('until')
  return until ? hoursUntil(String(until)) : Number(data.get('lifetime')) || null
}
