import { useEffect, useRef } from 'react'

/** Handlers by key. A handler returns false to leave the event unhandled. */
type Keys = { readonly [key: string]: () => unknown }

/** Page-wide shortcuts. Ignored while the user types in a field, or if a component has already handled the key. */
export function useKeys(keys: Keys): void {
  const latestKeys = useRef(keys)
  latestKeys.current = keys
  useEffect(() => {
    const onGlobalKeyDown = (event: KeyboardEvent): void => {
      const { key, target, ctrlKey, metaKey, altKey } = event
      // Many keyboard layouts need AltGr for brackets, and some systems report it as Ctrl+Alt.
      const hasModifier = (ctrlKey || metaKey || altKey) && !event.getModifierState('AltGraph')
      if (event.defaultPrevented || hasModifier || isField(target)) return
      if (document.querySelector('dialog[open], [role="menu"]')) return
      const handler = latestKeys.current[key]
      if (handler && handler() !== false) event.preventDefault()
    }
    addEventListener('keydown', onGlobalKeyDown)
    return () => removeEventListener('keydown', onGlobalKeyDown)
  }, [])
}

export const isField = (target: EventTarget | null): boolean =>
  target instanceof Element && target.closest('input, textarea, select') !== null
