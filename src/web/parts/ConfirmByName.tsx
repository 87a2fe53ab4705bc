// Confirms an irreversible action by having the user type the item's name.
import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { Refusal } from '../api/call'
import { t } from '../look/i18n'
import { Field, type FieldReader, Form } from './Form'

type Props = {
  /** The text that the user must type. */
  readonly name: string
  /** The button's label. */
  readonly button: string
  readonly send: (readField: FieldReader) => Promise<unknown>
  /** Extra form fields. */
  readonly children?: ReactNode
}

export function ConfirmByName({ name, button, send, children }: Props): ReactNode {
  // undefined at first; false only after a cancellation.
  const [isConfirming, setConfirming] = useState<boolean>()
  if (!isConfirming)
    return (
      <Button
        variant="subtle"
        className="wrong-word final"
        // Restore focus after the confirmation is cancelled.
        autoFocus={isConfirming === false}
        onClick={() => setConfirming(true)}
      >
        {button}
      </Button>
    )
  return (
    <Form
      className="edit final"
      button={button}
      onCancel={() => setConfirming(false)}
      send={async readField => {
        // Throwing a Refusal makes the form show the message below the field named 'typed'.
        if (readField('typed') !== name) throw new Refusal(400, t('mustMatch', { name }), 'typed')
        await send(readField)
      }}
    >
      <Field name="typed" label={t('typeToConfirm', { name })} autoFocus />
      {children}
    </Form>
  )
}
