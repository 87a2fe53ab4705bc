import type { ReactNode } from 'react'
import { percentText } from '../networks/usage-bar'

type Props = { readonly used: number; readonly size: number }

/** A bar that fills from the left, with its percentage. */
export function UsageBar({ used, size }: Props): ReactNode {
  if (size === 0) return null
  const percent = (100 * used) / size
  const backgroundImage = `linear-gradient(90deg, var(--used) ${percent}%, transparent 0)`
  return (
    <span className="fill">
      <span className="strip" style={{ backgroundImage }} />
      <span className="num">{percentText(percent)}</span>
    </span>
  )
}
