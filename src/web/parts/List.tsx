import type { KeyboardEvent, ReactNode } from 'react'

export type Column<Row> = {
  readonly title: string
  readonly cell: (row: Row) => ReactNode
  /** CSS classes for the column's cells, such as "mono" or "right num". */
  readonly looks?: string
}

type Props<Row> = {
  readonly label: string
  readonly className?: string
  readonly rows: readonly Row[]
  readonly columns: readonly Column<Row>[]
  readonly keyOf: (row: Row) => string | number
  readonly isPicked?: (row: Row) => boolean
}

/** A table. On a phone, each row's cells are stacked and prefixed with their column titles. */
export function List<Row>(props: Props<Row>): ReactNode {
  const { label, className = '', rows, columns, keyOf, isPicked } = props
  return (
    <table className={`plain-list ${className}`} aria-label={label}>
      <thead>
        <tr>
          {columns.map(({ title, looks }) => (
            <th key={title} className={looks?.includes('right') ? 'right' : ''} scope="col">
              {/* Action columns need no visible header. */}
              <span className={looks?.includes('deed') ? 'unseen' : ''}>{title}</span>
            </th>
          ))}
        </tr>
      </thead>
      <tbody onKeyDown={walk}>
        {rows.map(row => (
          <tr key={keyOf(row)} className={isPicked?.(row) ? 'picked' : ''}>
            {columns.map(({ title, cell, looks }) => (
              <td key={title} className={looks} data-title={title}>
                {cell(row)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  )
}

const steps: { readonly [key: string]: number } = { ArrowDown: 1, ArrowUp: -1 }

/** Moves focus between rows with the arrow keys. */
function walk(event: KeyboardEvent<HTMLElement>): void {
  const links = [...event.currentTarget.querySelectorAll<HTMLElement>('.row-link')]
  const at = links.indexOf(event.target as HTMLElement)
  const next = at < 0 ? undefined : links[at + (steps[event.key] ?? 0)]
  if (!next || next === event.target) return
  event.preventDefault()
  next.focus()
}
