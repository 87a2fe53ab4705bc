// The actions on VRFs.
import { Action } from '../api/action'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Request } from '../api/request'
import type { Api } from '../api/types'
import { announce } from '../parts/announce'
import type { Edit } from '../parts/useEdit'
import { t } from '../ui/i18n'

export type Vrf = Api.Vrf

/** Shared with the VRF selector in the form for a new network. */
export const vrfsKey = ['networks', 'vrfs']

export async function createVrf(body: Api.NewVrf): Promise<void> {
  const action = new Action()
  const { name } = await call({ method: 'POST', path: '/api/v1/vrfs', body }, { action })
  await announceAndRefresh(action, t('itemCreated', { name }))
}

export async function changeVrf(body: Api.VrfPatch, { opened, ifMatch }: Edit<Vrf>): Promise<void> {
  const action = new Action()
  const { name } = await call(
    { method: 'PATCH', path: '/api/v1/vrfs/{id}', params: { id: opened.id }, body },
    { action, ifMatch },
  )
  await announceAndRefresh(action, t('itemSaved', { name }))
}

export const deletionOf = ({ id }: Vrf): Request<'DELETE', '/api/v1/vrfs/{id}'> => ({
  method: 'DELETE',
  path: '/api/v1/vrfs/{id}',
  params: { id },
})

export async function deleteVrf(vrf: Vrf): Promise<void> {
  const action = new Action()
  await call(deletionOf(vrf), { action })
  await announceAndRefresh(action, t('itemDeleted', { name: vrf.name }))
}

function announceAndRefresh(action: Action, text: string): Promise<void> {
  announce(action, text)
  return queryClient.invalidateQueries({ queryKey: vrfsKey })
}
