// A one-line notice of what was done, with an undo button.
import { type ReactNode, useEffect, useState } from 'react'
import { makeStore } from '../api/store'
import { Icon } from './Icon'
import { isField } from './keys'
import { t } from './words'

type Message = {
  readonly text: string
  readonly isError?: boolean
  readonly undo?: (() => Promise<void>) | undefined
}
const current = makeStore<Message | null>(null)
export const showNotice = (text: string, undo?: () => Promise<void>): void =>
  current.set({ text, undo })
export const showError = (text: string): void => current.set({ text, isError: true })

/** Errors stay longer, to give time to read them. */
const SHOWN_MS = { done: 8_000, wrong: 20_000 }

function undo(): void {
  const work = current.get()?.undo
  current.set(null)
  work?.().catch(error => showError((error as Error).message))
}

/** Stays open while hovered or focused. */
export function Notice(): ReactNode {
  const notice = current.use()
  const [isPaused, setPaused] = useState(false)
  useEffect(() => {
    if (!notice) return setPaused(false)
    if (isPaused) return
    const timer = setTimeout(() => current.set(null), SHOWN_MS[notice.isError ? 'wrong' : 'done'])
    return () => clearTimeout(timer)
  }, [notice, isPaused])
  useEffect(() => {
    const onGlobalKeyDown = (event: KeyboardEvent): void => {
      const isCommand = (event.ctrlKey || event.metaKey) && !event.shiftKey && !event.altKey
      // In a text field, leave undo to the browser.
      if (!isCommand || event.key !== 'z' || isField(event.target) || !current.get()?.undo) return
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
