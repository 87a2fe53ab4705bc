// Plans the undo of an action as groups of objects. A group is undone completely or not at all.
import {
  allocationImage,
  type Change,
  type Command,
  isGrantCut,
  isRestorableDeletion,
  type Refusal,
  type TransactionStep,
  WRITTEN_BY_UNDO,
} from '../../../../ledger/index.js'
import type { Access } from '../../../access.js'
import { Refused, ServiceRefused } from '../../../refusals.js'
import { planSiteRenameUndo } from '../../../sites/rename-history.js'
import { visitInSlices } from '../../../time-slicer.js'
import {
  netChangesOf,
  type Obstacle,
  type PlannedStep,
  planRevision,
  type RevisionPlan,
} from '../revision-plan.js'
import type { NetChange } from '../steps.js'
import { requireRights } from '../undo.js'
import { Belonging } from './belonging.js'
import { Chains, isLive } from './chains.js'
import { type ReadRevision, readAction } from './read-action.js'

export type Conflict = { readonly change: NetChange; readonly cause: Obstacle | Refusal }

export type GroupStep = {
  readonly command: TransactionStep
  /** The change that a refusal of the step is blamed on. */
  readonly change: NetChange
  /** The step's place among all steps of the undo. */
  readonly position: number
}

export type Group = {
  /** The net changes of each revision, latest first. */
  readonly changes: NetChange[]
  readonly steps: GroupStep[]
  /** Takes the place of the steps for a deletion or a site's rename, which have commands of their own. */
  readonly command?: Command
  /** Why the group cannot be undone; empty if no reason is known. */
  readonly conflicts: Conflict[]
}

/** These refusals concern the caller or the request. They are no conflict, so they cannot be skipped. */
const NO_CONFLICT: ReadonlySet<string> = new Set([
  'not-signed-in',
  'not-permitted',
  'not-granted',
  'carry-not-permitted',
  'idempotency-key-reused',
  'stale-request',
  'internal-error',
])

export function isConflict({ code }: Refusal): boolean {
  return !NO_CONFLICT.has(code)
}

/**
 * Call `read` first. The ledger has not checked the plan, so it may have more conflicts.
 * @param revision any revision of an action that is no import
 * @returns the groups, ordered by their latest change, latest first @throws ServiceRefused, Refused, GatewayError
 */
export async function planActionUndo(access: Access, revision: number): Promise<Group[]> {
  const groups: Group[] = []
  const ordinary: ReadRevision[] = []
  for (const read of await readAction(access, revision)) {
    if (read.rename !== null) groups.push(await planRename(access, read.rename))
    else if (isRestorableDeletion(read.rest)) groups.push(await planRestore(access, read))
    // The ledger brings back the grants that ended or shrank with a network, whoever undoes the change.
    else ordinary.push({ ...read, rest: read.rest.filter(change => !isGrantCut(change)) })
  }
  const planned = await planGroups(access, ordinary)
  const steps = planned.flatMap(group => group.steps.map(({ command }) => command))
  const undoable = planned.flatMap(group => (group.conflicts.length === 0 ? group.changes : []))
  await requireRights(access, undoable, steps)
  return [...groups, ...planned].sort((one, other) => latestOf(other) - latestOf(one))
}

export function latestOf({ changes }: Group): number {
  return changes[0]?.revision ?? 0
}

async function planRename(access: Access, event: Change): Promise<Group> {
  const changes = netChangesOf([event])
  try {
    const { command } = await planSiteRenameUndo(access, event)
    return { changes, steps: [], command, conflicts: [] }
  } catch (error) {
    const conflict = { change: changes[0] as NetChange, cause: causeOf(error) }
    return { changes, steps: [], conflicts: [conflict] }
  }
}

async function planRestore(access: Access, { revision, rest }: ReadRevision): Promise<Group> {
  if (!access.rights?.isConfined) await access.require('update')
  const changes = netChangesOf(rest.filter(change => !isGrantCut(change)))
  return { changes, steps: [], command: { type: 'deletion.undo', revision }, conflicts: [] }
}

