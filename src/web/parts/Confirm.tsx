// Asks before an action that cannot be undone, and says what goes with it.
import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { type FieldReader, Form } from './Form'
import type { WritesOf } from './usePreview'

export type ConfirmProps = {
  /** The button's label. */
  readonly button: string
  /** What the action takes with it, as a sentence. */
  readonly consequence?: string
  readonly send: (readField: FieldReader) => Promise<unknown>
  /** What `send` would send, for its warnings or its refusal. Null only if its route cannot be previewed. */
  readonly preview: WritesOf | null
  /** Form fields. */
  readonly children?: ReactNode
}

export function Confirm({ button, consequence, send, preview, children }: ConfirmProps): ReactNode {
  // undefined at first; false only after the question has been closed.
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
      preview={preview ?? undefined}
      onCancel={() => setConfirming(false)}
      send={async readField => {
        await send(readField)
        setConfirming(false)
      }}
    >
      {consequence && (
        // The button that had the focus is gone. A field below takes it over, if there is one.
        <p className="consequence" ref={children ? null : focus} tabIndex={-1}>
          {consequence}
        </p>
      )}
      {children}
    </Form>
  )
}

const focus = (element: HTMLElement | null): void => element?.focus()
