// Finds the scopes that a caller has lost because a grant ended or shrank with its network.
import { type Cidr, grantFromImage, Rights } from '../../ledger/index.js'
import type { Access } from '../access.js'
import { ANY_CHANGE, searchChanges } from '../history/changes/search-changes.js'

export type EndedScope = { readonly cidr: Cidr; readonly revision: number; readonly timeMs: number }

/** Leaves out what the caller's token does not cover. @throws the signal's reason */
export async function* endedScopes(
  { rights, service }: Access,
  vrfId: number,
  signal: AbortSignal,
): AsyncGenerator<EndedScope> {
  if (rights === null) return
  const { userId, narrowing } = rights
  const { store } = service.internal
  const identities = store.reads.identities()
  // The search fails while the index is being built, so it is avoided wherever it cannot find anything.
  const readsByRole = identities.user(userId)?.role !== 'member'
  if (readsByRole || !store.reads.plan.hasDeletedGrants()) return
  const teams = identities.teamsOf(userId)
  const query = { ...ANY_CHANGE, actions: ['grant.deleted'] } as const
  for await (const change of searchChanges(store, query, signal)) {
    const { entityId, before, revision, timeMs } = change
    if (before?.remaining_cidrs === undefined) continue
    const grant = grantFromImage(entityId, before)
    const wasCallers = grant.userId === userId || teams.some(({ id }) => id === grant.teamId)
    if (!wasCallers) continue
    const { visible } = new Rights(userId, 'member', [grant], narrowing)
    for (const cidr of visible?.cidrs.get(vrfId) ?? []) yield { cidr, revision, timeMs }
  }
}
