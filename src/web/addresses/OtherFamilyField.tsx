// Chooses a network of the other family, from which the host also gets an address.
import { type ReactNode, useMemo } from 'react'
import { may } from '../api/rights'
import { useSession } from '../api/session'
import { t } from '../look/i18n'
import { choiceText, networksForHosts } from '../networks/network-choices'
import type { Network } from '../networks/tree'
import { useNetworkTree } from '../networks/tree-query'
import { SelectField } from '../parts/Form'

type Props = {
  readonly network: Network
  /** A network's id; empty for none. */
  readonly value: string
  readonly onChange: (id: string) => void
  readonly error: string | undefined
}

/** Offers the networks of the same VRF in which the user may allocate; without any, it shows nothing. */
export function OtherFamilyField({ network, value, onChange, error }: Props): ReactNode {
  const tree = useNetworkTree()
  const session = useSession()
  const options = useMemo(
    () =>
      networksForHosts(tree)
        .filter(({ vrf, version }) => vrf === network.vrf && version !== network.version)
        .filter(other => may(session, 'allocate', other))
        .sort((a, b) => likeness(b, network) - likeness(a, network))
        .map(other => [other.id, choiceText(other.cidr, other)] as const),
    [tree, session, network],
  )
  if (options.length === 0 && value === '') return null
  return (
    <div>
      <SelectField
        label={t('alsoAddressFrom', { family: network.version === 4 ? 'IPv6' : 'IPv4' })}
        value={value}
        onChange={onChange}
        options={[['', t('noOtherNetwork')], ...options]}
      />
      {error && (
        <p className="wrong-word" role="alert">
          {error}
        </p>
      )}
    </div>
  )
}

/** A network with the same VLAN and site is most likely on the same link. */
function likeness(a: Network, b: Network): number {
  const same = (left: unknown, right: unknown): number => Number(Boolean(left) && left === right)
  return same(a.vlan, b.vlan) + same(a.labels.site, b.labels.site)
}
