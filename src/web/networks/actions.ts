// Network actions. Each shows a one-line notice, with an undo button where possible.

import { Action } from '../api/action'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Body, Request, Target } from '../api/request'
import type { Api } from '../api/types'
import { announce } from '../parts/announce'
import { t } from '../ui/i18n'
import type { Network } from './tree/tree'
import { networkTreeKey } from './tree/tree-query'

/** Refetches the network trees (the "forest") and details now instead of waiting for the change feed. */
const refresh = (): Promise<void> => queryClient.invalidateQueries({ queryKey: networkTreeKey })

type NewNetwork = Body<'POST', '/api/v1/networks'>
export type NetworkChanges = Body<'PATCH', '/api/v1/networks/{id}'>

export const creationOf = (body: NewNetwork): Request<'POST', '/api/v1/networks'> => ({
  method: 'POST',
  path: '/api/v1/networks',
  body,
})

/** @throws Refusal */
export async function createNetwork(body: NewNetwork): Promise<Api.Network> {
  const action = new Action()
  const created = await call(creationOf(body), { action })
  const { cidr, description: name } = created
  const text = name ? t('namedNetworkCreated', { cidr, name }) : t('networkCreated', { cidr })
  announce(action, text)
  await refresh()
  return created
}

export async function changeNetwork(
  { id, cidr }: Api.Network,
  changes: NetworkChanges,
  ifMatch: number | null,
): Promise<void> {
  const action = new Action()
  await call(
    { method: 'PATCH', path: '/api/v1/networks/{id}', params: { id }, body: changes },
    { action, ifMatch },
  )
  announce(action, t('addressUpdated', { ip: cidr }))
  await refresh()
}

/** What becomes of the contents. Without a mode, the node refuses to delete a network that has addresses. */
export type DeletionMode = 'to_parent' | 'with_contents'

export const deletionOf = (
  { id }: Network,
  mode: DeletionMode | undefined,
  isForced: boolean,
): Request<'DELETE', '/api/v1/networks/{id}'> => ({
  method: 'DELETE',
  path: '/api/v1/networks/{id}',
  params: { id },
  query: mode ? { [mode]: true, force: isForced || undefined } : {},
})

/** Deletes a network or a site, and offers an undo. The node refuses if the contents differ from those in `effects`. */
export async function deleteAsPreviewed<P extends '/api/v1/networks/{id}' | '/api/v1/sites/{name}'>(
  request: Request<'DELETE', P>,
  effects: Api.DryRun,
  notice: string,
): Promise<void> {
  const query = { ...(request as Target).query, if_contents: effects.contents?.digest }
  const action = new Action()
  await call<'DELETE', P>({ ...request, query }, { action })
  announce(action, notice)
  void queryClient.invalidateQueries()
}

export type ReshapeAction = 'resize' | 'split' | 'merge' | 'move'
type ReshapePath = `/api/v1/networks/{id}/${ReshapeAction}`
export type ReshapeBody = { [Path in ReshapePath]: Body<'POST', Path> }[ReshapePath]
export type Reshaping = Request<'POST', ReshapePath>

/** @param effects of the same request's dry run */
export async function reshapeNetwork(
  { cidr }: Network,
  kind: ReshapeAction,
  request: Reshaping,
  { deleted }: Api.DryRun,
): Promise<void> {
  const action = new Action()
  const parts = [await call(request, { action })].flat()
  const { cidr: target, vrf } = parts[0] as Api.Network
  const other = deleted[0]?.cidr ?? ''
  // Zones, grants and the user's own rights may have changed too.
  void queryClient.invalidateQueries()
  announce(action, t(`${kind}Done`, { cidr, target, vrf, other, n: parts.length }))
  await refresh()
}
