// The choices of a picker for the network in which a host gets an address.
import { type ReactNode, useMemo, useState } from 'react'
import { may } from '../api/rights'
import { useSession } from '../api/session'
import { ChoiceSearch } from '../parts/ChoiceSearch'
import type { Version } from './cidr'
import { CHOICES_MAX, choiceText, networksForHosts } from './network-choices'
import { matcherOf, type Network } from './tree/tree'
import { useNetwork, useTreeSearch } from './tree/tree-query'

type Wanted = {
  /** undefined while it is not yet known. */
  readonly family: Version | undefined
  readonly vrf?: string
  /** The id of the network whose site and VRF are offered first. */
  readonly near: string | undefined
  /** The id of the chosen network, which stays in the list whatever is searched for. */
  readonly chosen: string
}
type Choices = {
  readonly options: readonly (readonly [id: string, text: string])[]
  readonly search: ReactNode
  /** Whether there is nothing to choose, even without a search. */
  readonly isEmpty: boolean
}

/** The networks in which the user may allocate. */
export function useHostNetworks({ family, vrf, near, chosen }: Wanted): Choices {
  const session = useSession()
  const [text, setText] = useState('')
  const query = { for_hosts: true, family, vrf, near, ids: near, limit: CHOICES_MAX }
  const part = useTreeSearch(text, query, family !== undefined)
  const origin = part?.byId.get(near ?? '')?.network
  const matches = useMemo(
    () =>
      networksForHosts(part)
        .filter(matcherOf(part?.query.q ?? ''))
        .filter(network => network.version === family && may(session, 'allocate', network))
        .sort((a, b) => (origin ? likeness(b, origin) - likeness(a, origin) : 0)),
    [part, origin, family, session],
  )
  const shown = matches.slice(0, CHOICES_MAX)
  const current = useNetwork(chosen)
  const optionOf = (network: Network): [string, string] => {
    const place =
      network.vrf === (vrf ?? origin?.vrf) ? network.cidr : `${network.cidr} · VRF ${network.vrf}`
    return [network.id, choiceText(place, network)]
  }
  const options = shown.map(optionOf)
  if (chosen !== '' && !shown.some(({ id }) => id === chosen))
    options.unshift(current ? optionOf(current) : [chosen, chosen])
  const total = part?.total || matches.length
  return {
    options,
    search: <ChoiceSearch text={text} onChange={setText} shown={shown.length} total={total} />,
    isEmpty: options.length === 0 && !part?.query.q,
  }
}

/** A network of the other family with the same site and VLAN is most likely on the same link. */
function likeness(a: Network, b: Network): number {
  const same = (left: unknown, right: unknown): number => Number(Boolean(left) && left === right)
  const sameLink = a.version === b.version ? 0 : same(a.vlan, b.vlan)
  return 4 * same(a.labels.site, b.labels.site) + 2 * same(a.vrf, b.vrf) + sameLink
}
