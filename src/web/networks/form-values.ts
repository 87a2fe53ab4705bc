// Converts between a network, the texts in its form, and the body of a request.
import { call, Refusal } from '../api/call'
import { knownSession } from '../api/session'
import type { Api } from '../api/types'
import { numberOrText, splitList, textOf } from '../look/Form'
import { t } from '../look/i18n'
import { normalizeForSearch } from '../look/normalize'
import type { Vlan } from './choices'
import { labelKeys, plainTags } from './labels'

export type Texts = ReturnType<typeof textsOf>
type Name = keyof Texts

export const vlanText = ({ value, name, pool_name }: Vlan): string =>
  [value, name, `(${pool_name})`].filter(Boolean).join(' ')

/** The VLAN that the network names, if any. */
export const vlanOf = ({ vlan, vlan_id }: Partial<Api.Network>): Vlan[] =>
  vlan ? [{ ...vlan, value: String(vlan_id) }] : []

/** @param network omitted for a new one */
export function textsOf(network: Partial<Api.Network> = {}) {
  return {
    description: network.description?.trim() ?? '',
    gateway: network.gateway ?? '',
    gateway_name: network.gateway_name ?? '',
    vlan_id: vlanOf(network).map(vlanText)[0] ?? String(network.vlan_id ?? ''),
    location: network.location ?? '',
    tenant: network.tenant ?? '',
    site: network.site ?? '',
    role: network.role ?? '',
    status: network.status ?? '',
    hold_hours: String(network.hold_hours || ''),
    tags: plainTags(network.tags ?? []).join(', '),
    // What a ticked checkbox sends.
    all_usable: network.all_usable ? 'on' : '',
  }
}

const names = Object.keys(textsOf()) as Name[]

const textsInForm = (data: FormData): Texts => ({
  ...(Object.fromEntries(names.map(name => [name, textOf(data, name)])) as Texts),
  vlan_id: textOf(data, 'offered_vlan') || textOf(data, 'vlan_id'),
})

/** Only the changed fields, so concurrent edits to other fields are kept. @throws Refusal */
export function changesBetween(old: Texts, next: Texts, vlans: readonly Vlan[]): object {
  const sent = new Set(names.filter(name => old[name] !== next[name]))
  // New tags would replace the labels, which are stored among them, and the name follows the gateway.
  if (sent.has('tags')) for (const key of labelKeys) sent.add(key)
  if (sent.has('gateway') && old.gateway_name) sent.add('gateway_name')
  return Object.assign({}, ...Array.from(sent, name => fieldsOf(name, next[name], vlans)))
}

function fieldsOf(name: Name, text: string, vlans: readonly Vlan[]): object {
  if (name === 'tags') return { tags: splitList(text) }
  if (name === 'hold_hours') return { hold_hours: numberOrText(text) ?? 0 }
  if (name === 'all_usable') return { all_usable: text !== '' }
  if (name !== 'vlan_id') return { [name]: text || null }
  if (/^\d*$/.test(text)) return { vlan_id: numberOrText(text), vlan: null }
  const [id, another] = new Set(vlansNamed(text, vlans).map(vlan => vlan.id))
  if (id && !another) return { vlan: id }
  const note = !id && knownSession()?.confined ? ` ${t('onlyGranted')}` : ''
  throw new Refusal(400, t('noSuchVlanName', { name: text }) + note, name)
}

function vlansNamed(text: string, vlans: readonly Vlan[]): Vlan[] {
  return vlans.filter(
    vlan =>
      vlanText(vlan) === text || normalizeForSearch(vlan.name ?? '') === normalizeForSearch(text),
  )
}

/**
 * The texts of a form. If several VLANs have the typed name, it stands for the one of the network's site.
 * @param inheritedSite counts unless the form gives a site
 */
export async function textsWithVlanOfSite(
  data: FormData,
  vlans: readonly Vlan[],
  inheritedSite: string | undefined,
): Promise<Texts> {
  const texts = textsInForm(data)
  const site = texts.site || inheritedSite
  const named = /^\d*$/.test(texts.vlan_id) ? [] : vlansNamed(texts.vlan_id, vlans)
  if (named.length < 2 || !site) return texts
  const query = { kind: 'vlan', site } as const
  const pools = await call({ method: 'GET', path: '/api/v1/number-pools', query })
  const [only, another] = named.filter(vlan => pools.some(({ name }) => name === vlan.pool_name))
  return only && !another ? { ...texts, vlan_id: vlanText(only) } : texts
}
