import type { ReactNode } from 'react'
import type { Api } from '../api/types'
import { panelOf } from '../dhcp/scopes'
import { LEVEL_WIDTH } from '../networks/columns'
import { percentText } from '../networks/usage-bar'
import { type Column, List } from '../parts/List'
import { PAGE_SIZE } from '../parts/usePagedList'
import { useTruncated } from '../parts/useTruncated'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Unbroken } from '../ui/Unbroken'
import { UsageBar } from './UsageBar'

type Row = Api.Site['networks'][number]

const dhcpTexts = { on: 'siteDhcpOn', off: 'dhcpOff', 'not-served': 'siteDhcpNotServed' } as const

/** The networks of a site, indented as in the tree. */
export function SiteNetworks({ site }: { readonly site: Api.Site }): ReactNode {
  const { networks, network_count: count } = site
  const [rows, showAllButton] = useTruncated(networks, PAGE_SIZE)
  const parents = new Set(
    networks.filter(({ depth }, index) => (networks[index + 1]?.depth ?? 0) > depth),
  )
  if (count === 0) return null
  return (
    <>
      <h2>{t('networks')}</h2>
      <List
        label={t('networks')}
        className="site-table"
        rows={rows}
        columns={columnsFor(parents)}
        keyOf={({ id }) => id}
      />
      {showAllButton ??
        (count > rows.length && (
          <p className="quiet">{t('andMore', { n: count - rows.length })}</p>
        ))}
    </>
  )
}

const columnsFor = (parents: ReadonlySet<Row>): Column<Row>[] => [
  {
    title: t('network'),
    cellClass: 'site-cidr',
    cell: ({ id, cidr, vrf, depth }) => (
      <Link to={`networks/${id}`} className="row-link" style={{ paddingLeft: depth * LEVEL_WIDTH }}>
        <span className="mono">
          <Unbroken>{cidr}</Unbroken>
        </span>
        {vrf !== 'default' && <span className="quiet"> {vrf}</span>}
      </Link>
    ),
  },
  { title: t('name'), cell: ({ description }) => description || null },
  { title: t('vlan'), cellClass: 'titled num', cell: row => row.vlan_id },
  {
    title: t('gateway'),
    cellClass: 'titled',
    cell: ({ gateway }) =>
      gateway && (
        <span className="mono">
          <Unbroken>{gateway}</Unbroken>
        </span>
      ),
  },
  {
    title: t('dhcp'),
    cellClass: 'titled',
    cell: ({ id, dhcp }) =>
      dhcp && (
        <Link
          to={panelOf({ network_id: id })}
          className={dhcp === 'not-served' ? 'above wrong-word' : 'above'}
        >
          {t(dhcpTexts[dhcp as keyof typeof dhcpTexts])}
        </Link>
      ),
  },
  {
    title: t('usage'),
    cellClass: 'site-usage right',
    cell: row => {
      const used = Number(row.fullness.used)
      const outside = row.fullness.percent_outside_ranges
      if (outside !== undefined)
        return (
          <span className={outside < 100 ? 'soon-word' : 'wrong-word'}>
            {percentText(outside)} {t('outsideRanges')}
          </span>
        )
      // As a percentage, an IPv6 network of hosts would always look empty.
      if (row.cidr.includes(':') && !parents.has(row)) return t('nUsed', { n: used })
      return <UsageBar used={used} size={Number(row.fullness.size)} />
    },
  },
]
