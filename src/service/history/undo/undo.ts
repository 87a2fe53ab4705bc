// Undoes everything that one revision did, all or nothing, by one transaction planned from its history.
// The ledger restores deleted networks and number pools by itself.

import {
  type Change,
  type Command,
  isGrantCut,
  isRestorableDeletion,
  isSignedInAdmin,
  permissionOfStep,
  type Refusal,
  type TransactionStep,
} from '../../../ledger/index.js'
import type { Access } from '../../access.js'
import { Refused, ServiceRefused } from '../../refusals.js'
import { type ChangesToUndo, readChangesToUndo } from './large-revisions.js'
import { type NatUndo, undoNatLinks } from './nat.js'
import { type Obstacle, planRevision } from './revision-plan.js'

const PARTLY_HIDDEN = 'it also changed something that you may not see, so ask a manager to undo it'

const CHANGED_SINCE: ReadonlySet<string> = new Set([
  'revision-mismatch',
  'allocation-ended',
  'range-not-found',
  'zone-not-found',
  'record-not-found',
  'grant-not-found',
  'grant-exists',
])

export type UndoRefusal =
  | Obstacle
  | { readonly code: 'already-undone'; readonly revision: number }
  | { readonly code: 'undo-too-large'; readonly max: number }
  | { readonly code: 'change-not-found'; readonly revision: number }
  | { readonly code: 'partly-pruned'; readonly revision: number; readonly oldestRevision: number }

/**
 * @param submit submits the command with the request's idempotency key, and throws Refused if it is refused
 * @throws ServiceRefused, Refused, GatewayError
 */
export async function undoRevision<Answer>(
  access: Access,
  revision: number,
  submit: (command: Command<'transaction' | 'deletion.undo'>) => Promise<Answer>,
): Promise<Answer> {
  await access.read()
  const read = await readChangesToUndo(access, revision)
  const { rest: all, steps: natSteps } = requireWhole(access, read, revision)
  if (isRestorableDeletion(all)) {
    if (!access.rights?.isConfined) await access.require('update')
    return submit({ type: 'deletion.undo', revision })
  }
  // The ledger brings back the grants that ended or shrank with a network, whoever undoes the change.
  const changes = all.filter(change => !isGrantCut(change))
  const plan = planRevision(access, changes)
  const [blocked] = plan.obstacles
  if (blocked !== undefined) throw new ServiceRefused(blocked.obstacle)
  const steps = [...plan.steps.map(({ command }) => command), ...natSteps]
  await requireRights(access, changes, steps)
  try {
    return await submit({ type: 'transaction', steps, undoes: revision })
  } catch (error) {
    const isChanged = error instanceof Refused && isChangedSince(error.refusal)
    throw isChanged ? new ServiceRefused({ code: 'changed-since', revision }) : error
  }
}

/**
 * A revision that is not wholly shown to the caller does not exist, unless it is her own.
 * @param revision the one that the caller has named, for the refusal
 * @returns all changes of the revision that was read @throws ServiceRefused
 */
export function requireWhole(
  { caller, rights, service }: Access,
  { changes, seen: seenByChange, isComplete }: ChangesToUndo,
  revision: number,
): NatUndo {
  const isHidden = (change: Change) => {
    const seen = seenByChange.get(change) ?? null
    // All that an allocation's image may lack is its host's other address, which no undo sets.
    if (change.entity !== 'allocation' || seen === null) return seen !== change
    return !seen.before !== !change.before || !seen.after !== !change.after
  }
  const needsGrants = rights !== null && !rights.permits('update')
  const planned = needsGrants ? undoNatLinks(changes) : { steps: [], rest: changes }
  if (planned.rest.some(change => !isGrantCut(change) && isHidden(change)))
    throw new ServiceRefused(
      changes[0]?.origin.userId === caller?.user.id
        ? { code: 'not-undoable', why: PARTLY_HIDDEN }
        : { code: 'change-not-found', revision },
    )
  if (isComplete) return planned
  const oldestRevision = service.internal.store.reads.oldestRevision()
  throw new ServiceRefused({ code: 'partly-pruned', revision, oldestRevision })
}

/** Refuses early what the ledger would refuse. @param changes without the grant cuts @throws Refused, GatewayError */
export async function requireRights(
  access: Access,
  changes: readonly Pick<Change, 'entity'>[],
  steps: readonly TransactionStep[],
): Promise<void> {
  const identities = access.service.internal.store.reads.identities()
  // Also where anybody may undo, only an admin changes grants.
  const principal = access.caller && { ...access.caller.principal, permission: 'read' as const }
  if (changes.some(({ entity }) => entity === 'grant') && !isSignedInAdmin(identities, principal))
    throw new Refused({ code: 'carry-not-permitted', what: 'grants' })
  // Only the ledger knows what a grant allows.
  if (access.rights?.isConfined) return
  for (const permission of new Set(steps.map(permissionOfStep))) await access.require(permission)
}

/** Whether the ledger's refusal of an undo means that the object has a later change. */
export function isChangedSince(refusal: Refusal): boolean {
  return CHANGED_SINCE.has(refusal.code === 'step-refused' ? refusal.refusal.code : refusal.code)
}
