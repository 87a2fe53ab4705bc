// A one-line notice of what was done, with an undo button.
import { type ReactNode, useEffect, useState } from 'react'
import { makeStore } from '../api/store'
import { Icon } from './Icon'
import { t } from './i18n'
import { isField } from './keys'

type Message = {
  readonly text: string
  readonly isError?: boolean
  readonly undo?: Undo | undefined
}
export type Undo = () => Promise<void>

const current = makeStore<Message | null>(null)
export const showNotice = (text: string): void => current.set({ text })
export const showError = (text: string): void => current.set({ text, isError: true })

/** Shows `early` at once, and replaces it with `final` unless it has been closed or replaced by then. */
export async function showNoticeInTwoSteps(early: Message, final: Promise<Message>): Promise<void> {
  current.set(early)
  const message = await final
  if (current.get() === early) current.set(message)
}

const NOTICE_DISPLAY_MS = 8_000
/** Errors stay longer, to give time to read them. */
const ERROR_DISPLAY_MS = 20_000

function undo(): void {
  const work = current.get()?.undo
  current.set(null)
  work?.().catch(error => showError((error as Error).message))
}

/** Renders the current notice, which stays open while hovered or focused. Ctrl-Z triggers its undo. */
export function Notice(): ReactNode {
  const notice = current.use()
  const [isPaused, setPaused] = useState(false)
  useEffect(() => {
    if (!notice) return setPaused(false)
    if (isPaused) return
    const displayMs = notice.isError ? ERROR_DISPLAY_MS : NOTICE_DISPLAY_MS
    const timer = setTimeout(() => current.set(null), displayMs)
    return () => clearTimeout(timer)
  }, [notice, isPaused])
  useEffect(() => {
    const onGlobalKeyDown = (event: KeyboardEvent): void => {
      const hasShortcutModifier =
        (event.ctrlKey || event.metaKey) && !event.shiftKey && !event.altKey
      // In a text field, leave undo to the browser.
      if (
        !hasShortcutModifier ||
        event.key !== 'z' ||
        isField(event.target) ||
        !current.get()?.undo
      )
        return
      event.preventDefault()
      undo()
    }
    addEventListener('keydown', onGlobalKeyDown)
    return () => removeEventListener('keydown', onGlobalKeyDown)
  }, [])
  return (
    <div className="notice" role="status">
      {notice && (
        <p
          className={notice.isError ? 'wrong' : ''}
          onPointerEnter={() => setPaused(true)}
          onPointerLeave={() => setPaused(false)}
          onFocus={() => setPaused(true)}
          onBlur={() => setPaused(false)}
        >
          <span>{notice.text}</span>
          {notice.undo && (
            <button type="button" className="undo" onClick={undo}>
              {t('undo')}
            </button>
          )}
          <button type="button" aria-label={t('close')} onClick={() => current.set(null)}>
            <Icon name="cross" size={14} />
          </button>
        </p>
      )}
    </div>
  )
}
