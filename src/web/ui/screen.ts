import { useSyncExternalStore } from 'react'

/** Layout breakpoints. They must match the style sheets. */
const screens = {
  phone: '(max-width: 720px)',
  narrow: '(max-width: 1039px)',
  small: '(max-width: 1279px)',
} as const

/** Whether the window is at most as wide as this breakpoint. */
export function useScreen(name: keyof typeof screens): boolean {
  const query = matchMedia(screens[name])
  return useSyncExternalStore(
    listener => {
      query.addEventListener('change', listener)
      return () => query.removeEventListener('change', listener)
    },
    () => query.matches,
  )
}
