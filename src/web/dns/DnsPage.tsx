// The zones that the nodes answer for.
import './dns.css'
import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { useHasPermission } from '../api/session'
import { type Column, List } from '../parts/List'
import { ListFilter } from '../parts/ListFilter'
import { MissingPanel } from '../parts/Missing'
import { SummaryPage } from '../parts/Page'
import { useSearchText } from '../parts/search-text'
import { PAGE_SIZE } from '../parts/usePagedList'
import { Icon } from '../ui/Icon'
import { formatCount, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { navigate, type PageProps } from '../ui/route'
import { Unbroken } from '../ui/Unbroken'
import { ServerNote } from './ServerNote'
import { ZonePage } from './ZonePage'
import { NewZone } from './ZonePanel'
import { pageOf, useZone, useZoneSummary, useZones, type Zone } from './zones'

/** @param props.subpath `new`, or `zones/` and a zone's name */
export function DnsPage({ subpath }: PageProps): ReactNode {
  const summary = useZoneSummary()
  const name = /^zones\/(.+)/.exec(subpath)?.[1]
  // A zone for part of a /24 may have a slash in its name; no other character of a name is escaped.
  const zone = useZone(name?.replaceAll('%2F', '/'))
  if (!summary || zone === undefined) return <Loading />
  const { listening, total = summary.zones.length } = summary
  if (zone) return <ZonePage key={zone.id} zone={zone} listening={listening} />
  return <ZoneList subpath={subpath} listening={listening} total={total} />
}

type ListProps = PageProps & { readonly listening: readonly string[]; readonly total: number }

function ZoneList({ subpath, listening, total }: ListProps): ReactNode {
  const mayCreate = useHasPermission('update')
  const [filter, setFilter] = useState('')
  const { zones, moreButton } = useZones(useSearchText(filter))
  if (!zones) return <Loading />
  return (
    <SummaryPage
      title={t('dns')}
      headline={total > 0 ? t('dnsZonesSentence', { n: total }) : t('dnsNoZones')}
      panel={
        subpath === 'new' ? mayCreate && <NewZone /> : subpath !== '' && <MissingPanel list="dns" />
      }
    >
      {total === 0 && <p className="dns-note">{t('dnsHowItWorks')}</p>}
      <ServerNote listening={listening} question={zones[0] && `${zones[0].name} SOA`} />
      <div className="bar">
        {mayCreate && (
          <Button leftSection={<Icon name="plus" />} onClick={() => navigate('dns/new')}>
            {t('dnsNewZone')}
          </Button>
        )}
        {(total > PAGE_SIZE || filter) && <ListFilter value={filter} onChange={setFilter} />}
      </div>
      {filter && zones.length === 0 && <p className="quiet">{t('nothingMatches', { filter })}</p>}
      {zones.length > 0 && (
        <List
          label={t('dnsZones')}
          className="dns-zones"
          rows={zones}
          columns={columnsFor(zones)}
          keyOf={({ id }) => id}
        />
      )}
      {moreButton}
    </SummaryPage>
  )
}

const columnsFor = (zones: readonly Zone[]): Column<Zone>[] => [
  {
    title: t('name'),
    cell: ({ name }) => (
      <Link to={pageOf(name)} className="row-link">
        <b>{name}</b>
      </Link>
    ),
  },
  {
    title: t('networks'),
    cell: ({ is_reverse: isReverse, networks }) =>
      isReverse ? (
        <span className="quiet">{t('dnsReverseZone')}</span>
      ) : (
        <span className="mono">
          <Unbroken>{networks.join(', ')}</Unbroken>
        </span>
      ),
  },
  ...(zones.some(({ vrf }) => vrf !== 'default')
    ? [
        {
          title: t('vrf'),
          cellClass: 'quiet titled',
          cell: ({ vrf }: Zone) => vrf !== 'default' && vrf,
        },
      ]
    : []),
  {
    title: t('dnsRecords'),
    cellClass: 'right num',
    cell: ({ record_count: count }) => count > 0 && formatCount(count),
  },
]
