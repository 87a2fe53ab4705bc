// The columns of the table, named as the API names the fields.

import { Fragment, type ReactNode } from 'react'
import { stateNames } from '../addresses/States'
import type { Api } from '../api/types'
import { useKnownLabels } from '../networks/choices'
import { parseAddress } from '../networks/cidr'
import { LabelText } from '../networks/LabelText'
import { useNetwork } from '../networks/tree/tree-query'
import { PREFIX } from '../parts/customValues'
import type { Counts } from '../sightings/sightings'
import { VerdictAt } from '../sightings/Verdicts'
import { exactTime, formatRelativeTime, type TextKey, t } from '../ui/i18n'
import { Link } from '../ui/Link'

export type Row = Api.ListedAddress

export type Column = {
  readonly name: string
  readonly title: string
  /** A track of the grid. */
  readonly width: string
  readonly isSortable?: true
  readonly cell: (row: Row) => ReactNode
}

const DEFAULT_COLUMNS = 'hostname,state,verdict,vrf,network,owner,description,expires_at'
const TEXT_WIDTH = 'minmax(110px, 1fr)'

const text = (value: string | null): ReactNode => (
  <span className="cut" title={value ?? undefined}>
    {value}
  </span>
)
const time = (at: string | null): ReactNode =>
  at && <span title={exactTime(at)}>{formatRelativeTime(at)}</span>

export const addressText = ({ ip, end_ip }: Row): string => (end_ip ? `${ip}–${end_ip}` : ip)

function addressCell(row: Row): ReactNode {
  const title = addressText(row)
  // On a phone a long address wraps, between its groups.
  const address = (
    <span className="mono table-address" title={title}>
      {Array.from(title.matchAll(/.+?(?:[:–]+|$)/g), part => (
        <Fragment key={part.index}>
          {part.index > 0 && <wbr />}
          {part[0]}
        </Fragment>
      ))}
    </span>
  )
  // An address outside every network has no page to open.
  if (row.network === null) return address
  return <Link to={`networks/${row.network_id}?a=${row.ip}`}>{address}</Link>
}

function networkCell({ network }: Row): ReactNode {
  return network ? <span className="mono">{network}</span> : text(t('tableOutside'))
}

type LabelProps = { readonly row: Row; readonly label: keyof Api.LabelNames }

function LabelCell({ row, label }: LabelProps): ReactNode {
  const inherited = row.inherited?.[label]
  const slug = inherited ?? row[label]
  const known = useKnownLabels()?.[label].find(each => each.slug === slug)
  return (
    <span className="cut">
      <LabelText
        name={known?.name ?? slug}
        isInherited={inherited !== undefined}
        site={label === 'site' ? slug : undefined}
        tabIndex={-1}
      />
    </span>
  )
}

function VerdictCell({ row }: { readonly row: Row }): ReactNode {
  const network = useNetwork(row.network_id)
  return <VerdictAt network={network} address={parseAddress(row.ip)?.value ?? 0n} />
}

/** Wide enough for the longest of these texts, so that no address is cut. */
function widthFor(texts: readonly string[], marginPx: number): string {
  const length = texts.reduce((longest, each) => Math.max(longest, each.length), 15)
  return `calc(${length} * var(--letter) + ${marginPx}px)`
}

/** The address comes first. @param rows those that are loaded */
export function allColumns(
  rows: readonly Row[],
  fieldNames: readonly string[],
  scanned: readonly Counts[],
): Column[] {
  const column = (name: string, title: TextKey, width: string, cell: Column['cell']): Column => ({
    ...{ name, width, cell },
    title: t(title),
  })
  const sortable = (each: Column): Column => ({ ...each, isSortable: true })
  const networks = rows.map(row => row.network ?? '')
  const addressWidth = `var(--address-width, ${widthFor(rows.map(addressText), 56)})`
  const scannedIds = new Set(scanned.map(counts => counts.network_id))
  const verdict = column(
    'verdict',
    'verdict',
    '160px',
    row => scannedIds.has(row.network_id ?? '') && !row.end_ip && <VerdictCell row={row} />,
  )
  return [
    sortable(column('ip', 'address', addressWidth, addressCell)),
    sortable(column('hostname', 'hostName', 'minmax(170px, 2fr)', row => text(row.hostname))),
    column('state', 'state', '110px', row => text(t(stateNames[row.dhcp ? 'lease' : row.state]))),
    ...(scanned.length > 0 ? [verdict] : []),
    column('vrf', 'vrf', TEXT_WIDTH, row => text(row.vrf)),
    column('network', 'network', widthFor(networks, 12), networkCell),
    ...(['site', 'tenant', 'role'] as const).map(key =>
      column(key, key, TEXT_WIDTH, row => <LabelCell row={row} label={key} />),
    ),
    column('mac_address', 'mac', widthFor(['00:00:00:00:00:00'], 12), row => (
      <span className="mono">{row.mac_address}</span>
    )),
    sortable(column('owner', 'owner', TEXT_WIDTH, row => text(row.owner))),
    column('description', 'description', 'minmax(150px, 2fr)', row => text(row.description)),
    column('tags', 'tags', TEXT_WIDTH, row => text(row.tags.join(', '))),
    sortable(column('allocated_at', 'since', '130px', row => time(row.allocated_at))),
    sortable(column('expires_at', 'until', '130px', row => time(row.expires_at))),
    ...fieldNames.map(customColumn),
  ]
}

function customColumn(name: string): Column {
  const cell = ({ custom_fields: values }: Row): ReactNode => {
    const value = Object.hasOwn(values, name) ? values[name] : ''
    return text(typeof value === 'boolean' ? t(value ? 'yes' : 'no') : String(value))
  }
  return { name: PREFIX + name, title: name, width: TEXT_WIDTH, cell }
}

/** @param chosen the view's `columns` */
export function shownNames(chosen: string): readonly string[] {
  return [...new Set(['ip', ...(chosen || DEFAULT_COLUMNS).split(',')])]
}
