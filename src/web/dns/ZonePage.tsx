// One zone: its records, and the names that its addresses publish.
import { Button, TextInput } from '@mantine/core'
import { type ReactNode, useMemo, useRef, useState } from 'react'
import { useMay } from '../api/rights'
import { useHasPermission } from '../api/session'
import type { Api } from '../api/types'
import { ActionButton } from '../parts/ActionButton'
import { type Column, List } from '../parts/List'
import { SummaryPage } from '../parts/Page'
import { useData } from '../parts/useData'
import { useDebounced } from '../parts/useDebounced'
import { useLongList } from '../parts/useLongList'
import { useTruncated } from '../parts/useTruncated'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { useQueryParam } from '../ui/route'
import { namesKeyOf } from './name-changes'
import { RecordPanel } from './RecordPanel'
import {
  type DnsRecord,
  deleteRecord,
  filterRecords,
  isDelegation,
  recordDeletionOf,
  shownValueOf,
  sortRecords,
} from './records'
import { ServerNote } from './ServerNote'
import { KeyPanel, NewKeyPanel, ZoneKeys } from './ZoneKeys'
import { EditZone } from './ZonePanel'
import { recordsKey, type Zone } from './zones'

const RECORDS_SHOWN = 50
const DEBOUNCE_MS = 150
/** The most that the node takes. */
const FILTER_LENGTH_MAX = 200

type Props = { readonly zone: Zone; readonly listening: readonly string[] }

export function ZonePage({ zone, listening }: Props): ReactNode {
  const [mayEdit, mayManage] = [useHasPermission('update'), useMay('manage', { zone: zone.name })]
  const [task, setTask] = useState<'edit' | 'record' | 'key' | DnsRecord | Api.ListedZoneKey>()
  const edited = typeof task === 'object' && 'data' in task ? task : undefined
  const openKey = typeof task === 'object' && 'types' in task ? task : undefined
  const endMarker = useRef<HTMLDivElement>(null)
  const [typed, setTyped] = useQueryParam('q')
  const filter = useDebounced(typed.trim().slice(0, FILTER_LENGTH_MAX), DEBOUNCE_MS)
  const params = { name: zone.name }
  const records = useData([...recordsKey, zone.id], {
    path: '/api/v1/zones/{name}/records',
    params,
  })
  const names = useLongList(
    namesKeyOf(zone, filter),
    { path: '/api/v1/zones/{name}/names', params, query: { sort: 'name', q: filter || undefined } },
    endMarker,
  )?.flat()
  const sorted = useMemo(() => sortRecords(records ?? []), [records])
  const noMatch = filter !== '' && t('nothingMatches', { filter })
  const [shown, showAllButton] = useTruncated(filterRecords(sorted, filter), RECORDS_SHOWN)
  const close = (): void => setTask(undefined)
  const [first] = names ?? []
  return (
    <SummaryPage
      title={zone.name}
      headline={zone.name}
      panel={
        (task === 'edit' && mayEdit && <EditZone zone={zone} onClose={close} />) ||
        (task === 'key' && mayManage && <NewKeyPanel zone={zone} onClose={close} />) ||
        (openKey && mayManage && (
          <KeyPanel key={openKey.id} zone={zone} zoneKey={openKey} onClose={close} />
        )) ||
        ((task === 'record' || edited) && mayManage && (
          <RecordPanel
            key={`${edited?.id} ${edited?.revision}`}
            zone={zone}
            record={edited}
            onClose={close}
          />
        ))
      }
    >
      <p className="way">
        <Link to="dns">{t('dnsZones')}</Link>
        {zone.is_reverse && <span className="quiet">{t('dnsReverseZone')}</span>}
        {zone.networks.map(cidr => (
          <span key={cidr} className="quiet mono">
            {cidr}
          </span>
        ))}
        {zone.vrf !== 'default' && <span className="quiet">{`${t('vrf')} ${zone.vrf}`}</span>}
        {mayEdit && (
          <button type="button" className="word-button" onClick={() => setTask('edit')}>
            {t('edit')}
          </button>
        )}
      </p>
      <ServerNote
        listening={listening}
        question={first ? `${first.name} ${first.type}` : `${zone.name} SOA`}
      />
      {zone.left_out_records.map(({ id, name, type, reason }) => (
        <p key={id} className="soon-word">
          {t('dnsLeftOut', { record: `${name} ${type}`, reason })}
        </p>
      ))}
      <TextInput
        className="dns-filter"
        aria-label={t('filter')}
        placeholder={t('dnsFilter')}
        leftSection={<Icon name="filter" size={14} />}
        value={typed}
        onChange={event => setTyped(event.currentTarget.value)}
        onKeyDown={event => event.key === 'Escape' && setTyped('')}
      />
      <div className="dns-heading">
        <h2>{t('dnsRecords')}</h2>
        {mayManage && (
          <Button leftSection={<Icon name="plus" />} onClick={() => setTask('record')}>
            {t('dnsNewRecord')}
          </Button>
        )}
      </div>
      {records && shown.length === 0 && <p className="quiet">{noMatch || t('dnsNoRecords')}</p>}
      {shown.length > 0 && (
        <List
          label={t('dnsRecords')}
          className="dns-list"
          rows={shown}
          columns={recordColumns(zone, mayManage ? setTask : undefined)}
          isSelected={({ id }) => id === edited?.id}
          keyOf={({ id }) => id}
        />
      )}
      {showAllButton}
      <ZoneKeys
        zone={zone}
        open={mayManage ? key => setTask(key === 'new' ? 'key' : key) : undefined}
      />
      <div className="dns-heading">
        <h2>{t('dnsNames')}</h2>
      </div>
      {!(records && names) && <Loading />}
      {names?.length === 0 && <p className="quiet">{noMatch || t('dnsNoNames')}</p>}
      {names && first && (
        <List
          label={t('dnsNames')}
          className="dns-list"
          rows={names}
          columns={columnsFor(zone, linkToAddress, ({ data }) => data)}
          keyOf={({ allocation_id: id }) => id}
        />
      )}
      <div ref={endMarker} className="list-end" />
    </SummaryPage>
  )
}

