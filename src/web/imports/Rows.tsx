// The file's rows as a table. Headers show the column mapping, replaced values are struck through, and refused rows can
// be corrected in place.
import { type ReactNode, useRef } from 'react'
import { useLongList } from '../parts/useLongList'
import { t } from '../ui/i18n'
import { useScreen } from '../ui/screen'
import { Unbroken } from '../ui/Unbroken'
import {
  type Column,
  changeChoices,
  type Import,
  type Result,
  type Row,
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

/** The column to flag in a refused row, by row type. The first one that the file has is used. */
const errorColumns: { readonly [type: string]: readonly string[] } = {
  network: ['network', 'address'],
  number: ['vlan'],
  range: ['first', 'address'],
}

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
  return (
    <div className="import-rows" aria-busy={useIsPlanning()}>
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
        <tbody>
          {rows?.map(row => (
            <tr key={`${row.sheet} ${row.row} ${row.type} ${row.value}`} className={row.result}>
              <td className="quiet num" data-title={t('line')}>
                {!isTable && row.sheet !== null && `${row.sheet} `}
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
                  onCorrect={
                    mayChange &&
                    ((column, text) =>
                      changeChoices({ cells: [{ sheet: row.sheet, row: row.row, column, text }] }))
                  }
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
  /** false if the user may not correct cells. */
  readonly onCorrect: false | ((column: string, text: string) => void)
}

function Cells({ row, cells, columns, onCorrect }: CellsProps): ReactNode {
  const faultyField =
    row.result !== 'refused'
      ? undefined
      : (errorColumns[row.type] ?? ['address']).find(use =>
          columns.some(candidate => candidate.use === use),
        )
  const changeOf = ({ title, use }: Column) =>
    row.changes.find(({ field }) => field === use || (use === 'field' && field === title))
  // Unless the columns show all that the reason says, it goes under the faulty column or else the first mapped one.
  // An import of an earlier release has all its clauses in one part.
  const mayHaveMore = row.reason_parts.length === 1 && row.reason?.includes('; ')
  const isShownInline =
    !mayHaveMore &&
    new Set(columns.flatMap(column => changeOf(column) ?? [])).size === row.reason_parts.length
  return columns.map((column, index) => {
    const { title, use } = column
    const text = cells[index] ?? ''
    const change = changeOf(column)
    const showsReason =
      use ===
      (faultyField ??
        columns.find(candidate => candidate.use !== null && candidate.use !== 'none')?.use)
    return (
      <td key={title} data-title={title} className={classOf(use)}>
        {use === faultyField && faultyField !== undefined && onCorrect ? (
          <CellEditor title={title} text={text} onCorrect={value => onCorrect(title, value)} />
        ) : change?.from ? (
          <>
            <del>{change.from}</del> <ins>{change.to}</ins>
          </>
        ) : change ? (
          <ins>{text}</ins>
        ) : (
          text
        )}
        {showsReason && row.reason !== null && !isShownInline && (
          <p className={row.result === 'refused' ? 'wrong-word' : 'quiet small'}>
            <Reason parts={row.reason_parts} />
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

type CellEditorProps = {
  readonly title: string
  readonly text: string
  readonly onCorrect: (text: string) => void
}

function CellEditor({ title, text, onCorrect }: CellEditorProps): ReactNode {
  return (
    <form
      onSubmit={event => {
        event.preventDefault()
        const value = String(new FormData(event.currentTarget).get('text')).trim()
        if (value !== text) onCorrect(value)
      }}
    >
      <input
        name="text"
        aria-label={t('fix', { title })}
        aria-invalid="true"
        defaultValue={text}
        autoComplete="off"
        spellCheck={false}
      />
    </form>
  )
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
