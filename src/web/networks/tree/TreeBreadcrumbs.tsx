import type { Virtualizer } from '@tanstack/react-virtual'
import { type ReactNode, useMemo } from 'react'
import { Link } from '../../ui/Link'
import type { Row } from './tree'

/** In pixels. The breadcrumbs cover this much of the top of the list. */
const HEIGHT = 28

type Props = {
  readonly rows: readonly Row[]
  readonly virtual: Virtualizer<HTMLDivElement, Element>
}

/** Sticky breadcrumbs that link to the ancestors of the first visible row. */
export function TreeBreadcrumbs({ rows, virtual: virtualizer }: Props): ReactNode {
  const scrollOffset = virtualizer.scrollOffset ?? 0
  const firstIndex =
    scrollOffset <= HEIGHT ? 0 : virtualizer.getVirtualItemForOffset(scrollOffset + HEIGHT)?.index
  const ancestors = useMemo(() => ancestorRows(rows, firstIndex ?? 0), [rows, firstIndex])
  if (ancestors.length === 0) return null
  return (
    <div className="tree-way">
      {ancestors.map(row =>
        row.kind === 'network' ? (
          <Link key={row.key} to={`networks/${row.key}`} className="cut">
            <span className="mono">{row.branch.network.cidr}</span> {row.branch.network.name}
          </Link>
        ) : (
          <b key={row.key}>{row.kind === 'vrf' && row.vrf}</b>
        ),
      )}
    </div>
  )
}

function depthOf(row: Row): number {
  if (row.kind === 'vrf') return -1
  if (row.kind === 'outside') return 0
  return row.kind === 'free' ? row.gap.depth : row.branch.depth
}

function ancestorRows(rows: readonly Row[], firstIndex: number): Row[] {
  const ancestors: Row[] = []
  const firstRow = rows[firstIndex]
  let depth = firstRow && firstIndex > 0 ? depthOf(firstRow) : -1
  for (let index = firstIndex - 1; index >= 0 && depth > -1; index--) {
    const row = rows[index] as Row
    if (depthOf(row) >= depth) continue
    ancestors.unshift(row)
    depth = depthOf(row)
  }
  return ancestors
}
