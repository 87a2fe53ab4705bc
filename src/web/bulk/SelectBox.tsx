import './many.css'
import { Checkbox } from '@mantine/core'
import { lazy, type MouseEvent, type ReactNode, Suspense } from 'react'
import { currentJob } from './current-job'
import type { Matches } from './SelectAllMatches'
import { clearSelection, type Kind, selectAll, toggle, useSelection } from './selection'

type Props = {
  readonly kind: Kind
  /** A network or allocation id. */
  readonly id: string
  /** The row's label for screen readers. */
  readonly name: string
  /** All row ids in display order, for selecting a range with Shift-click. */
  readonly order?: readonly string[]
  readonly tabIndex?: number
}

/** A row's checkbox. Visible on hover and, through the class `used`, whenever any row is selected. */
export function SelectBox({ kind, id, name, order, tabIndex }: Props): ReactNode {
  const { kind: selectedKind, ids } = useSelection()
  const hasSelection = selectedKind === kind && ids.size > 0
  const onClick = (event: MouseEvent): void => toggle(kind, id, event.shiftKey ? order : undefined)
  return (
    <Checkbox
      className={`select-box${hasSelection ? ' used' : ''}`}
      aria-label={name}
      checked={hasSelection && ids.has(id)}
      onChange={() => {}}
      onClick={onClick}
      tabIndex={tabIndex}
    />
  )
}

type AllProps = {
  readonly kind: Kind
  readonly ids: readonly string[]
  /** The label for screen readers. */
  readonly name: string
}

/** The header checkbox, which selects all listed rows. */
export function SelectAllBox({ kind, ids, name }: AllProps): ReactNode {
  const { kind: selectedKind, ids: selected } = useSelection()
  if (ids.length === 0) return null
  const selectedCount = selectedKind === kind ? selected.size : 0
  const isAll = selectedCount >= ids.length
  return (
    <Checkbox
      className="select-box used"
      aria-label={name}
      checked={isAll}
      indeterminate={selectedCount > 0 && !isAll}
      onChange={() => (isAll ? clearSelection() : selectAll(kind, ids))}
    />
  )
}

const BulkActionBar = lazy(async () => ({
  default: (await import('./BulkActionBar')).BulkActionBar,
}))

type BarProps = {
  readonly kind: Kind
  /** Given if the list has matches that are not loaded. */
  readonly matches?: Matches | undefined
}

/** Lazily loads the bulk action bar once a row is selected. */
export function SelectionBar({ kind, matches }: BarProps): ReactNode {
  const selection = useSelection()
  const hasJob = currentJob.use()?.kind === kind
  const hasSelection = selection.kind === kind && selection.ids.size > 0
  if (!hasSelection && !hasJob) return null
  return (
    <Suspense>
      <BulkActionBar kind={kind} matches={matches} />
    </Suspense>
  )
}
