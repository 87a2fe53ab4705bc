// The file's rows as a table. Headers show the column mapping, replaced values are struck through, and refused rows can
// be corrected in place.
import { type ReactNode, useRef } from 'react'
import { useScreen } from '../look/screen'
import { t } from '../look/words'
import { useLongList } from '../parts/useLongList'
import {
  type Column,
  choose,
  type Import,
  type Result,
  type Row,
  useIsPlanning,
  useWanted,
} from './imports'

/** The fields that a column can map to, in menu order. */
const uses = [
  'address',
  'network',
  'mask',
  'hostname',
  'mac',
  'description',
  'owner',
  'status',
  'location',
  'vlan',
  'gateway',
  'vrf',
  'deviceType',
  'tags',
  'expires',
  'field',
  'none',
] as const
type Use = (typeof uses)[number]
const isUse = (use: string): use is Use => (uses as readonly string[]).includes(use)

/** The column to flag in a refused row, by row type. The first one that the file has is used. */
const faulty: { readonly [type: string]: readonly string[] } = {
  network: ['network', 'address'],
  number: ['vlan'],
  range: ['first', 'address'],
}

type Props = {
  readonly one: Import
  /** null shows all rows. */
  readonly result: Result | null
  readonly mayChange: boolean
}

export function Rows({ one, result, mayChange }: Props): ReactNode {
  const { id, columns, state } = one
  const end = useRef<HTMLDivElement>(null)
  const path = `api/v1/imports/${id}/rows${result === null ? '' : `?result=${result}`}`
  const pages = useLongList<readonly Row[]>(['import-rows', state, path], path, end)
  const rows = pages?.flat()
  const isTable = columns.length > 0
  const isPhone = useScreen('phone')
  return (
    <div className="import-rows" aria-busy={useIsPlanning()}>
      {isPhone && isTable && mayChange && <Meanings columns={columns} />}
      <table className="plain-list">
        <thead>
          <tr>
            <th scope="col">{t('line')}</th>
            <th scope="col">{t(state === 'planned' ? 'willBe' : 'isNow')}</th>
            {isTable ? (
              columns.map(column => (
                <th key={column.title} scope="col">
                  <Head column={column} isOpen={mayChange && !isPhone} />
                </th>
              ))
            ) : (
              <>
                <th scope="col">{t('what')}</th>
                <th scope="col">{t('why')}</th>
              </>
            )}
          </tr>
        </thead>
        <tbody>
          {rows?.map(row => (
            <tr key={`${row.sheet} ${row.row} ${row.type} ${row.value}`} className={row.result}>
              <td className="quiet num" data-title={t('line')}>
                {row.row > 0 && row.row}
              </td>
              <td>
                <span className={`result ${row.result}`}>{t(row.result)}</span>
              </td>
              {isTable && row.cells !== null ? (
                <Cells
                  row={row}
                  cells={row.cells}
                  columns={columns}
                  onMend={
                    mayChange &&
                    ((column, text) =>
                      choose({ cells: [{ sheet: row.sheet, row: row.row, column, text }] }))
                  }
                />
              ) : (
                <Plain row={row} span={Math.max(1, columns.length - 1)} />
              )}
            </tr>
          ))}
        </tbody>
      </table>
      <div ref={end} className="list-end" />
    </div>
  )
}

/** Phones show no table header, so the column mapping goes above the rows. */
function Meanings({ columns }: Pick<Import, 'columns'>): ReactNode {
  return (
    <details className="meanings">
      <summary>{t('columns')}</summary>
      <div>
        {columns.map(column => (
          <p key={column.title}>
            <Head column={column} isOpen />
          </p>
        ))}
      </div>
    </details>
  )
}

type HeadProps = {
  readonly column: Column
  /** Whether the user can change the mapping. */
  readonly isOpen: boolean
}

/** The file's column title, above the field it maps to. */
function Head({ column, isOpen }: HeadProps): ReactNode {
  const { title } = column
  const use = useWanted().columns[title] ?? column.use ?? 'none'
  const known = isUse(use) ? t(`use_${use}`) : use
  return (
    <>
      <span className="mono theirs">{title}</span>
      {isOpen ? (
        <select
          aria-label={t('meaningOf', { title })}
          value={use}
          onChange={event => choose({ columns: { [title]: event.currentTarget.value } })}
        >
          {!isUse(use) && <option value={use}>{known}</option>}
          {uses.map(one => (
            <option key={one} value={one}>
              {t(`use_${one}`)}
            </option>
          ))}
        </select>
      ) : (
        <span className="quiet">{known}</span>
      )}
    </>
  )
}

type CellsProps = {
  readonly row: Row
  readonly cells: readonly string[]
  readonly columns: readonly Column[]
  readonly onMend: false | ((column: string, text: string) => void)
}

function Cells({ row, cells, columns, onMend }: CellsProps): ReactNode {
  const wrong =
    row.result !== 'refused'
      ? undefined
      : (faulty[row.type] ?? ['address']).find(use => columns.some(one => one.use === use))
  const changeOf = ({ title, use }: Column) =>
    row.changes.find(({ field }) => field === use || (use === 'field' && field === title))
  // If no column shows the change, the reason goes under the faulty column or else the first mapped one.
  const isShownInline = row.changes.length > 0 && columns.some(column => changeOf(column))
  return columns.map((column, at) => {
    const { title, use } = column
    const text = cells[at] ?? ''
    const change = changeOf(column)
    const isFirst =
      use === (wrong ?? columns.find(one => one.use !== null && one.use !== 'none')?.use)
    return (
      <td key={title} data-title={title} className={classOf(use)}>
        {use === wrong && wrong !== undefined && onMend ? (
          <Mend title={title} text={text} onMend={value => onMend(title, value)} />
        ) : change?.from ? (
          <>
            <del>{change.from}</del> <ins>{change.to}</ins>
          </>
        ) : change ? (
          <ins>{text}</ins>
        ) : (
          text
        )}
        {isFirst && row.reason !== null && !isShownInline && (
          <p className={row.result === 'refused' ? 'wrong-word' : 'quiet small'}>{row.reason}</p>
        )}
      </td>
    )
  })
}

function classOf(use: string | null): string {
  if (use === null || use === 'none') return 'unused'
  return /^(?:address|network|mask|mac|gateway|first|last|clientId)$/.test(use) ? 'mono' : ''
}

type MendProps = {
  readonly title: string
  readonly text: string
  readonly onMend: (text: string) => void
}

function Mend({ title, text, onMend }: MendProps): ReactNode {
  return (
    <form
      onSubmit={event => {
        event.preventDefault()
        const value = String(new FormData(event.currentTarget).get('text')).trim()
        if (value !== text) onMend(value)
      }}
    >
      <input
        name="text"
        aria-label={t('mend', { title })}
        aria-invalid="true"
        defaultValue={text}
        autoComplete="off"
        spellCheck={false}
      />
    </form>
  )
}

/** Shows an entry that did not come from a table row. */
function Plain({ row, span }: { readonly row: Row; readonly span: number }): ReactNode {
  return (
    <>
      <td className="mono">{row.value}</td>
      <td colSpan={span} className={row.result === 'refused' ? 'wrong-word' : 'quiet'}>
        {row.reason}
      </td>
    </>
  )
}
