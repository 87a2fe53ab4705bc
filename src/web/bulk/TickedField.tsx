// A field of the bulk edit form, which counts only while it is ticked. Typing or choosing ticks it.
import { Checkbox } from '@mantine/core'
import { type ReactNode, useId, useState } from 'react'
import { LabelSuggestions } from '../networks/LabelSuggestions'
import { namedLabelKeys } from '../networks/labels'
import { Field, SelectField } from '../parts/Form'
import { t } from '../ui/i18n'

export type Choices = readonly (readonly [value: string, text: string])[]

/** The empty value clears a field, so "unchanged" needs another one. No option has a line break. */
const UNCHANGED = '\n'

type Props = {
  readonly name: string
  readonly label: string
  /** The type of a custom field, by which `changedValues` parses it. */
  readonly kind?: string
  readonly choices: Choices | undefined
  readonly isTicked: boolean
  readonly onTick: (isOn: boolean) => void
}

export function TickedField(props: Props): ReactNode {
  const { name, label, kind = 'text', choices, isTicked, onTick } = props
  const id = useId()
  const [chosen, setChosen] = useState(choices?.[0]?.[0] ?? '')
  const labelKey = namedLabelKeys.find(key => key === name)
  const field = { name, label, 'data-kind': kind }
  return (
    <div className="ticked-field">
      <Checkbox
        aria-label={t('changeField', { name: label })}
        checked={isTicked}
        onChange={event => onTick(event.currentTarget.checked)}
      />
      {choices ? (
        <SelectField
          {...field}
          value={isTicked ? chosen : UNCHANGED}
          options={[[UNCHANGED, t('unchanged')], ...choices]}
          onChange={value => {
            onTick(value !== UNCHANGED)
            if (value !== UNCHANGED) setChosen(value)
          }}
        />
      ) : (
        <Field
          {...field}
          id={id}
          type={kind === 'date' ? 'date' : 'text'}
          // What a blank input means: a ticked field is cleared, an unticked one is unchanged.
          placeholder={t(isTicked ? 'empty' : 'unchanged')}
          onInput={() => onTick(true)}
          list={labelKey && `${id}known`}
        />
      )}
      {labelKey && <LabelSuggestions id={`${id}known`} label={labelKey} />}
    </div>
  )
}
