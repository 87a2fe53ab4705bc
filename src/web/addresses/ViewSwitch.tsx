import type { ReactNode } from 'react'
import { t } from '../ui/i18n'

export type View = 'grid' | 'list' | 'seen'
type Props = { readonly view: View; readonly onView: (view: View) => void }

/** Switches between grid, list and what scans saw. A wide screen shows the list beside the grid too. */
export function ViewSwitch({ view, onView }: Props): ReactNode {
  return (
    <span className="view-switch">
      {(['grid', 'list', 'seen'] as const).map(name => (
        <button key={name} type="button" aria-pressed={view === name} onClick={() => onView(name)}>
          {t(name === 'seen' ? 'seenTab' : name)}
        </button>
      ))}
    </span>
  )
}
