// Confirms an irreversible action by having the user type the item's name.
import type { ReactNode } from 'react'
import { Refusal } from '../api/call'
import { t } from '../ui/i18n'
import { Confirm, type ConfirmProps } from './Confirm'
import { Field } from './Form'

type Props = ConfirmProps & {
  /** The text that the user must type. */
  readonly name: string
}

export function ConfirmByName({ name, send, children, ...question }: Props): ReactNode {
  return (
    <Confirm
      {...question}
      send={async readField => {
        // Throwing a Refusal makes the form show the message below the field named 'typed'.
        if (readField('typed') !== name) throw new Refusal(400, t('mustMatch', { name }), 'typed')
        await send(readField)
      }}
    >
      <Field name="typed" label={t('typeToConfirm', { name })} autoFocus />
      {children}
    </Confirm>
  )
}
