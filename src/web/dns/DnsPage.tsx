// The zones that the nodes answer for.
import './dns.css'
import { Button } from '@mantine/core'
import type { ReactNode } from 'react'
import { useHasPermission } from '../api/session'
import { Icon } from '../look/Icon'
import { formatCount, t } from '../look/i18n'
import { Link } from '../look/Link'
import { Loading } from '../look/Loading'
import { navigate, type PageProps } from '../look/route'
import { type Column, List } from '../parts/List'
import { MissingPanel } from '../parts/Missing'
import { SummaryPage } from '../parts/Page'
import { ServerNote } from './ServerNote'
import { ZonePage } from './ZonePage'
import { NewZone } from './ZonePanel'
import { pageOf, useZones, type Zone } from './zones'

/** @param props.subpath `new`, or `zones/` and a zone's name */
export function DnsPage({ subpath }: PageProps): ReactNode {
  const mayCreate = useHasPermission('update')
  const list = useZones()
  if (!list) return <Loading />
  const { zones, listening } = list
  const zone = zones.find(({ name }) => pageOf(name) === `dns/${subpath}`)
  if (zone) return <ZonePage key={zone.id} zone={zone} listening={listening} />
  const forwardFirst = [...zones].sort((a, b) => Number(a.is_reverse) - Number(b.is_reverse))
  return (
    <SummaryPage
      title={t('dns')}
      headline={zones.length > 0 ? t('dnsZonesSentence', { n: zones.length }) : t('dnsNoZones')}
      panel={
        subpath === 'new' ? mayCreate && <NewZone /> : subpath !== '' && <MissingPanel list="dns" />
      }
    >
      {zones.length === 0 && <p className="dns-note">{t('dnsHowItWorks')}</p>}
      <ServerNote
        listening={listening}
        question={forwardFirst[0] && `${forwardFirst[0].name} SOA`}
      />
      <div className="bar">
        {mayCreate && (
          <Button leftSection={<Icon name="plus" />} onClick={() => navigate('dns/new')}>
            {t('dnsNewZone')}
          </Button>
        )}
      </div>
      {zones.length > 0 && (
        <List
          label={t('dnsZones')}
          className="dns-zones"
          rows={forwardFirst}
          columns={columnsFor(zones)}
          keyOf={({ id }) => id}
        />
      )}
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
        <span className="mono">{networks.join(', ')}</span>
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
