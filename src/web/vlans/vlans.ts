// The rows of the page of VLANs, and the calls that change them.
import { Action } from '../api/action'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import { isAddressChange, isDnsChange, refreshWhen } from '../api/refresh-rules'
import type { Request } from '../api/request'
import type { Api } from '../api/types'
import { announce } from '../parts/announce'
import { PAGE_SIZE } from '../parts/usePagedList'
import { poolsKey } from '../pools/pools'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'
import { normalizeForSearch } from '../ui/normalize'

export type Vlan = Api.NumberClaim
export type VlanNetworks = NonNullable<Vlan['networks']>

export type VlanRow = {
  readonly value: string
  readonly networks: VlanNetworks
  /** null for a number that networks use without naming a VLAN. */
  readonly vlan: Vlan | null
}

export const vlansKey = [...poolsKey, 'vlans']
export const openVlanKey = [...vlansKey, 'open']
// The form keeps the values that it opens with, so they must not come from an earlier visit.
queryClient.setQueryDefaults(openVlanKey, { gcTime: 0 })
export const totalsKey = [...poolsKey, 'vlan totals']
// Counting has a small answer, but makes the node read every VLAN.
refreshWhen<Api.Vlans>(totalsKey, (change, { totals }) => {
  if (isAddressChange(change) || isDnsChange(change)) return false
  return totals && totals.vlans <= PAGE_SIZE ? 'now' : 'soon'
})
const refresh = (): Promise<void> => queryClient.invalidateQueries({ queryKey: poolsKey })

/** By number; a bare number follows the VLANs that have it. */
export function rowsOf({ vlans, bare_numbers: bare }: Api.Vlans): VlanRow[] {
  return [
    ...vlans.map(vlan => ({ value: vlan.value, networks: vlan.networks ?? [], vlan })),
    ...bare.map(number => ({ ...number, vlan: null })),
  ].sort((a, b) => Number(a.value) - Number(b.value))
}

/** Every word must occur. A number is the VLAN's whole number or a word of a text, not a part of a CIDR. */
export function matches({ value, vlan, networks }: VlanRow, filter: string): boolean {
  const texts = [vlan?.name, vlan?.pool_name, vlan?.description, vlan?.allocated_to]
  const own = normalizeForSearch([value, ...texts].join(' '))
  const others = normalizeForSearch(networks.map(({ cidr, vrf }) => `${cidr} ${vrf}`).join(' '))
  return normalizeForSearch(filter)
    .split(/\s+/)
    .every(word =>
      /^\d+$/.test(word) ? own.split(/\D+/).includes(word) : `${own} ${others}`.includes(word),
    )
}

export const titleOf = ({ value, name }: Vlan): string =>
  `${t('vlan')} ${value} ${name ?? ''}`.trim()

type Fields = Pick<Vlan, 'name' | 'description'>

/** @param value null for the next free number @throws Refusal */
export async function takeVlan(pool: string, value: string | null, fields: Fields): Promise<void> {
  const action = new Action()
  const vlan = await call(
    {
      method: 'POST',
      path: '/api/v1/number-pools/{name}/allocate',
      params: { name: pool },
      body: { value, ...fields },
    },
    { action },
  )
  announce(action, t('itemCreated', { name: titleOf(vlan) }))
  await refresh()
}

/** @throws Refusal, also if somebody else has changed it since */
export async function changeVlan(
  { pool_name: name, value }: Vlan,
  changes: Partial<Fields>,
  ifMatch: number | null,
): Promise<void> {
  const action = new Action()
  const after = await call(
    {
      method: 'POST',
      path: '/api/v1/number-pools/{name}/update',
      params: { name },
      body: { value, ...changes },
    },
    { action, ifMatch },
  )
  await refresh()
  announce(action, t('itemSaved', { name: titleOf(after) }))
}

export const vlanReleaseOf = ({
  pool_name: name,
  value,
  revision,
}: Vlan): Request<'POST', '/api/v1/number-pools/{name}/release'> => ({
  method: 'POST',
  path: '/api/v1/number-pools/{name}/release',
  params: { name },
  body: { value, revision },
})

export async function releaseVlan(vlan: Vlan): Promise<void> {
  await call(vlanReleaseOf(vlan))
  showNotice(t('addressReleased', { ip: titleOf(vlan) }))
  await refresh()
}

/** What a release does to the VLAN's networks, as a sentence. */
export function releaseConsequence({ value, networks = [] }: Pick<Vlan, 'value' | 'networks'>) {
  if (networks.length === 0) return t('vlanReleaseUnused', { value })
  const names = networks.map(({ cidr, vrf }) => `${cidr} (${vrf})`).join(', ')
  return t('vlanReleaseUsed', { value, names })
}
