import type { ReactNode } from 'react'
import { NotServed, OutageReason, Probing, Room, Unsure } from '../dhcp/ScopeState'
import { panelOf, type Scope } from '../dhcp/scopes'
import { countScopes, isUnserved, outagesOf } from '../dhcp/troubles'
import { nameWithSite } from '../networks/network-choices'
import { useNetworks } from '../networks/tree/tree-query'
import { useTruncated } from '../parts/useTruncated'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'

const SHOWN_MAX = 12
/** Fewer, so that one outage does not push the other troubles off the screen. */
const UNSERVED_SHOWN_MAX = 6

type Props = { readonly scopes: readonly Scope[] }

/** The scopes whose next client may get no address. Those that nobody serves come first, under their reason. */
export function TroubledScopes({ scopes }: Props): ReactNode {
  const others = scopes.filter(scope => !isUnserved(scope))
  return (
    <section id="scopes">
      <h2>{t('dhcp')}</h2>
      {outagesOf(scopes).map(outage => (
        <div key={outage[0].not_served_code} className="outage">
          <p className="dhcp-outage">
            <NotServed /> <OutageReason outage={outage} />
          </p>
          <ScopeLines scopes={outage} max={UNSERVED_SHOWN_MAX} />
        </div>
      ))}
      {others.length > 0 && <ScopeLines scopes={others} max={SHOWN_MAX} />}
    </section>
  )
}

function ScopeLines({ scopes, max }: Props & { readonly max: number }): ReactNode {
  const [shown, showAllButton] = useTruncated(scopes, max)
  const networks = useNetworks(shown.map(scope => scope.network_id))
  const omitted = countScopes(scopes) - shown.length
  return (
    <>
      <ul>
        {shown.map(scope => (
          <li key={scope.network_id}>
            <Link to={panelOf(scope)} className="mono">
              {scope.cidr}
            </Link>
            <span className="cut grow">{nameWithSite(networks.get(scope.network_id))}</span>
            {(scope.served || scope.fill !== 'ok') && <Room scope={scope} />}
            {scope.probing === 'all-answer' && (
              <p>
                {t('dhcpProbing')}: <Probing scope={scope} />
              </p>
            )}
            <Unsure scope={scope} />
          </li>
        ))}
      </ul>
      {countScopes(scopes) > scopes.length ? (
        <p className="way">
          <Link to="dhcp">{t('andMore', { n: omitted })}</Link>
        </p>
      ) : (
        showAllButton
      )}
    </>
  )
}
