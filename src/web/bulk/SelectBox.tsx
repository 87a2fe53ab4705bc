import './many.css'
import { Checkbox } from '@mantine/core'
import { lazy, type MouseEvent, type ReactNode, Suspense } from 'react'
import { t } from '../ui/i18n'
import { currentJob } from './current-job'
import type { Matches } from './SelectAllMatches'
import {
  clearSelection,
  type Kind,
  type Listing,
  selectAll,
  toggle,
  useSelection,
  useSelectionWithin,
} from './selection'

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
  /** Whether the list has more rows than are loaded. */
  readonly hasMore: boolean
}

/** The header checkbox, which selects the loaded rows. It looks complete only if no match is left. */
export function SelectAllBox({ kind, ids, name, hasMore }: AllProps): ReactNode {
  const { kind: selectedKind, ids: selected, leftOut } = useSelection()
  if (ids.length === 0) return null
  const hasSelection = selectedKind === kind && selected.size > 0
  const hasAllLoaded = hasSelection && ids.every(id => selected.has(id))
  const isAll = hasAllLoaded && (!hasMore || leftOut !== undefined)
  return (
    <Checkbox
      className="select-box used"
      aria-label={hasMore ? t('tableSelectLoaded', { n: ids.length }) : name}
      checked={isAll}
      indeterminate={hasSelection && !isAll}
      onChange={() => (hasAllLoaded ? clearSelection() : selectAll(kind, ids))}
    />
  )
}

const BulkActionBar = lazy(async () => ({
  default: (await import('./BulkActionBar')).BulkActionBar,
}))

type BarProps = {
  readonly kind: Kind
  readonly listing: Listing
  /** Given if the list has matches that are not loaded. */
  readonly matches?: Matches | undefined
}

/** Keeps the selection within the list, and lazily loads the bulk action bar once a row is selected. */
export function SelectionBar({ kind, listing, matches }: BarProps): ReactNode {
  useSelectionWithin(kind, listing)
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
