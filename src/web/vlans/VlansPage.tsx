// The VLANs of all pools with their networks, and the numbers that networks use without naming a VLAN.
import './vlans.css'
import { Button, TextInput } from '@mantine/core'
import type { ReactNode } from 'react'
import { may } from '../api/rights'
import { useHasPermission, useSession } from '../api/session'
import type { Api } from '../api/types'
import { type Column, List } from '../parts/List'
import { MissingPanel } from '../parts/Missing'
import { SummaryPage } from '../parts/Page'
import { useSearchText } from '../parts/search-text'
import { useData, usePart } from '../parts/useData'
import { useLastKnown } from '../parts/useEdit'
import { usePagedList } from '../parts/usePagedList'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { navigate, type PageProps, useQueryParam } from '../ui/route'
import { NetworkLinks } from './NetworkLinks'
import { NewVlan, VlanPanel } from './VlanPanel'
import { matches, openVlanKey, rowsOf, totalsKey, type VlanRow, vlansKey } from './vlans'

/** @param props.subpath selects the panel: a VLAN's id, or `new` */
export function VlansPage({ subpath }: PageProps): ReactNode {
  const mayAddPool = useHasPermission('update')
  const [filter, setFilter] = useQueryParam('q')
  const path = '/api/v1/vlans'
  const { pages, moreButton } = usePagedList(vlansKey, {
    path,
    query: { q: useSearchText(filter) },
  })
  const counted = usePart(totalsKey, { path, query: { limit: 1, totals: true } })
  const named = usePart(
    openVlanKey,
    { path, query: { id: subpath } },
    subpath !== '' && subpath !== 'new',
  )
  const anyPool = useData([...vlansKey, 'any pool'], {
    path: '/api/v1/number-pools',
    query: { kind: 'vlan', limit: 1 },
  })
  const session = useSession()
  const ownPools = usePart(vlansKey, {
    path: '/api/v1/number-pools',
    query: { kind: 'vlan', may_allocate: true, limit: 1 },
  })
  const mayAdd = ownPools?.some(
    ({ kind, name }) => kind === 'vlan' && may(session, 'allocate', { pool: name }),
  )
  const rows = pages?.flatMap(page => rowsOf(page.rows)) ?? []
  const found = rows.filter(row => matches(row, filter))
  const totals = counted?.totals
  const listed = rows.find(({ vlan }) => vlan?.id === subpath)?.vlan
  const selected = listed ?? named?.vlans.find(({ id }) => id === subpath)
  const shown = useLastKnown(selected, subpath)
  if (!pages || !totals || !anyPool || !ownPools) return <Loading />
  const hasRows = totals.vlans + totals.bare_numbers > 0
  const urlOf = (id: string): string =>
    `vlans${id && `/${id}`}${filter && `?${new URLSearchParams({ q: filter })}`}`
  const close = (): void => navigate(urlOf(''))
  const panel =
    subpath === 'new' ? (
      mayAdd && <NewVlan onClose={close} />
    ) : shown ? (
      <VlanPanel key={subpath} vlan={shown} isGone={!selected} onClose={close} />
    ) : (
      named && <MissingPanel list={urlOf('')} />
    )
  return (
    <SummaryPage title={t('vlansTab')} headline={headlineOf(totals)} panel={panel}>
      {anyPool.length === 0 && (
        <p className="way">
          <span className="quiet">{t('vlansNeedPool')}</span>
          {mayAddPool && <Link to="pools/new?kind=vlan">{t('newPool')}</Link>}
        </p>
      )}
      <div className="bar">
        {hasRows && (
          <TextInput
            className="vlans-filter"
            aria-label={t('filter')}
            placeholder={t('vlansFilter')}
            value={filter}
            onChange={event => setFilter(event.currentTarget.value)}
          />
        )}
        {mayAdd && (
          <Button leftSection={<Icon name="plus" />} onClick={() => navigate(urlOf('new'))}>
            {t('vlanNew')}
          </Button>
        )}
      </div>
      {found.length > 0 ? (
        <List
          label={t('vlansTab')}
          rows={found}
          columns={columnsFor(urlOf)}
          keyOf={({ vlan, value }) => vlan?.id ?? value}
          isSelected={({ vlan }) => vlan?.id === subpath}
        />
      ) : (
        hasRows && <p className="quiet">{t('nothingMatches', { filter })}</p>
      )}
      {moreButton}
    </SummaryPage>
  )
}

function headlineOf({ vlans, bare_numbers: bare }: NonNullable<Api.Vlans['totals']>): string {
  const named = vlans > 0 ? t('vlansSentence', { n: vlans }) : t('vlansNone')
  return bare > 0 ? `${named} ${t('vlansBareSentence', { n: bare })}` : named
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
