// All scopes, the unserved and the fullest first, and why a client got what it got.
import './dhcp.css'
import { type ReactNode, useState } from 'react'
import { AskFirst } from '../addresses/AskFirst'
import { may, useMayManageAll } from '../api/rights'
import { useSession } from '../api/session'
import { nameWithSite } from '../networks/network-choices'
import { useNetworks } from '../networks/tree/tree-query'
import { type Column, List } from '../parts/List'
import { SummaryPage } from '../parts/Page'
import { ShowMore } from '../parts/ShowMore'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import type { PageProps } from '../ui/route'
import { Explain } from './Explain'
import { NotServed, OutageReason, Probing, Room, Serving, Unsure, usageOf } from './ScopeState'
import { panelOf, resume, resumptionOf, type Scope, useFreshScopes } from './scopes'
import { TakeOverAll } from './TakeOverAll'
import { countScopes, outagesOf, scopeTroubles } from './troubles'
import { Why } from './Why'

const PAGE_SIZE = 40

/** @param props.subpath `why` for the decisions, `explain` for what a client would be answered */
export function DhcpPage({ subpath }: PageProps): ReactNode {
  const [limit, setLimit] = useState(PAGE_SIZE)
  const scopes = useFreshScopes({ per_state: limit })
  const mayManage = may(useSession(), 'manage')
  if (!scopes) return <Loading />
  const [isWhy, isExplain] = [subpath === 'why', subpath === 'explain']
  const isList = !isWhy && !isExplain
  return (
    <SummaryPage title={t('dhcp')} headline={headlineOf(scopes)}>
      <nav className="sections" aria-label={t('dhcp')}>
        <Link to="dhcp" aria-current={isList ? 'page' : undefined}>
          {t('dhcpScopes')}
        </Link>
        <Link to="dhcp/why" aria-current={isWhy ? 'page' : undefined}>
          {t('dhcpWhy')}
        </Link>
        <Link to="dhcp/explain" aria-current={isExplain ? 'page' : undefined}>
          {t('dhcpExplain')}
        </Link>
      </nav>
      {isList && mayManage && <TakeOverAll />}
      {isList && <Scopes scopes={scopes} limit={limit} />}
      {isList && countScopes(scopes) > limit && <ShowMore onClick={() => setLimit(2 * limit)} />}
      {isWhy && <Why />}
      {isExplain && <Explain />}
    </SummaryPage>
  )
}

function headlineOf(scopes: readonly Scope[]): string {
  const n = countScopes(scopes.filter(({ enabled }) => enabled))
  if (n === 0) return t('dhcpNoScopes')
  const sentences = scopeTroubles(scopes).map(({ text, n }) => t(text, { n }).replace(/[[\]]/g, ''))
  if (n === countScopes(scopes)) return sentences.join(' ') || t('scopesAreWell', { n })
  const off = t('scopesOff', { n: countScopes(scopes) - n })
  return (sentences.length > 0 ? [...sentences, off] : [off, t('otherScopesAreWell', { n })]).join(
    ' ',
  )
}

function ResumeAll({ scopes }: { readonly scopes: readonly Scope[] }): ReactNode {
  const mayResume = useMayManageAll({ vrf: 'default', cidr: '0.0.0.0/0' })
  const n = countScopes(scopes.filter(scope => scope.unsure_until !== null))
  if (!mayResume || n < 2) return null
  return (
    <div className="bar">
      <AskFirst
        label={t('dhcpResumeAll', { n })}
        question={t('dhcpAskResumeAll')}
        preview={() => resumptionOf(null)}
        work={() => resume(null)}
      />
    </div>
  )
}

function Scopes({
  scopes,
  limit,
}: {
  readonly limit: number
  readonly scopes: readonly Scope[]
}): ReactNode {
  const outages = outagesOf(scopes)
  // The reason that most share stands once, above the list that they lead.
  const shared = outages.find(outage => outage.length > 1)
  const inOrder = [
    ...outages.flat(),
    ...scopes.filter(({ served }) => served),
    ...scopes.filter(({ enabled }) => !enabled),
  ]
  const shown = inOrder.slice(0, limit)
  const networks = useNetworks(shown.map(scope => scope.network_id))
  if (scopes.length === 0) return <p className="dhcp-note">{t('dhcpHowToStart')}</p>
  const columns: Column<Scope>[] = [
    {
      title: t('network'),
      cellClass: 'unbroken',
      cell: scope => (
        <Link to={panelOf(scope)} className="row-link mono">
          {scope.cidr}
        </Link>
      ),
    },
    { title: t('name'), cell: ({ network_id: id }) => nameWithSite(networks.get(id)) },
    { title: t('free'), cellClass: 'unbroken', cell: scope => <Room scope={scope} /> },
    { title: t('dhcpLeases'), cellClass: 'num unbroken', cell: usageOf },
    {
      title: t('state'),
      cellClass: 'sentence',
      cell: scope => (
        <>
          {shared?.includes(scope) ? <NotServed /> : <Serving scope={scope} />}
          <Unsure scope={scope} />
        </>
      ),
    },
    { title: t('dhcpProbing'), cellClass: 'titled', cell: scope => <Probing scope={scope} /> },
  ]
  return (
    <>
      <ResumeAll scopes={scopes} />
      {shared && (
        <p className="dhcp-outage dhcp-note">
          <NotServed /> <OutageReason outage={shared} />
        </p>
      )}
      <List
        label={t('dhcpScopes')}
        className="dhcp-list"
        rows={shown}
        columns={columns}
        keyOf={({ network_id: id }) => id}
      />
    </>
  )
}
