import type { ReactNode } from 'react'
import { t } from '../look/i18n'

export type View = 'grid' | 'list'
type Props = { readonly view: View; readonly onView: (view: View) => void }

/** Switches between grid and list. A wide screen shows the list beside the grid too. */
export function ViewSwitch({ view, onView }: Props): ReactNode {
  return (
    <span className="view-switch">
      {(['grid', 'list'] as const).map(name => (
        <button key={name} type="button" aria-pressed={view === name} onClick={() => onView(name)}>
          {t(name)}
        </button>
      ))}
    </span>
  )
}
