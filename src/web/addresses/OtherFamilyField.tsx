// Chooses a network of the other family, from which the host also gets an address.

import type { ReactNode } from 'react'
import type { Network } from '../networks/tree/tree'
import { useNetwork } from '../networks/tree/tree-query'
import { useHostNetworks } from '../networks/useHostNetworks'
import { SelectField } from '../parts/Form'
import { t } from '../ui/i18n'

type Props = {
  readonly network: Network
  /** A network's id; empty for none. */
  readonly value: string
  readonly onChange: (id: string) => void
  readonly error: string | undefined
}

/** A VLAN or site that only one of the networks has proves nothing. */
function areOnDifferentLinks(a: Network, b: Network): boolean {
  if (a.vlanRef && b.vlanRef) return a.vlanRef !== b.vlanRef
  const differ = (left: unknown, right: unknown): boolean =>
    Boolean(left && right) && left !== right
  return differ(a.vlan, b.vlan) || differ(a.labels.site, b.labels.site)
}

/** Offers the networks of the same VRF in which the user may allocate; without any, it shows nothing. */
export function OtherFamilyField({ network, value, onChange, error }: Props): ReactNode {
  const { options, search, isEmpty } = useHostNetworks({
    family: network.version === 4 ? 6 : 4,
    vrf: network.vrf,
    near: network.id,
    chosen: value,
  })
  const chosen = useNetwork(value)
  if (isEmpty) return null
  return (
    <div>
      <SelectField
        label={t('alsoAddressFrom', { family: network.version === 4 ? 'IPv6' : 'IPv4' })}
        value={value}
        search={search}
        onChange={onChange}
        options={[['', t('noOtherNetwork')], ...options]}
      />
      {chosen && areOnDifferentLinks(network, chosen) && (
        <p className="soon-word" role="alert">
          {t('otherLink', { cidr: chosen.cidr, other: network.cidr })}
        </p>
      )}
      {error && (
        <p className="wrong-word" role="alert">
          {error}
        </p>
      )}
    </div>
  )
}
