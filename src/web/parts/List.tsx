import type { KeyboardEvent, ReactNode } from 'react'
import { Unbroken } from '../ui/Unbroken'

export type Column<Row> = {
  readonly title: string
  readonly cell: (row: Row) => ReactNode
  /** CSS classes for the column's cells, such as "mono" or "right num". */
  readonly cellClass?: string
}

type Props<Row> = {
  readonly label: string
  readonly className?: string
  readonly rows: readonly Row[]
  readonly columns: readonly Column<Row>[]
  readonly keyOf: (row: Row) => string | number
  readonly isSelected?: (row: Row) => boolean
}

/** A table. On a phone, each row's cells are stacked and prefixed with their column titles. */
export function List<Row>(props: Props<Row>): ReactNode {
  const { label, className = '', rows, columns, keyOf, isSelected } = props
  return (
    <table className={`plain-list ${className}`} aria-label={label}>
      <thead>
        <tr>
          {columns.map(({ title, cellClass }) => (
            <th key={title} className={cellClass?.includes('right') ? 'right' : ''} scope="col">
              {/* Button columns (class `deed`) have a header only for screen readers. */}
              <span className={cellClass?.includes('deed') ? 'unseen' : ''}>{title}</span>
            </th>
          ))}
        </tr>
      </thead>
      <tbody onKeyDown={moveFocus}>
        {rows.map(row => (
          <tr key={keyOf(row)} className={isSelected?.(row) ? 'picked' : ''}>
            {columns.map(({ title, cell, cellClass }) => (
              <td key={title} className={cellClass} data-title={title}>
                {withUnbrokenAddresses(cell(row))}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

const withUnbrokenAddresses = (content: ReactNode): ReactNode =>
  typeof content === 'string' ? <Unbroken>{content}</Unbroken> : content

const rowOffsetByKey: { readonly [key: string]: number } = { ArrowDown: 1, ArrowUp: -1 }

/** Moves focus between rows with the arrow keys. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const links = [...event.currentTarget.querySelectorAll<HTMLElement>('.row-link')]
  const index = links.indexOf(event.target as HTMLElement)
  const next = index < 0 ? undefined : links[index + (rowOffsetByKey[event.key] ?? 0)]
  if (!next || next === event.target) return
  event.preventDefault()
  next.focus()
}
