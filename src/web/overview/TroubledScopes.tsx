import type { ReactNode } from 'react'
import { Probing, Room, Unsure } from '../dhcp/ScopeState'
import { panelOf, type Scope } from '../dhcp/scopes'
import { t } from '../look/i18n'
import { Link } from '../look/Link'
import { useNetworkTree } from '../networks/tree-query'
import { useTruncated } from '../parts/useTruncated'

const SHOWN_MAX = 12

/** The scopes whose next client may get no address. */
export function TroubledScopes({ scopes }: { readonly scopes: readonly Scope[] }): ReactNode {
  const [shown, showAllButton] = useTruncated(scopes, SHOWN_MAX)
  const networks = useNetworkTree()?.byId
  return (
    <section id="scopes">
      <h2>{t('dhcp')}</h2>
      <ul>
        {shown.map(scope => (
          <li key={scope.network_id}>
            <Link to={panelOf(scope)} className="mono">
              {scope.cidr}
            </Link>
            <span className="cut grow">{networks?.get(scope.network_id)?.network.name}</span>
            <Room scope={scope} />
            {scope.probing === 'all-answer' && (
              <p>
                {t('dhcpProbing')}: <Probing scope={scope} />
              </p>
            )}
            <Unsure scope={scope} />
          </li>
        ))}
      </ul>
      {showAllButton}
    </section>
  )
}
