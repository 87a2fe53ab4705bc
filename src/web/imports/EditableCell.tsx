// A cell of the preview that the user can correct.
import { type KeyboardEvent, type ReactNode, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { t } from '../ui/i18n'

/** The preview has only this much of a cell. */
const SHOWN_CHARACTERS_MAX = 200

type Props = {
  readonly title: string
  readonly text: string
  /** A faulty cell is always shown as a field. */
  readonly isFaulty: boolean
  /** The other sound cells are reached with the arrow keys, so that Tab leads from fault to fault. */
  readonly isTabStop: boolean
  readonly onCorrect: (text: string) => void
  /** What the cell shows while it is not being edited. */
  readonly children: ReactNode
}

export function EditableCell(props: Props): ReactNode {
  const { title, text, isFaulty, isTabStop, onCorrect, children } = props
  const [draft, setDraft] = useState<string | null>(null)
  const button = useRef<HTMLButtonElement>(null)
  const commit = (): void => {
    if (draft !== null && draft.trim() !== text) onCorrect(draft.trim())
  }
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.nativeEvent.isComposing || (event.key !== 'Enter' && event.key !== 'Escape')) return
    event.preventDefault()
    if (event.key === 'Enter') commit()
    flushSync(() => setDraft(null))
    button.current?.focus()
  }
  if (draft === null && !isFaulty)
    return (
      <button
        ref={button}
        type="button"
        className="import-cell"
        title={t('importEditCell', { title })}
        tabIndex={isTabStop ? 0 : -1}
        onClick={() => setDraft(text)}
      >
        {children}
      </button>
    )
  return (
    <>
      {/* An input would drop the line breaks of a cell. */}
      <textarea
        rows={1}
        aria-label={t('fix', { title })}
        aria-invalid={isFaulty}
        value={draft ?? text}
        ref={isFaulty ? null : focusAtEnd}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        onChange={event => setDraft(event.currentTarget.value)}
        onKeyDown={onKeyDown}
        onFocus={() => setDraft(draft ?? text)}
        onBlur={() => {
          commit()
          setDraft(null)
        }}
      />
      {text.length >= SHOWN_CHARACTERS_MAX && <p className="soon-word">{t('importCellIsCut')}</p>}
    </>
  )
}

function focusAtEnd(field: HTMLTextAreaElement | null): void {
  if (field === null || field === document.activeElement) return
  field.focus()
  field.setSelectionRange(field.value.length, field.value.length)
}

const steps: { readonly [key: string]: readonly [rows: number, columns: number] } = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
}

/** Moves the focus to the next cell that can be corrected. Inside a field, the arrow keys move the caret. */
export function moveBetweenCells(event: KeyboardEvent<HTMLTableSectionElement>): void {
  const step = steps[event.key]
  const cell = event.target instanceof HTMLButtonElement ? event.target.closest('td') : null
  const row = cell?.closest('tr')
  if (!step || !cell || !row) return
  event.preventDefault()
  for (let distance = 1; ; distance++) {
    const nextRow = event.currentTarget.rows[row.sectionRowIndex + distance * step[0]]
    const next = nextRow?.cells[cell.cellIndex + distance * step[1]]
    const control = next?.querySelector<HTMLElement>('button, textarea')
    control?.focus()
    if (control || !nextRow || (!next && step[0] === 0)) return
  }
}
