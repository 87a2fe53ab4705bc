// Lists all pools and their remaining capacity.
import './pools.css'
import { Button } from '@mantine/core'
import { type ReactNode, useState } from 'react'
import { exportUrl } from '../api/request'
import { useHasPermission, useReadsAll } from '../api/session'
import { percentText } from '../networks/usage-bar'
import { type Column, List } from '../parts/List'
import { ListFilter } from '../parts/ListFilter'
import { MissingPanel } from '../parts/Missing'
import { SummaryPage } from '../parts/Page'
import { hasWords, useSearchText } from '../parts/search-text'
import { useData } from '../parts/useData'
import { PAGE_SIZE } from '../parts/usePagedList'
import { countriesKey } from '../regions/regions'
import { Icon } from '../ui/Icon'
import { formatCount, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { navigate, type PageProps } from '../ui/route'
import { NewPool } from './NewPool'
import { PoolPage } from './PoolPage'
import { freeCountOf, type IpPool, kindNames, type NumberPool, poolsKey } from './pools'
import { isNearlyFull, useNumberPools } from './useNumberPools'

/** A table row for either an IP pool or a number pool. */
type Row = {
  /** The route of the pool's page. */
  readonly to: string
  readonly name: string
  readonly kind: string
  readonly range: string
  readonly description: string | null
  readonly free: number
  readonly total: number
}

export function PoolsPage({ subpath }: PageProps): ReactNode {
  const [family, name] = subpath.split('/')
  if (name && (family === 'ip' || family === 'number'))
    return <PoolPage key={subpath} family={family} name={decodeURIComponent(name)} />
  return <PoolList subpath={subpath} />
}

function PoolList({ subpath }: PageProps): ReactNode {
  const [filter, setFilter] = useState('')
  const q = useSearchText(filter)
  const mayCreate = useHasPermission('update')
  const ipPools = useData([...poolsKey, 'ip'], { path: '/api/v1/ip-pools' })
  const { pools: numberPools, moreButton } = useNumberPools({ q })
  const numberPoolCount = useNumberPools({}).total
  const full = useNumberPools({ nearly_full: true })
  const readsAll = useReadsAll()
  const regions = useData(
    [...countriesKey, 'any'],
    { path: '/ipam/regions', query: { page_size: 1 } },
    readsAll,
  )
  if (!ipPools || !numberPools || !full.pools) return <Loading />
  const ipRows = ipPools.map(ipRow)
  const rows = [
    ...ipRows.filter(row => hasWords([row.name, row.description, row.range], q)),
    ...numberPools.map(numberRow),
  ]
  const poolCount = ipRows.length + numberPoolCount
  const fullIpRows = ipRows.filter(isNearlyFull)
  const [firstFull] = [...fullIpRows, ...full.pools]
  const headline =
    poolCount === 0
      ? t('noPools')
      : firstFull
        ? t('poolsNearlyFull', { n: fullIpRows.length + full.total, name: firstFull.name })
        : t('poolsHaveRoom')
  return (
    <SummaryPage
      title={t('pools')}
      headline={headline}
      panel={
        subpath === 'new'
          ? mayCreate && <NewPool onClose={() => navigate('pools')} />
          : subpath !== '' && <MissingPanel list="pools" />
      }
    >
      {regions && regions.pagination.total_count > 0 && (
        <p className="way">
          <Link to="places">{t('places')}</Link>
        </p>
      )}
      <div className="bar">
        {mayCreate && (
          <Button leftSection={<Icon name="plus" />} onClick={() => navigate('pools/new')}>
            {t('newPool')}
          </Button>
        )}
        {numberPoolCount > 0 && (
          <Button
            component="a"
            variant="default"
            href={exportUrl({ format: 'xlsx', entries: 'pool,number' })}
            leftSection={<Icon name="download" />}
            download
          >
            {t('download')}
          </Button>
        )}
        {(poolCount > PAGE_SIZE || filter) && <ListFilter value={filter} onChange={setFilter} />}
      </div>
      {q && rows.length === 0 && <p className="quiet">{t('nothingMatches', { filter })}</p>}
      {rows.length > 0 && (
        <List label={t('pools')} rows={rows} columns={columns()} keyOf={({ to }) => to} />
      )}
      {moreButton}
    </SummaryPage>
  )
}

function ipRow({
  name,
  cidr,
  description,
  available_count: free,
  usable_addresses: total,
}: IpPool): Row {
  const to = `pools/ip/${encodeURIComponent(name)}`
  return {
    to,
    name,
    kind: t('ipBlocks'),
    range: cidr,
    description,
    free: Number(free),
    total: Number(total),
  }
}

function numberRow(pool: NumberPool): Row {
  const { name, kind, description, total_values: total } = pool
  const free = Number(freeCountOf(pool))
  const to = `pools/number/${encodeURIComponent(name)}`
  return { to, name, kind: t(kindNames[kind]), range: rangeOf(pool), description, free, total }
}

/** Formats a pool's range: "100–899" or "64512:1–5000". */
export function rangeOf({
  kind,
  admin_value: adminValue,
  range_start,
  range_end,
}: NumberPool): string {
  const range = `${range_start}–${range_end}`
  return adminValue && (kind === 'rt' || kind === 'rd') ? `${adminValue}:${range}` : range
}

const columns = (): Column<Row>[] => [
  {
    title: t('name'),
    cell: ({ to, name }) => (
      <Link to={to} className="row-link">
        <b>{name}</b>
      </Link>
    ),
  },
  { title: t('type'), cell: ({ kind }) => kind },
  { title: t('poolRange'), cellClass: 'mono', cell: ({ range }) => range },
  { title: t('description'), cellClass: 'quiet', cell: ({ description }) => description },
  {
    title: t('usage'),
    cellClass: 'right num',
    cell: row => (
      <span className={isNearlyFull(row) ? 'soon-word' : ''}>
        {percentText((100 * (row.total - row.free)) / row.total)}
      </span>
    ),
  },
  { title: t('free'), cellClass: 'right num', cell: ({ free }) => formatCount(free) },
]
