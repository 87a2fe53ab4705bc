// The file's rows as a table. Headers show the column mapping, replaced values are struck through, and every cell can
// be corrected in place.
import { type ReactNode, useRef } from 'react'
import { useLongList } from '../parts/useLongList'
import { t } from '../ui/i18n'
import { useScreen } from '../ui/screen'
import { Unbroken } from '../ui/Unbroken'
import { cellNotesOf, isColumnOf } from './cell-notes'
import { EditableCell, moveBetweenCells } from './EditableCell'
import {
  type Cell,
  type Column,
  changeChoices,
  type Import,
  type Result,
  type Row,
  useCorrections,
  useIsPlanning,
  usePendingChoices,
} from './imports'
import { Reason } from './Reason'

/** The fields that a column can map to, in menu order. The API calls this the column's `use`. */
const targetFields = [
  'address',
  'network',
  'mask',
  'hostname',
  'mac',
  'description',
  'owner',
  'status',
  'location',
  'site',
  'tenant',
  'vlan',
  'gateway',
  'vrf',
  'deviceType',
  'tags',
  'expires',
  'field', // A custom field, named after the column.
  'none',
] as const
type TargetField = (typeof targetFields)[number]
const isTargetField = (use: string): use is TargetField =>
  (targetFields as readonly string[]).includes(use)

type Props = {
  readonly importJob: Import
  /** Shows only rows with this result; null shows all. */
  readonly result: Result | null
  readonly mayChange: boolean
}

