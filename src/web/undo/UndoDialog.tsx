import { Button } from '@mantine/core'
import { type ReactNode, useEffect, useId, useRef } from 'react'
import { t } from '../ui/i18n'
import { Unbroken } from '../ui/Unbroken'
import { PreviewWarnings } from '../ui/Warnings'
import { openQuestion } from './question'
import './undo.css'

/** Shows the open question of an undo. The frame renders it, because an undo can start on any page. */
export function UndoDialog(): ReactNode {
  const question = openQuestion.use()
  const dialog = useRef<HTMLDialogElement>(null)
  const heading = useRef<HTMLHeadingElement>(null)
  const headingId = useId()
  useEffect(() => {
    if (question === null) return dialog.current?.close()
    dialog.current?.showModal()
    // The heading takes the focus, so that a second Enter confirms nothing.
    heading.current?.focus()
  }, [question])
  return (
    <dialog
      ref={dialog}
      className="undo-dialog"
      aria-labelledby={headingId}
      onCancel={() => question?.answer(false)}
    >
      {question && (
        <>
          <h2 id={headingId} ref={heading} tabIndex={-1}>
            {question.title}
          </h2>
          <Sentences sentences={question.facts} />
          {question.conflicts && (
            // biome-ignore lint/a11y/noNoninteractiveTabindex: a keyboard must be able to scroll a long list
            <ul tabIndex={0}>
              {question.conflicts.map(({ subject, reason }) => (
                <li key={`${subject} ${reason}`}>
                  <b>
                    <Unbroken>{subject}</Unbroken>
                  </b>
                  : <Unbroken>{reason}</Unbroken>
                </li>
              ))}
            </ul>
          )}
          <Sentences sentences={question.consequences} />
          <PreviewWarnings warnings={question.warnings} />
          <div className="buttons">
            {question.button && (
              <Button onClick={() => question.answer(true)}>{question.button}</Button>
            )}
            <Button variant="subtle" onClick={() => question.answer(false)}>
              {t(question.button ? 'cancel' : 'close')}
            </Button>
          </div>
        </>
      )}
    </dialog>
  )
}

type SentencesProps = { readonly sentences: readonly string[] | undefined }

function Sentences({ sentences = [] }: SentencesProps): ReactNode {
  return sentences.map(sentence => <p key={sentence}>{sentence}</p>)
}
