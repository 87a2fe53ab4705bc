import type { AnchorHTMLAttributes, MouseEvent, ReactNode } from 'react'
import { navigate } from './route'

type Props = AnchorHTMLAttributes<HTMLAnchorElement> & {
  readonly to: string
  readonly children: ReactNode
}

/** A link within the console. Clicks with a modifier key are left to the browser, such as to open a new tab. */
export function Link({ to, children, ...anchorProps }: Props): ReactNode {
  const follow = (event: MouseEvent): void => {
    if (event.button !== 0 || event.metaKey || event.ctrlKey || event.shiftKey || event.altKey)
      return
    event.preventDefault()
    navigate(to)
  }
  return (
    <a href={to || '.'} {...anchorProps} onClick={follow}>
      {children}
    </a>
  )
}
