// Network actions. Each shows a one-line notice, with an undo button where possible.

import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Api, CustomValues, NetworkInTree } from '../api/types'
import { t } from '../look/i18n'
import { showNotice } from '../look/Notice'
import { type CustomChanges, previousValues } from '../parts/customValues'
import type { NetworkAttributes } from './NetworkFields'
import type { Network } from './tree'
import { networkTreeKey } from './tree-query'

/** Refetches the network trees (the "forest") and details now instead of waiting for the change feed. */
const refresh = (): Promise<void> => queryClient.invalidateQueries({ queryKey: networkTreeKey })

type NewNetwork = NetworkAttributes & { readonly cidr: string; readonly vrf: string }

/** Returns the new network's id. @throws Refusal */
export async function createNetwork({ cidr, vrf, ...fields }: NewNetwork): Promise<string> {
  // The POST takes only the description and tags; the other attributes follow in a PATCH.
  const { description, tags, ...attributes } = fields
  const body = { cidr, vrf, ...(description && { description }), ...(tags && { tags }) }
  const created = await call<Api.Network>('POST', 'api/v1/networks', body)
  const path = `api/v1/networks/${created.id}`
  const remove = async (): Promise<void> => {
    await call('DELETE', path)
    await refresh()
  }
  // Roll back on failure, so an invalid gateway, for example, leaves no network behind.
  if (Object.keys(attributes).length > 0)
    await call('PATCH', path, attributes).catch(async error => {
      await remove()
      throw error
    })
  const name = description ?? ''
  showNotice(
    t(name === '' ? 'networkCreated' : 'namedNetworkCreated', { cidr: created.cidr, name }),
    remove,
  )
  await refresh()
  return created.id
}

type Changes = NetworkAttributes & { readonly custom_fields?: CustomChanges }

/**
 * @param changed only the fields that changed
 * @param customValues the previous custom field values
 */
export async function changeNetwork(
  network: Network,
  changed: Changes,
  customValues: CustomValues,
): Promise<void> {
  const { name, tags, gateway, vlan, place: networkLocation, hold: holdHours } = network
  const attributes = { gateway, vlan_id: vlan, location: networkLocation, hold_hours: holdHours }
  const currentValues = { description: name || null, tags, ...attributes }
  const { custom_fields, ...others } = changed
  const names = Object.keys(others) as (keyof NetworkAttributes)[]
  const previous = {
    ...Object.fromEntries(names.map(field => [field, currentValues[field]])),
    ...(custom_fields && { custom_fields: previousValues(custom_fields, customValues) }),
  }
  await send(network, changed, previous)
  showNotice(t('addressUpdated', { ip: network.cidr }), async () => {
    await send(network, previous, changed)
    await refresh()
  })
  await refresh()
}

/**
 * Saves the changes. Custom fields use a separate endpoint.
 * @param previous used to roll the custom fields back if the other fields are refused
 */
async function send({ id }: Network, changed: Changes, previous: Changes): Promise<void> {
  const { custom_fields, ...attributes } = changed
  const setCustom = (values: CustomChanges | undefined): Promise<unknown> =>
    call('PUT', `api/subnets/${id.replace('net-', '')}`, { custom_fields: values })
  if (custom_fields) await setCustom(custom_fields)
  if (Object.keys(attributes).length === 0) return
  await call('PATCH', `api/v1/networks/${id}`, attributes).catch(async error => {
    if (custom_fields) await setCustom(previous.custom_fields)
    throw error
  })
}

/** Cannot be undone, because the network's details are deleted with it. */
export async function deleteNetwork({ id, cidr }: Network): Promise<void> {
  await call('DELETE', `api/v1/networks/${id}`)
  showNotice(t('networkDeleted', { cidr }))
  await refresh()
}

export type ReshapeAction = 'resize' | 'split' | 'merge' | 'move'

/**
 * Resizes, splits, merges or moves a network.
 * @param target a CIDR (resize), a prefix length (split), a network id (merge) or a VRF (move)
 */
export async function reshapeNetwork(
  network: Network,
  action: ReshapeAction,
  target: string,
): Promise<void> {
  const { id, cidr, vrf } = network
  const post = (endpoint: ReshapeAction, body: object) =>
    call<unknown>('POST', `api/v1/networks/${id}/${endpoint}`, body)
  const bodies = {
    resize: { cidr: target },
    split: { prefix_length: Number(target) },
    merge: { with: [target] },
    move: { vrf: target },
  }
  const result = await post(action, bodies[action])
  const undo = {
    resize: () => post('resize', { cidr }),
    split: () => post('merge', { with: (result as NetworkInTree[]).slice(1).map(part => part.id) }),
    // A merge cannot be undone, because the other network's details are lost.
    merge: undefined,
    move: () => post('move', { vrf }),
  }[action]
  showNotice(
    t('addressUpdated', { ip: cidr }),
    undo &&
      (async () => {
        await undo()
        await refresh()
      }),
  )
  await refresh()
}