export function Rows({ importJob, result, mayChange }: Props): ReactNode {
  const { id, columns, state } = importJob
  const endMarker = useRef<HTMLDivElement>(null)
  const pages = useLongList(
    ['import-rows', state, id, result],
    { path: '/api/v1/imports/{id}/rows', params: { id }, query: { result: result ?? undefined } },
    endMarker,
  )
  const rows = pages?.flat()
  const isTable = columns.length > 0
  const isPhone = useScreen('phone')
  const corrections = useCorrections()
  const firstWithCells = rows?.find(({ cells }) => cells !== null)
  return (
    <div className="import-rows" aria-busy={useIsPlanning()}>
      {mayChange && (
        <p className="quiet small">{t(isTable ? 'importCellsHint' : 'importFileHint')}</p>
      )}
      {isPhone && isTable && mayChange && <ColumnMapping columns={columns} />}
      <table className="plain-list">
        <thead>
          <tr>
            <th scope="col">
              {importJob.kind === 'copy' ? <span className="unseen">{t('line')}</span> : t('line')}
            </th>
            <th scope="col">{t(state === 'planned' ? 'result' : 'importState')}</th>
            {isTable ? (
              columns.map(column => (
                <th key={column.title} scope="col">
                  <ColumnHeader column={column} isEditable={mayChange && !isPhone} />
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
        <tbody onKeyDown={moveBetweenCells}>
          {withKeys(rows ?? []).map(([key, row]) => (
            <tr key={key} className={row.result}>
              <td className="quiet num" data-title={t('line')}>
                {!isTable && row.sheet !== null && `${row.sheet} `}
                {row.row > 0 && row.row}
              </td>
              <td>
                <span className={`result ${row.result}`}>{t(row.result)}</span>
                {state === 'planned' && needsCheck(row, columns) && (
                  <>
                    {' '}
                    <span className="result change">{t('importCheckCell')}</span>
                  </>
                )}
              </td>
              {isTable && row.cells !== null ? (
                <Cells
                  row={row}
                  cells={row.cells}
                  columns={columns}
                  corrections={
                    mayChange &&
                    corrections.filter(one => one.sheet === row.sheet && one.row === row.row)
                  }
                  isFirst={row === firstWithCells}
                />
              ) : (
                <PlainCells row={row} span={Math.max(1, columns.length - 1)} />
              )}
            </tr>
          ))}
        </tbody>
      </table>
      <div ref={endMarker} className="list-end" />
    </div>
  )
}

/** A key outlasts a correction, so that the next cell keeps the focus and its text when the new preview arrives. */
function withKeys(rows: readonly Row[]): [string, Row][] {
  const counts = new Map<string, number>()
  return rows.map(row => {
    const line = `${row.sheet} ${row.row} ${row.cells === null}`
    const count = (counts.get(line) ?? 0) + 1
    counts.set(line, count)
    return [`${line} ${count}`, row]
  })
}

/** Whether a row that is not refused has a faulty cell all the same. */
const needsCheck = (row: Row, columns: readonly Column[]): boolean =>
  row.result !== 'refused' &&
  row.cells !== null &&
  cellNotesOf(row, columns).some(({ isFaulty }) => isFaulty)

/** Phones show no table header, so the column mapping goes above the rows. */
function ColumnMapping({ columns }: Pick<Import, 'columns'>): ReactNode {
  return (
    <details className="meanings">
      <summary>{t('columns')}</summary>
      <div>
        {columns.map(column => (
          <p key={column.title}>
            <ColumnHeader column={column} isEditable />
          </p>
        ))}
      </div>
    </details>
  )
}

type ColumnHeaderProps = {
  readonly column: Column
  /** Whether the user can change the mapping. */
  readonly isEditable: boolean
}

/** The file's column title, above the field it maps to. */
function ColumnHeader({ column, isEditable }: ColumnHeaderProps): ReactNode {
  const { title } = column
  const use = usePendingChoices().columns[title] ?? column.use ?? 'none'
  const label = isTargetField(use) ? t(`use_${use}`) : use
  return (
    <>
      <span className="mono theirs">{title}</span>
      {isEditable ? (
        <select
          aria-label={t('fieldFor', { title })}
          value={use}
          onChange={event => changeChoices({ columns: { [title]: event.currentTarget.value } })}
        >
          {!isTargetField(use) && <option value={use}>{label}</option>}
          {targetFields.map(option => (
            <option key={option} value={option}>
              {t(`use_${option}`)}
            </option>
          ))}
        </select>
      ) : (
        <span className="quiet">{label}</span>
      )}
    </>
  )
}

type CellsProps = {
  readonly row: Row
  readonly cells: readonly string[]
  readonly columns: readonly Column[]
  /** Those of this row; false if the user may not correct cells. */
  readonly corrections: false | readonly Cell[]
  readonly isFirst: boolean
}

function Cells({ row, cells, columns, corrections, isFirst }: CellsProps): ReactNode {
  const notes = cellNotesOf(row, columns)
  const changeOf = (column: Column) => row.changes.find(({ field }) => isColumnOf(column, field))
  // The reason is left out if the columns show all that it says. An import of an earlier release has all its clauses in
  // one part.
  const mayHaveMore = row.reason_parts.length === 1 && row.reason?.includes('; ')
  const isShownInline =
    !mayHaveMore &&
    new Set(columns.flatMap(column => changeOf(column) ?? [])).size === row.reason_parts.length
  return columns.map((column, index) => {
    const { title, use } = column
    const correction = (corrections || []).findLast(one => one.column === title)
    const text = correction?.text ?? cells[index] ?? ''
    const change = changeOf(column)
    const { parts = [], isFaulty = false } = notes[index] ?? {}
    const content = change?.from ? (
      <>
        <del>{change.from}</del> <ins>{change.to}</ins>
      </>
    ) : change ? (
      <ins>{text}</ins>
    ) : (
      text
    )
    const faultClass = row.result === 'refused' ? 'wrong-word' : 'soon-word'
    return (
      <td key={title} data-title={title} className={classOf(use)}>
        {corrections ? (
          <EditableCell
            title={title}
            text={text}
            isFaulty={isFaulty}
            isTabStop={isFirst && index === notes.findIndex(note => !note.isFaulty)}
            onCorrect={corrected =>
              changeChoices({
                cells: [{ sheet: row.sheet, row: row.row, column: title, text: corrected }],
              })
            }
          >
            {content}
          </EditableCell>
        ) : (
          content
        )}
        {parts.length > 0 && (isFaulty || !isShownInline) && (
          <p className={isFaulty ? faultClass : 'quiet small'}>
            <Reason parts={parts} />
          </p>
        )}
      </td>
    )
  })
}

function classOf(use: string | null): string {
  if (use === null || use === 'none') return 'unused'
  return /^(?:address|network|mask|mac|gateway|first|last|clientId)$/.test(use) ? 'mono' : ''
}

/** For the rows whose value does not tell what they are. */
const kindLabels: { readonly [type: string]: Parameters<typeof t>[0] } = {
  zone: 'kindZone',
  record: 'kindRecord',
  tag: 'kindTag',
  field: 'kindField',
  hold: 'held',
  dhcp: 'dhcpPreparedOff',
}

/** Shows an entry that did not come from a table row. */
function PlainCells({ row, span }: { readonly row: Row; readonly span: number }): ReactNode {
  const kind = kindLabels[row.type]
  return (
    <>
      <td>
        {kind && <span className="quiet">{t(kind)} </span>}
        <span className="mono">
          <Unbroken>{row.value}</Unbroken>
        </span>
      </td>
      <td colSpan={span} className={row.result === 'refused' ? 'wrong-word' : 'quiet'}>
        <Reason parts={row.reason_parts} />
      </td>
    </>
  )
}
