// The VLANs of all pools with their networks, and the numbers that networks use without naming a VLAN.
import './vlans.css'
import { Button, TextInput } from '@mantine/core'
import { type ReactNode, useMemo } from 'react'
import { may } from '../api/rights'
import { useHasPermission, useSession } from '../api/session'
import type { Api } from '../api/types'
import { Icon } from '../look/Icon'
import { t } from '../look/i18n'
import { Link } from '../look/Link'
import { Loading } from '../look/Loading'
import { navigate, type PageProps, useQueryParam } from '../look/route'
import { type Column, List } from '../parts/List'
import { MissingPanel } from '../parts/Missing'
import { SummaryPage } from '../parts/Page'
import { useData } from '../parts/useData'
import { useTruncated } from '../parts/useTruncated'
import { NetworkLinks } from './NetworkLinks'
import { NewVlan, VlanPanel } from './VlanPanel'
import { matches, rowsOf, type VlanRow, vlansKey } from './vlans'

const SHOWN_MAX = 300

/** @param props.subpath selects the panel: a VLAN's id, or `new` */
export function VlansPage({ subpath }: PageProps): ReactNode {
  const [session, mayAddPool] = [useSession(), useHasPermission('update')]
  const [filter, setFilter] = useQueryParam('q')
  const answer = useData(vlansKey, { path: '/api/v1/vlans' })
  const pools = useData([...vlansKey, 'pools'], {
    path: '/api/v1/number-pools',
    query: { kind: 'vlan' },
  })
  const rows = useMemo(() => (answer ? rowsOf(answer) : []), [answer])
  const found = useMemo(() => rows.filter(row => matches(row, filter)), [rows, filter])
  const [shown, showAllButton] = useTruncated(found, SHOWN_MAX)
  if (!answer || !pools) return <Loading />
  const urlOf = (id: string): string =>
    `vlans${id && `/${id}`}${filter && `?${new URLSearchParams({ q: filter })}`}`
  const close = (): void => navigate(urlOf(''))
  const ownPools = pools.filter(({ name }) => may(session, 'allocate', { pool: name }))
  const selected = answer.vlans.find(({ id }) => id === subpath)
  const panel =
    subpath === 'new' ? (
      ownPools.length > 0 && <NewVlan pools={ownPools} onClose={close} />
    ) : selected ? (
      <VlanPanel key={subpath} vlan={selected} onClose={close} />
    ) : (
      subpath !== '' && <MissingPanel list={urlOf('')} />
    )
  return (
    <SummaryPage title={t('vlansTab')} headline={headlineOf(answer)} panel={panel}>
      {pools.length === 0 && (
        <p className="way">
          <span className="quiet">{t('vlansNeedPool')}</span>
          {mayAddPool && <Link to="pools/new?kind=vlan">{t('newPool')}</Link>}
        </p>
      )}
      <div className="bar">
        {rows.length > 0 && (
          <TextInput
            className="vlans-filter"
            aria-label={t('filter')}
            placeholder={t('vlansFilter')}
            value={filter}
            onChange={event => setFilter(event.currentTarget.value)}
          />
        )}
        {ownPools.length > 0 && (
          <Button leftSection={<Icon name="plus" />} onClick={() => navigate(urlOf('new'))}>
            {t('vlanNew')}
          </Button>
        )}
      </div>
      {found.length > 0 ? (
        <List
          label={t('vlansTab')}
          rows={shown}
          columns={columnsFor(urlOf)}
          keyOf={({ vlan, value }) => vlan?.id ?? value}
          isSelected={({ vlan }) => vlan === selected}
        />
      ) : (
        rows.length > 0 && <p className="quiet">{t('nothingMatches', { filter })}</p>
      )}
      {showAllButton}
    </SummaryPage>
  )
}

function headlineOf({ vlans, bare_numbers: bare }: Api.Vlans): string {
  const named = vlans.length > 0 ? t('vlansSentence', { n: vlans.length }) : t('vlansNone')
  return bare.length > 0 ? `${named} ${t('vlansBareSentence', { n: bare.length })}` : named
}

const columnsFor = (urlOf: (id: string) => string): Column<VlanRow>[] => [
  {
    title: t('number'),
    cellClass: 'mono vlan-number',
    cell: ({ vlan, value }) =>
      vlan ? (
        <Link to={urlOf(vlan.id)} className="row-link">
          <b>{value}</b>
        </Link>
      ) : (
        value
      ),
  },
  {
    title: t('name'),
    cell: ({ vlan }) => (vlan ? vlan.name : <span className="soon-word">{t('vlanBare')}</span>),
  },
  { title: t('vlanPool'), cellClass: 'quiet', cell: ({ vlan }) => vlan?.pool_name },
  { title: t('description'), cellClass: 'quiet', cell: ({ vlan }) => vlan?.description },
  {
    title: t('networks'),
    cellClass: 'vlan-links',
    cell: ({ networks }) => <NetworkLinks networks={networks} />,
  },
]