const columnsFor = <Row extends { readonly type: string; readonly ttl?: number | null }>(
  zone: Zone,
  name: (row: Row) => ReactNode,
  value: (row: Row) => ReactNode,
): Column<Row>[] => [
  { title: t('name'), cell: name },
  { title: t('type'), cellClass: 'quiet', cell: ({ type }) => type },
  {
    title: t('dnsTtlShort'),
    cellClass: 'right num',
    cell: ({ ttl }) =>
      ttl ?? (
        <span className="quiet" title={t('dnsTtlOfZone')}>
          {zone.ttl}
        </span>
      ),
  },
  { title: t('dnsData'), cellClass: 'mono', cell: value },
]

/** @param edit undefined for a user who may only read */
function recordColumns(zone: Zone, edit?: (record: DnsRecord) => void): Column<DnsRecord>[] {
  const nameOf = (record: DnsRecord): ReactNode => (
    <>
      {edit ? (
        <button type="button" className="row-link" onClick={() => edit(record)}>
          {record.name}
        </button>
      ) : (
        record.name
      )}
      {isDelegation(record) && (
        <>
          {' '}
          <span className="dns-delegated">{t('dnsDelegated')}</span>
        </>
      )}
    </>
  )
  return [...columnsFor(zone, nameOf, shownValueOf), ...(edit ? [deleteColumn()] : [])]
}

const linkToAddress = ({ name, network_id: network, ip }: Api.PublishedName): ReactNode => (
  <Link to={`networks/${network}?a=${ip}`} className="row-link">
    {name}
  </Link>
)

const deleteColumn = (): Column<DnsRecord> => ({
  title: t('delete'),
  cellClass: 'right deed',
  cell: record => (
    <ActionButton
      variant="subtle"
      preview={() => recordDeletionOf(record)}
      work={() => deleteRecord(record)}
    >
      {t('delete')}
      <span className="unseen">{` ${record.name} ${record.type} ${shownValueOf(record)}`}</span>
    </ActionButton>
  ),
})
