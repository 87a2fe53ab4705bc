// Network actions. Each shows a one-line notice, with an undo button where possible.
import { call } from '../api/call'
import { client } from '../api/client'
import type { CustomValues, NetworkInTree } from '../api/types'
import { showNotice } from '../look/Notice'
import { t } from '../look/words'
import { type CustomChanges, formerValues } from '../parts/customValues'
import { forestKey } from './forest'
import type { NetworkFacts } from './NetworkFields'
import type { Network } from './tree'

/** Refetches the tree and network details now instead of waiting for the change feed. */
const refresh = (): Promise<void> => client.invalidateQueries({ queryKey: forestKey })

type NewNetwork = NetworkFacts & { readonly cidr: string; readonly vrf: string }

/** Returns the new network's id. @throws Refusal */
export async function createNetwork({ cidr, vrf, ...fields }: NewNetwork): Promise<string> {
  const { description, tags, ...facts } = fields
  const body = { cidr, vrf, ...(description && { description }), ...(tags && { tags }) }
  const made = await call<NetworkInTree>('POST', 'api/v1/networks', body)
  const path = `api/v1/networks/${made.id}`
  const takeBack = async (): Promise<void> => {
    await call('DELETE', path)
    await refresh()
  }
  // Roll back on failure, so an invalid gateway, for example, leaves no network behind.
  if (Object.keys(facts).length > 0)
    await call('PATCH', path, facts).catch(async error => {
      await takeBack()
      throw error
    })
  const name = description ?? ''
  showNotice(t(name === '' ? 'networkMade' : 'networkNamed', { cidr: made.cidr, name }), takeBack)
  await refresh()
  return made.id
}

type Changes = NetworkFacts & { readonly custom_fields?: CustomChanges }

/**
 * @param changed only the fields that changed
 * @param own the previous custom field values
 */
export async function changeNetwork(
  network: Network,
  changed: Changes,
  own: CustomValues,
): Promise<void> {
  const { name, tags, gateway, vlan, place, hold } = network
  const facts = { gateway, vlan_id: vlan, location: place, hold_hours: hold }
  const all = { description: name || null, tags, ...facts }
  const { custom_fields, ...others } = changed
  const names = Object.keys(others) as (keyof NetworkFacts)[]
  const former = {
    ...Object.fromEntries(names.map(fact => [fact, all[fact]])),
    ...(custom_fields && { custom_fields: formerValues(custom_fields, own) }),
  }
  await send(network, changed, former)
  showNotice(t('isChanged', { ip: network.cidr }), async () => {
    await send(network, former, changed)
    await refresh()
  })
  await refresh()
}

/** Custom fields use a separate endpoint. @param former used to roll them back if the other fields are refused */
async function send({ id }: Network, changed: Changes, former: Changes): Promise<void> {
  const { custom_fields, ...facts } = changed
  const setCustom = (values: CustomChanges | undefined): Promise<unknown> =>
    call('PUT', `api/subnets/${id.replace('net-', '')}`, { custom_fields: values })
  if (custom_fields) await setCustom(custom_fields)
  if (Object.keys(facts).length === 0) return
  await call('PATCH', `api/v1/networks/${id}`, facts).catch(async error => {
    if (custom_fields) await setCustom(former.custom_fields)
    throw error
  })
}

/** Cannot be undone, because the network's details are deleted with it. */
export async function deleteNetwork({ id, cidr }: Network): Promise<void> {
  await call('DELETE', `api/v1/networks/${id}`)
  showNotice(t('isDeleted', { cidr }))
  await refresh()
}

export type Refitting = 'resize' | 'split' | 'merge' | 'move'

/** @param into a CIDR (resize), a prefix length (split), a network id (merge) or a VRF (move) */
export async function refit(network: Network, how: Refitting, into: string): Promise<void> {
  const { id, cidr, vrf } = network
  const ask = (what: Refitting, body: object) =>
    call<unknown>('POST', `api/v1/networks/${id}/${what}`, body)
  const bodies = {
    resize: { cidr: into },
    split: { prefix_length: Number(into) },
    merge: { with: [into] },
    move: { vrf: into },
  }
  const made = await ask(how, bodies[how])
  const back = {
    resize: () => ask('resize', { cidr }),
    split: () => ask('merge', { with: (made as NetworkInTree[]).slice(1).map(part => part.id) }),
    // A merge cannot be undone, because the other network's details are lost.
    merge: undefined,
    move: () => ask('move', { vrf }),
  }[how]
  showNotice(
    t('isChanged', { ip: cidr }),
    back &&
      (async () => {
        await back()
        await refresh()
      }),
  )
  await refresh()
}
