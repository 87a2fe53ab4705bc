// Offers what else a site has when one of its networks is granted: the other family, and its VLAN pools.
import type { ReactNode } from 'react'
import type { Scope } from '../api/types'
import { parseBlock } from '../networks/cidr'
import type { Network } from '../networks/tree/tree'
import { useNetworkAround } from '../networks/tree/tree-query'
import { CheckboxField } from '../parts/Form'
import { liveQueryKey, useData } from '../parts/useData'
import { t } from '../ui/i18n'
import { scopeText } from './grants'

const FIELD = 'further_scope'

export function RestOfSite({ scope }: { readonly scope: Scope }): ReactNode {
  const block = parseBlock(scope.cidr ?? '')
  const network = useNetworkAround(scope.vrf, block)
  return network && network.length === block?.length && <Offers network={network} />
}

function Offers({ network: { id, labels, inherited } }: { readonly network: Network }): ReactNode {
  const site = inherited.site ? undefined : labels.site
  const others = useData(liveQueryKey('other family', id), {
    path: '/api/v1/networks/{id}/other-family',
    params: { id },
  })
  const pools = useData(
    liveQueryKey('pools of site', site),
    { path: '/api/v1/number-pools', query: { kind: 'vlan', site } },
    site !== undefined,
  )
  const scopes: Scope[] = [
    ...(others ?? []).map(({ vrf, cidr }) => ({ vrf, cidr })),
    ...(pools ?? []).map(({ name }) => ({ pool: name })),
  ]
  return scopes.map(scope => (
    <CheckboxField
      key={scopeText(scope)}
      name={FIELD}
      value={JSON.stringify(scope)}
      label={t('alsoGrant', { scope: scopeText(scope) })}
    />
  ))
}

export function readFurtherScopes(form: HTMLFormElement): Scope[] {
  return new FormData(form).getAll(FIELD).map(text => JSON.parse(String(text)))
}
