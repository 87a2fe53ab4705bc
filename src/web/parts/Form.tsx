// A form that shows the server's error below the relevant field and keeps the user's input.
import {
  Checkbox,
  Textarea,
  type TextareaProps,
  TextInput,
  type TextInputProps,
} from '@mantine/core'
import { type FormEvent, type ReactNode, useContext, useEffect, useId, useRef } from 'react'
import { FormButtons, textOf, useSubmit } from '../ui/Form'
import { inWordsOfForm } from '../ui/form-labels'
import { PreviewWarnings } from '../ui/Warnings'
import { FieldErrorContext, fieldErrorOf } from './field-error'
import { RecheckContext, usePreview, usePreviewedField, type WritesOf } from './usePreview'

/** Returns the trimmed value of the named field. */
export type FieldReader = (name: string) => string

export type FormProps = {
  /**
   * Handles the submission. If it throws a Refusal (an error response), the form shows the message.
   * @param signal aborted by Cancel
   */
  readonly send: (
    readField: FieldReader,
    form: HTMLFormElement,
    signal: AbortSignal,
  ) => Promise<unknown>
  /** What `send` would send. The form then shows the node's warnings or refusal before it is confirmed. */
  readonly preview?: WritesOf | undefined
  /** Says what the writes would do, from the answers of their preview. If it says something, that is seen before they are sent. */
  readonly describe?: ((answers: readonly object[]) => ReactNode) | undefined
  /** Is given the fields as the form first shows them, to tell later which of them the user has changed. */
  readonly onOpen?: (readField: FieldReader, form: HTMLFormElement) => void
  /** Says why the form cannot succeed, in place of any refusal. */
  readonly problem?: string | undefined
  /** The submit button's label. */
  readonly button: ReactNode
  readonly onCancel?: () => void
  readonly className?: string
  /** Extra buttons, after the submit button. */
  readonly others?: ReactNode
  readonly children: ReactNode
}

export function Form(props: FormProps): ReactNode {
  const { send, preview, describe, problem, button, onCancel, className, others, children } = props
  const form = useRef<HTMLFormElement>(null)
  const onOpen = useRef(props.onOpen)
  useEffect(() => {
    if (!onOpen.current || !form.current) return
    const data = new FormData(form.current)
    onOpen.current(name => textOf(data, name), form.current)
  }, [])
  // Only `run` is used, which takes its own task, so the hook's default task is empty.
  const { refusal: lastRefusal, isBusy, run, cancel: withdraw } = useSubmit(async () => {})
  const { shown, onChange, recheck, confirms } = usePreview(form, preview, isBusy)
  const refusal = lastRefusal ?? (shown.refusal && inWordsOfForm(shown.refusal, form.current))
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const element = event.currentTarget
    const data = new FormData(element)
    void run(async signal => {
      if (preview && !(await confirms(describe))) return
      await send(name => textOf(data, name), element, signal)
    }, element)
  }
  const cancel = (): void => {
    withdraw()
    onCancel?.()
  }
  const fieldError = fieldErrorOf(refusal, form.current)
  const message = problem ?? (fieldError ? undefined : refusal?.message)
  return (
    <form ref={form} className={className ?? 'edit'} onSubmit={submit} onChange={onChange}>
      <RecheckContext value={recheck}>
        <FieldErrorContext value={fieldError}>{children}</FieldErrorContext>
      </RecheckContext>
      {shown.answers && describe?.(shown.answers)}
      <PreviewWarnings warnings={shown.warnings} />
      {message && (
        <p className="wrong-word" role="alert">
          {message}
        </p>
      )}
      <FormButtons action={button} isBusy={isBusy} onCancel={onCancel && cancel}>
        {others}
      </FormButtons>
    </form>
  )
}

type FieldProps = TextInputProps & { readonly name: string }

export function Field({ name, ...inputProps }: FieldProps): ReactNode {
  const fieldError = useContext(FieldErrorContext)
  usePreviewedField(inputProps.value)
  return (
    <TextInput
      name={name}
      error={fieldError?.field === name && fieldError.message}
      errorProps={{ role: 'alert' }}
      data-shows-error
      autoComplete="off"
      spellCheck={false}
      withAsterisk={false}
      {...inputProps}
    />
  )
}

/** A field of several lines. */
export function LinesField(props: TextareaProps & { readonly name: string }): ReactNode {
  const fieldError = useContext(FieldErrorContext)
  const error = fieldError?.field === props.name && fieldError.message
  usePreviewedField(props.value)
  return <Textarea data-shows-error error={error} spellCheck={false} {...props} />
}

type ChoiceProps = {
  readonly name?: string
  readonly label: string
  readonly options: readonly (readonly [value: string, text: string])[]
  readonly value?: string
  readonly defaultValue?: string | undefined
  readonly required?: boolean
  readonly autoFocus?: boolean
  readonly onChange?: (value: string) => void
  /** A field that searches the choices. */
  readonly search?: ReactNode
  /** Passed to the select element, for code that reads the form. */
  readonly [dataAttributes: `data-${string}`]: string
}

/** A labelled select element. */
export function SelectField(props: ChoiceProps): ReactNode {
  const { name, label, options, value, defaultValue, onChange, search, ...dataAttributes } = props
  const fieldError = useContext(FieldErrorContext)
  const id = useId()
  // A select has only a value that is among its options, which may be loaded later.
  usePreviewedField(JSON.stringify([value, options.map(([option]) => option)]))
  const isError = name !== undefined && fieldError?.field === name
  return (
    <div className="choice">
      <label htmlFor={id}>{label}</label>
      <select
        id={id}
        name={name}
        data-shows-error
        {...dataAttributes}
        value={value}
        defaultValue={defaultValue}
        onChange={event => onChange?.(event.currentTarget.value)}
      >
        {options.map(([option, text]) => (
          <option key={option} value={option}>
            {text}
          </option>
        ))}
      </select>
      {search}
      {isError && <p className="wrong-word">{fieldError.message}</p>}
    </div>
  )
}

type TickProps = {
  readonly name: string
  readonly label: ReactNode
  readonly value?: string
  readonly isOn?: boolean | undefined
  readonly autoFocus?: boolean
}

/** An uncontrolled checkbox. */
export function CheckboxField({ isOn = false, ...inputProps }: TickProps): ReactNode {
  usePreviewedField()
  return <Checkbox {...inputProps} defaultChecked={isOn} />
}

/** A refused value must not stay folded away. */
export function openIfWrong(details: HTMLDetailsElement): () => void {
  const observer = new MutationObserver(() => {
    if (details.querySelector('[aria-invalid="true"]')) details.open = true
  })
  observer.observe(details, { subtree: true, attributeFilter: ['aria-invalid'] })
  return () => observer.disconnect()
}
