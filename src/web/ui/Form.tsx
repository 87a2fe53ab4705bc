// Shared form logic: one submission at a time, the node's error message, and the button row.
import { Button } from '@mantine/core'
import { type FormEvent, type ReactNode, useEffect, useRef, useState } from 'react'
import { connectionProblem, Refusal } from '../api/call'
import { queryClient } from '../api/client'
import { Submission } from '../api/submission'
import { inWordsOfForm } from './form-labels'
import { t } from './i18n'
import { showError } from './Notice'
import { useFocusBack } from './useFocusBack'

/** @param signal aborted by `cancel` */
type Task = (signal: AbortSignal) => Promise<void>

type SubmitState = {
  /** The node's error response to the last attempt, if it failed. */
  readonly refusal: Refusal | undefined
  readonly isBusy: boolean
  /** The form's onSubmit handler. */
  readonly submit: (event: FormEvent<HTMLFormElement>) => void
  /** Runs a secondary button's action with the same busy and error handling. By default, its form is the one that has the focus. */
  readonly run: (work: Task, form?: HTMLFormElement) => Promise<void>
  /** Withdraws the requests that are under way. Their retries also end when the form is unmounted. */
  readonly cancel: () => void
}

/** @param work receives the form data; if it throws a Refusal, that is stored for display and the input is kept */
export function useSubmit(work: (data: FormData) => Promise<void>): SubmitState {
  const [refusal, setRefusal] = useState<Refusal>()
  const [isBusy, setBusy] = useState(false)
  useFocusBack(isBusy)
  const running = useRef<Submission>(null)
  useEffect(() => () => running.current?.close(), [])
  const run = async (task: Task, submitted?: HTMLFormElement): Promise<void> => {
    if (isBusy) return
    const form = submitted ?? document.activeElement?.closest('form') ?? null
    setBusy(true)
    const submission = new Submission(() => showError(t('stoppedInDoubt')))
    running.current = submission
    try {
      await submission.run(() => task(submission.signal))
      setRefusal(undefined)
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      setRefusal(inWordsOfForm(error, form))
    } finally {
      // The banner says that the node is being tried again, and only an answer takes it away.
      if (submission.isCutShort && connectionProblem.get()) void queryClient.invalidateQueries()
      running.current = null
      setBusy(false)
    }
  }
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault()
    const data = new FormData(event.currentTarget)
    void run(() => work(data), event.currentTarget)
  }
  return { refusal, isBusy, submit, run, cancel: () => running.current?.cancel() }
}

type Props = {
  /** The submit button's label. */
  readonly action: ReactNode
  readonly isBusy: boolean
  readonly onCancel?: (() => void) | undefined
  readonly icon?: ReactNode
  /** Extra buttons. */
  readonly children?: ReactNode
}

export function FormButtons(props: Props): ReactNode {
  const { action, isBusy, onCancel, icon, children } = props
  return (
    <div className="buttons">
      <Button type="submit" disabled={isBusy} rightSection={icon}>
        {action}
      </Button>
      {children}
      {onCancel && (
        <Button variant="subtle" onClick={onCancel}>
          {t('cancel')}
        </Button>
      )}
    </div>
  )
}

/** The trimmed value of a form field. */
export const textOf = (data: FormData, name: string): string => String(data.get(name) ?? '').trim()

/** Keeps an invalid number as text, so the server reports it. NaN would be sent as null and clear the field. */
export function numberOrText(text: string): number | string | null {
  return /^\d+$/.test(text) ? Number(text) : text || null
}

/** Splits a comma-separated list, such as "web, production". Also accepts the full-width comma used in Chinese. */
export function splitList(text: string): string[] {
  return text
    .split(/[,，]/)
    .map(part => part.trim())
    .filter(Boolean)
}
