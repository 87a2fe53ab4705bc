// Converts between a network, the texts in its form, and the body of a request.
import { call, callPage, Refusal } from '../api/call'
import { knownSession } from '../api/session'
import type { Api } from '../api/types'
import { searchTextOf } from '../parts/search-text'
import { numberOrText, splitList, textOf } from '../ui/Form'
import { t } from '../ui/i18n'
import { normalizeForSearch } from '../ui/normalize'
import type { Vlan } from './choices'
import { type Labels, namedLabelKeys, plainTags } from './labels'

export type Texts = ReturnType<typeof textsOf>
type Name = keyof Texts

export const vlanText = ({ value, name, pool_name }: Omit<Vlan, 'id'>): string =>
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

/** Replaces each tenant, site and role that equals the one in `from`, such as a slug with its name. */
export function replaceLabels(texts: Texts, from: Labels, to: Labels): Texts {
  const keys = namedLabelKeys.filter(key => texts[key] === from[key])
  return { ...texts, ...Object.fromEntries(keys.map(key => [key, to[key]])) }
}

const names = Object.keys(textsOf()) as Name[]

const textsInForm = (data: FormData): Texts => ({
  ...(Object.fromEntries(names.map(name => [name, textOf(data, name)])) as Texts),
  vlan_id: textOf(data, 'offered_vlan') || textOf(data, 'vlan_id'),
})

/** Only the changed fields, so concurrent edits to other fields are kept. @throws Refusal */
export function changesBetween(old: Texts, next: Texts, vlans: readonly Vlan[]): object {
  const sent = names.filter(name => old[name] !== next[name])
  return Object.assign({}, ...sent.map(name => fieldsOf(name, next[name], vlans)))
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

/** The words that find a VLAN from its name or its `vlanText`. */
export const vlanSearchOf = (text: string): string => text.replace(/[()]/g, ' ')

/**
 * The texts of a form, and the VLANs that its VLAN field may mean. If several VLANs have the typed name, it stands for
 * the one of the network's site.
 * @param findInheritedSite is called unless the form gives a site
 */
export async function readForm(
  data: FormData,
  findInheritedSite: () => Promise<string | undefined> | string | undefined,
): Promise<{ readonly texts: Texts; readonly vlans: readonly Vlan[] }> {
  const texts = textsInForm(data)
  if (/^\d*$/.test(texts.vlan_id)) return { texts, vlans: [] }
  // A search that is cut short must not end in part of a number, which would match nothing.
  const words = vlanSearchOf(texts.vlan_id).trim()
  const q = searchTextOf(words) === words ? words : searchTextOf(words)?.replace(/\d+$/, '')
  const { rows } = await callPage({ path: '/api/v1/vlans', query: { q, bare: false } })
  const vlans = vlansNamed(texts.vlan_id, rows.vlans)
  const site = vlans.length > 1 && (texts.site || (await findInheritedSite()))
  if (!site) return { texts, vlans }
  const query = { kind: 'vlan', site } as const
  const pools = await call({ method: 'GET', path: '/api/v1/number-pools', query })
  const [only, another] = vlans.filter(vlan => pools.some(({ name }) => name === vlan.pool_name))
  return { texts: only && !another ? { ...texts, vlan_id: vlanText(only) } : texts, vlans }
}
