import { Button } from '@mantine/core'
import { type ReactNode, useCallback, useRef, useState } from 'react'
import { type FieldReader, Form, type FormProps } from '../parts/Form'
import type { WritesOf } from '../parts/usePreview'
import { FormPopover } from '../ui/FormPopover'

type Props = {
  readonly label: string
  /** Follows the label for screen readers, where each row of a list has such a button. */
  readonly subject?: string
  readonly variant?: 'default' | 'subtle'
  readonly question: string
  readonly work: (readField: FieldReader) => Promise<void>
  /** What `work` would send, for its warnings or its refusal. Null only if its route cannot be previewed. */
  readonly preview: WritesOf | null
  readonly describe?: FormProps['describe']
  /** Form fields, of which one takes the focus. */
  readonly children?: ReactNode
  /** A field that leaves the focus on the question. */
  readonly option?: ReactNode
}

/** A button that says what it would do, and does it only when that is confirmed. */
export function AskFirst(props: Props): ReactNode {
  const { label, subject, variant = 'default', question, work, preview, children, option } = props
  const [isAsking, setAsking] = useState(false)
  const button = useRef<HTMLButtonElement>(null)
  const anchor = useCallback(() => button.current, [])
  // The question takes the focus, so that a second Enter confirms nothing.
  const focus = useCallback((element: HTMLElement | null) => element?.focus(), [])
  const close = (): void => setAsking(false)
  return (
    <>
      <Button
        ref={button}
        variant={variant}
        aria-expanded={isAsking}
        onClick={() => setAsking(true)}
      >
        {label}
        {subject && <span className="unseen"> {subject}</span>}
      </Button>
      {isAsking && (
        <FormPopover anchor={anchor} label={label} onClose={close}>
          <Form
            className="give-out"
            button={label}
            preview={preview ?? undefined}
            describe={props.describe}
            onCancel={close}
            send={readField => work(readField).then(close)}
          >
            <p ref={children ? null : focus} tabIndex={-1} className="question">
              {question}
            </p>
            {children}
            {option}
          </Form>
        </FormPopover>
      )}
    </>
  )
}
