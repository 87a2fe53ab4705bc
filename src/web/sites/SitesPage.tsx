// The list of sites, or the page of one.
import './sites.css'
import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useState } from 'react'
import { call } from '../api/call'
import type { Api } from '../api/types'
import { GrantsNote } from '../parts/GrantsNote'
import { type Column, List } from '../parts/List'
import { ListFilter } from '../parts/ListFilter'
import { SummaryPage } from '../parts/Page'
import { ShowMore } from '../parts/ShowMore'
import { hasWords } from '../parts/search-text'
import { PAGE_SIZE } from '../parts/usePagedList'
import { formatCount, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { type PageProps, useQueryParam } from '../ui/route'
import { SitePage } from './SitePage'
import { sitePath, sitesKey } from './sites'
import { UsageBar } from './UsageBar'

const collator = new Intl.Collator(undefined, { numeric: true })

export function SitesPage({ subpath }: PageProps): ReactNode {
  return subpath === '' ? (
    <SiteList />
  ) : (
    <SitePage key={subpath} name={decodeURIComponent(subpath)} />
  )
}

function SiteList(): ReactNode {
  const [filter, setFilter] = useQueryParam('q')
  const [limit, setLimit] = useState(PAGE_SIZE)
  const { data: sites, error } = useQuery({
    queryKey: sitesKey,
    queryFn: ({ signal }) => call({ method: 'GET', path: '/api/v1/sites' }, { signal }),
  })
  if (!sites && error)
    return (
      <SummaryPage title={t('sites')} headline={t('sites')}>
        <p className="wrong-word" role="alert">
          {error.message}
        </p>
      </SummaryPage>
    )
  if (!sites) return <Loading />
  if (sites.length === 0)
    return (
      <SummaryPage title={t('sites')} headline={t('sitesNone')}>
        <p className="way">
          <span className="quiet">
            {t('sitesHint')}
            <GrantsNote />
          </span>
          <Link to="">{t('networks')}</Link>
        </p>
      </SummaryPage>
    )
  const found = sites
    .filter(site => hasWords([site.name, site.slug, site.description], filter))
    .sort((a, b) => collator.compare(a.name, b.name))
  return (
    <SummaryPage title={t('sites')} headline={t('sitesSentence', { n: sites.length })}>
      <div className="bar">
        <ListFilter value={filter} onChange={setFilter} />
      </div>
      {found.length > 0 ? (
        <List
          label={t('sites')}
          className="site-table"
          rows={found.slice(0, limit)}
          columns={columns()}
          keyOf={({ slug }) => slug}
        />
      ) : (
        <p className="quiet">{t('nothingMatches', { filter })}</p>
      )}
      {found.length > limit && <ShowMore onClick={() => setLimit(limit + PAGE_SIZE)} />}
    </SummaryPage>
  )
}

const columns = (): Column<Api.SiteSummary>[] => [
  {
    title: t('site'),
    cell: ({ slug, name, description }) => (
      <>
        <Link to={sitePath(slug)} className="row-link">
          <b>{name}</b>
        </Link>{' '}
        <span className="quiet">{description}</span>
      </>
    ),
  },
  { title: t('networks'), cellClass: 'right num', cell: site => formatCount(site.network_count) },
  {
    title: t('addressesTab'),
    cellClass: 'right num',
    cell: site => formatCount(site.allocation_count),
  },
  {
    title: t('dhcpScopes'),
    cellClass: 'right num',
    cell: ({ dhcp_enabled: n, dhcp_scopes: total }) => total > 0 && t('siteScopesOn', { n, total }),
  },
  {
    title: t('siteUsage'),
    cellClass: 'site-usage',
    cell: site => <UsageBar used={site.ipv4_used} size={site.ipv4_size} />,
  },
]
