// Keeps the preview of what a form would send, so that its warnings or its refusal are read before it is confirmed.
import {
  createContext,
  type FormEvent,
  type RefObject,
  useCallback,
  useContext,
  useEffect,
  useRef,
  useState,
} from 'react'
import { EMPTY_PREVIEW, type Preview, previewOf, withinPatience } from '../api/preview'
import type { Write } from '../api/request'
import { keepingSubmission } from '../api/submission'
import { noteShownWarnings } from '../api/warnings'
import { textOf } from '../ui/Form'
import type { FieldReader, FormProps } from './Form'

/** The requests that a form would send with its current fields. */
export type WritesOf = (readField: FieldReader, form: HTMLFormElement) => Write | readonly Write[]

const TYPED_INPUTS = new Set(['text', 'textarea', 'password', 'email', 'number', 'url'])

/** The `recheck` of the enclosing form, if that has a preview. */
export const RecheckContext = createContext<(() => void) | undefined>(undefined)

/** Renews the form's preview when a field appears, disappears or is given a value. None of these fires a change event. */
export function usePreviewedField(value?: unknown): void {
  const recheck = useContext(RecheckContext)
  // biome-ignore lint/correctness/useExhaustiveDependencies: `recheck` reads the value from the page
  useEffect(() => {
    recheck?.()
    return recheck
  }, [recheck, value])
}

type Asked = {
  /** The requests as JSON. */
  readonly key: string
  readonly aborting: AbortController
  answer: Promise<Preview>
}

type PreviewState = {
  readonly shown: Preview
  /** The form's onChange handler. */
  readonly onChange: (event: FormEvent) => void
  /** Compares the preview with the fields again. */
  readonly recheck: (() => void) | undefined
  /** Waits for the preview. @returns false if it has something to say that was not shown when the form was submitted */
  readonly confirms: (describe: FormProps['describe']) => Promise<boolean>
}

/** @param isBusy whether the form is being sent; its own change then alters what it would send */
export function usePreview(
  form: RefObject<HTMLFormElement | null>,
  writesOf: WritesOf | undefined,
  isBusy: boolean,
): PreviewState {
  const [shown, setShown] = useState(EMPTY_PREVIEW)
  // A new object for each edit, so that the effect below runs.
  const [edit, setEdit] = useState({ isTyping: false })
  const recheck = useCallback(() => setEdit(last => ({ ...last })), [])
  const asked = useRef<Asked>(null)
  const currentWrites = (): readonly Write[] => {
    if (!writesOf || !form.current?.matches(':valid')) return []
    const data = new FormData(form.current)
    return [writesOf(name => textOf(data, name), form.current)].flat()
  }
  const forget = (): void => {
    asked.current?.aborting.abort()
    asked.current = null
    setShown(EMPTY_PREVIEW)
  }
  const ask = (writes: readonly Write[]): Promise<Preview> => {
    const key = JSON.stringify(writes)
    if (asked.current?.key === key) return asked.current.answer
    forget()
    const aborting = new AbortController()
    const preview = previewOf(writes, aborting.signal)
    const question: Asked = { key, aborting, answer: withinPatience(preview) }
    const show = (answer: Preview): void => {
      if (aborting.signal.aborted) return
      question.answer = Promise.resolve(answer)
      setShown(answer)
    }
    // A late answer replaces the warning that there is none.
    void question.answer.then(show).then(() => preview.then(show))
    asked.current = question
    return question.answer
  }
  useEffect(() => {
    if (!writesOf || isBusy) return
    const writes = currentWrites()
    // A half-typed value would only be refused, so typed values are previewed when the form is submitted.
    if (!edit.isTyping) void ask(writes)
    else if (asked.current?.key !== JSON.stringify(writes)) forget()
  })
  // biome-ignore lint/correctness/useExhaustiveDependencies: only when the form closes
  useEffect(() => forget, [])
  return {
    shown,
    onChange: ({ target }) => {
      if (writesOf) setEdit({ isTyping: TYPED_INPUTS.has((target as HTMLInputElement).type) })
    },
    recheck: writesOf && recheck,
    confirms: async describe => {
      const preview = await keepingSubmission(() => ask(currentWrites()))
      // The write itself reports a conflict, so that its form can offer to save again.
      if (preview.refusal?.status === 412) return true
      const description = preview.answers && describe?.(preview.answers)
      const isSilent = !preview.refusal && preview.warnings.length === 0 && !description
      if (!isSilent && preview !== shown) return false
      // A refusal that was shown stops nothing: its cause may be gone, and the node decides again.
      noteShownWarnings(shown.warnings)
      return true
    },
  }
}
