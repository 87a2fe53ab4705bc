// The table itself. Only the rows in view are rendered, and the next page is asked for near the end.
import { useVirtualizer } from '@tanstack/react-virtual'
import { type ReactNode, useEffect, useMemo, useRef } from 'react'
import { useChangeable } from '../api/rights'
import { SelectAllBox, SelectBox } from '../bulk/SelectBox'
import { t } from '../ui/i18n'
import { useScreen } from '../ui/screen'
import { addressText, type Column, type Row } from './columns'
import { isEditable } from './matches'
import { changeView } from './view'

const ROW_HEIGHT = { wide: 30, phone: 44 }
const ROWS_AHEAD = 40

type Props = {
  readonly rows: readonly Row[]
  readonly total: number
  readonly columns: readonly Column[]
  readonly sort: string
  /** Whether the rows are still those of the view before. */
  readonly isStale: boolean
  /** null while no page can be asked for. */
  readonly loadMore: (() => unknown) | null
}

export function Rows({ rows, total, columns, sort, isStale, loadMore }: Props): ReactNode {
  const scroller = useRef<HTMLDivElement>(null)
  const height = useScreen('phone') ? ROW_HEIGHT.phone : ROW_HEIGHT.wide
  const virtualizer = useVirtualizer({
    count: rows.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => height,
    overscan: 8,
  })
  // biome-ignore lint/correctness/useExhaustiveDependencies: the virtualizer keeps the heights that it was told
  useEffect(() => virtualizer.measure(), [height])
  const items = virtualizer.getVirtualItems()
  const isNearEnd = (items.at(-1)?.index ?? 0) + ROWS_AHEAD >= rows.length
  useEffect(() => {
    if (isNearEnd) loadMore?.()
  }, [isNearEnd, loadMore])
  useEffect(() => {
    if (isStale) scroller.current?.scrollTo({ top: 0 })
  }, [isStale])
  const ids = useChangeable(useMemo(() => rows.filter(isEditable).map(row => row.id), [rows]))
  const gridTemplateColumns = columns.map(({ width }) => width).join(' ')
  return (
    <div className="table-scroll" ref={scroller}>
      <table aria-label={t('addresses')} aria-rowcount={total + 1} aria-busy={isStale}>
        <thead>
          <tr aria-rowindex={1} style={{ gridTemplateColumns }}>
            {columns.map(column => (
              <Heading key={column.name} column={column} sort={sort}>
                {column.name === 'ip' && !isStale && (
                  <SelectAllBox
                    kind="address"
                    ids={ids}
                    hasMore={rows.length < total}
                    name={t('tableSelectLoaded', { n: ids.length })}
                  />
                )}
              </Heading>
            ))}
          </tr>
        </thead>
        <tbody style={{ height: virtualizer.getTotalSize(), paddingTop: items[0]?.start }}>
          {items.map(({ index }) => {
            const row = rows[index] as Row
            return (
              <tr key={row.id} aria-rowindex={index + 2} style={{ gridTemplateColumns, height }}>
                {columns.map(({ name, cell }) => (
                  <td key={name}>
                    {name === 'ip' && !isStale && ids.includes(row.id) && (
                      <SelectBox kind="address" id={row.id} name={addressText(row)} order={ids} />
                    )}
                    {cell(row)}
                  </td>
                ))}
              </tr>
            )
          })}
        </tbody>
      </table>
    </div>
  )
}

type HeadingProps = { readonly column: Column; readonly sort: string; readonly children: ReactNode }

function Heading({ column: { name, title, isSortable }, sort, children }: HeadingProps): ReactNode {
  const direction = sort === name ? 'ascending' : sort === `-${name}` ? 'descending' : undefined
  const toggle = () => changeView({ sort: sort === name ? `-${name}` : name })
  return (
    <th scope="col" aria-sort={direction}>
      {children}
      {isSortable ? (
        <button type="button" onClick={toggle}>
          {title}
          <span aria-hidden="true">
            {direction ? { ascending: '↑', descending: '↓' }[direction] : '↕'}
          </span>
        </button>
      ) : (
        <span className="cut">{title}</span>
      )}
    </th>
  )
}
