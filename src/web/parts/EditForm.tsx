// The form for every edit. It sends only the changed fields, with the revision at which it was opened.
import { type ReactNode, useRef } from 'react'
import type { Write } from '../api/request'
import { t } from '../ui/i18n'
import { changedFields } from './changed-fields'
import { type FieldReader, Form, type FormProps } from './Form'
import { type Edit, type Save, useEdit } from './useEdit'

type Props<Row, Fields> = Pick<FormProps, 'onCancel' | 'className' | 'others'> & {
  /** The object as the page knows it now; null or undefined once it is gone. */
  readonly of: Row | null | undefined
  /** Returns all fields as the API takes them. It also runs when the form opens, to tell later what has changed. */
  readonly read: (readField: FieldReader, form: HTMLFormElement) => Fields
  /** Replaces that first reading, for a form whose fields appear or fill in later. */
  readonly before?: (opened: Row) => Fields
  readonly save: Save<Row, Partial<Fields>>
  /** What `save` would send, for its warnings or its refusal. */
  readonly preview?: (changes: Partial<Fields>, edit: Edit<Row>) => Write | readonly Write[]
  /** Runs after a save, and also if there was nothing to save. */
  readonly onDone?: () => void
  /** The submit button's label; Save by default. */
  readonly button?: ReactNode
  /** The fields, filled from the object as it was when the form opened. */
  readonly children: (opened: Row) => ReactNode
}

export function EditForm<Row extends object, Fields extends object>(
  props: Props<Row, Fields>,
): ReactNode {
  const { of, read, before, save, preview, onDone, button, children, ...others } = props
  const editing = useEdit(of)
  const saved = useRef<Fields>(null)
  const changesOf = (entered: Fields): Partial<Fields> =>
    changedFields(saved.current ?? entered, entered)
  const writesOf = (readField: FieldReader, form: HTMLFormElement): Write | readonly Write[] => {
    const changes = changesOf(read(readField, form))
    const isSent = !editing.isGone && Object.keys(changes).length > 0
    return preview && isSent ? preview(changes, editing.edit()) : []
  }
  return (
    <Form
      {...others}
      button={button ?? t('save')}
      problem={editing.isGone ? t('editedIsGone') : undefined}
      preview={preview && writesOf}
      onOpen={(readField, form) => {
        saved.current = before?.(editing.opened) ?? read(readField, form)
      }}
      send={async (readField, form) => {
        const entered = read(readField, form)
        await editing.save(changesOf(entered), save)
        saved.current = entered
        onDone?.()
      }}
    >
      {children(editing.opened)}
    </Form>
  )
}
