// Network actions. Each shows a one-line notice, with an undo button where possible.

import { undoRevision } from '../addresses/move'
import { call, callForRevision } from '../api/call'
import { queryClient } from '../api/client'
import type { Body, Request, Target } from '../api/request'
import type { Api } from '../api/types'
import { openWarnings } from '../api/warnings'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'
import type { Network } from './tree/tree'
import { networkTreeKey } from './tree/tree-query'
import { adoptsAddresses } from './useDryRun'

/** Refetches the network trees (the "forest") and details now instead of waiting for the change feed. */
const refresh = (): Promise<void> => queryClient.invalidateQueries({ queryKey: networkTreeKey })

async function report(text: string, undo?: () => Promise<unknown>): Promise<void> {
  showNotice(text, undo && (() => undo().then(refresh)))
  await refresh()
}

type NewNetwork = Body<'POST', '/api/v1/networks'>
export type NetworkChanges = Body<'PATCH', '/api/v1/networks/{id}'>

export const creationOf = (body: NewNetwork): Request<'POST', '/api/v1/networks'> => ({
  method: 'POST',
  path: '/api/v1/networks',
  body,
})

/** @param effects of the same request's dry run @throws Refusal */
export async function createNetwork(body: NewNetwork, effects: Api.DryRun): Promise<Api.Network> {
  const created = await call(creationOf(body))
  const { id, cidr, description: name } = created
  const text = name ? t('namedNetworkCreated', { cidr, name }) : t('networkCreated', { cidr })
  // A network that holds something cannot be deleted.
  const isEmpty = !adoptsAddresses(effects) && !created.gateway_name
  const undo = () => call({ method: 'DELETE', path: '/api/v1/networks/{id}', params: { id } })
  await report(text, isEmpty ? undo : undefined)
  return created
}

/** @param previous the patch that undoes `changes` */
export async function changeNetwork(
  { id, cidr }: Api.Network,
  changes: NetworkChanges,
  previous: NetworkChanges,
): Promise<void> {
  const patch = (body: NetworkChanges) =>
    call({ method: 'PATCH', path: '/api/v1/networks/{id}', params: { id }, body })
  await patch(changes)
  await report(t('addressUpdated', { ip: cidr }), () => patch(previous))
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
  const earlierWarnings = openWarnings.get()
  const revision = await callForRevision<'DELETE', P>({ ...request, query })
  const warnings = openWarnings.get().filter(warning => !earlierWarnings.includes(warning))
  showNotice(
    notice,
    effects.deleted[0]?.undoable ? () => undoRevision(revision, warnings) : undefined,
  )
  void queryClient.invalidateQueries()
}

export type ReshapeAction = 'resize' | 'split' | 'merge' | 'move'
type ReshapePath = `/api/v1/networks/{id}/${ReshapeAction}`
export type ReshapeBody = { [Path in ReshapePath]: Body<'POST', Path> }[ReshapePath]
export type Reshaping = Request<'POST', ReshapePath>

/** @param effects of the same request's dry run */
export async function reshapeNetwork(
  { cidr }: Network,
  action: ReshapeAction,
  request: Reshaping,
  { deleted, adopted, warnings = [] }: Api.DryRun,
): Promise<void> {
  const parts = [await call(request)].flat()
  const { cidr: target, vrf, revision } = parts[0] as Api.Network
  const other = deleted[0]?.cidr ?? ''
  const isUndoable = deleted.length === 0 && !Object.values(adopted).some(Boolean)
  // Zones, grants and the user's own rights may have changed too.
  const refreshAll = (): void => void queryClient.invalidateQueries()
  const undo = async (): Promise<void> => {
    await call({
      method: 'POST',
      path: '/api/v1/changes/{revision}/undo',
      params: { revision },
      body: {},
    })
    const outdated = new Set(warnings.map(({ message }) => message))
    openWarnings.set(openWarnings.get().filter(({ message }) => !outdated.has(message)))
    refreshAll()
  }
  refreshAll()
  await report(
    t(`${action}Done`, { cidr, target, vrf, other, n: parts.length }),
    isUndoable ? undo : undefined,
  )
}