/** @param revisions oldest first */
async function planGroups(access: Access, revisions: readonly ReadRevision[]): Promise<Group[]> {
  const chains = new Chains()
  await visitInSlices(access, revisions, ({ rest }) => chains.add(rest))
  const belonging = new Belonging()
  const all: Group = { changes: [], steps: [], conflicts: [] }
  const planOne = ({ rest, steps: natSteps }: ReadRevision): void => {
    const folded = chains.withEndingsFolded(rest)
    const changes = netChangesOf(folded)
    if (changes.length === 0) return
    const { steps, conflicts, isIndivisible } = planChanges(access, folded, changes, chains)
    belonging.add(changes, isIndivisible)
    for (const change of changes) all.changes.push(change)
    for (const conflict of conflicts) all.conflicts.push(conflict)
    for (const { command, change } of [...steps, ...natSteps.map(withHost(changes))])
      all.steps.push({
        command: change && chains.isChangedAgain(change) ? afterLaterSteps(command) : command,
        change: change ?? mainChangeOf(changes),
        position: all.steps.length,
      })
  }
  await visitInSlices(access, revisions.toReversed(), planOne, 1)
  const groups = new Map<string, Group>()
  const groupOf = (change: NetChange): Group => {
    const key = belonging.groupKeyOf(change)
    const group = groups.get(key) ?? { changes: [], steps: [], conflicts: [] }
    groups.set(key, group)
    return group
  }
  await visitInSlices(access, all.changes, change => groupOf(change).changes.push(change))
  await visitInSlices(access, all.steps, step => groupOf(step.change).steps.push(step))
  for (const conflict of all.conflicts) groupOf(conflict.change).conflicts.push(conflict)
  return [...groups.values()].filter(({ steps, conflicts }) => steps.length + conflicts.length > 0)
}

/** @param changes those of one revision @param netChanges the same, with one for each object */
function planChanges(
  access: Access,
  changes: readonly Change[],
  netChanges: readonly NetChange[],
  chains: Chains,
): { steps: readonly PlannedStep[]; conflicts: Conflict[]; isIndivisible: boolean } {
  let plan: RevisionPlan
  try {
    plan = planRevision(access, changes, change => chains.isChangedAgain(change))
  } catch (error) {
    const conflicts = [{ change: mainChangeOf(netChanges), cause: causeOf(error) }]
    return { steps: [], conflicts, isIndivisible: true }
  }
  const { steps, obstacles } = plan
  const isChangedByOther = (change: NetChange): boolean =>
    chains.followsForeignChange(change) ||
    (!chains.isChangedAgain(change) && wasRestoredSince(access, change))
  const changedByOthers = netChanges.filter(isChangedByOther).map(
    (change): Conflict => ({
      change,
      cause: { code: 'changed-since', revision: change.revision },
    }),
  )
  return {
    steps,
    conflicts: [
      ...obstacles.map(({ change, obstacle }) => ({ change, cause: obstacle })),
      ...changedByOthers,
    ],
    isIndivisible: steps.some(({ change }) => change === null),
  }
}

/** The step that restores an address checks no revision, because the end of the address's hold changes that too. */
function wasRestoredSince({ service }: Access, { entity, id, before, after }: NetChange): boolean {
  if (entity !== 'allocation' || !isLive(before) || isLive(after)) return false
  const current = service.internal.store.reads.allocation(id)
  return current !== null && allocationImage(current).released_at !== after?.released_at
}

/** The object no longer has the revision of its change by then, but that of the undo. */
function afterLaterSteps(step: TransactionStep): TransactionStep {
  const checksRevision = 'ifRevision' in step && step.ifRevision !== null
  return checksRevision ? { ...step, ifRevision: WRITTEN_BY_UNDO } : step
}

/** A step that takes NAT links back belongs to the address that the host returns to. */
function withHost(changes: readonly NetChange[]): (command: TransactionStep) => PlannedStep {
  return command => {
    const id = 'id' in command ? command.id : null
    const change = changes.find(one => one.entity === 'allocation' && one.id === id)
    return { command, change: change ?? null }
  }
}

/** The change that names a whole revision in a conflict. @param changes latest first */
export function mainChangeOf(changes: readonly NetChange[]): NetChange {
  const isMain = ({ entity }: NetChange): boolean =>
    entity === 'network' || entity === 'number-pool'
  return changes.find(isMain) ?? (changes[0] as NetChange)
}

/** @throws the error itself, unless it is a conflict */
function causeOf(error: unknown): Conflict['cause'] {
  if (error instanceof Refused && isConflict(error.refusal)) return error.refusal
  const refusal = error instanceof ServiceRefused ? error.refusal : null
  if (refusal?.code === 'changed-since' || refusal?.code === 'not-undoable') return refusal
  throw error
}
