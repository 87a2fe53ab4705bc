// Undoes an action. The ledger checks all of the undo before any of it is applied, so a conflict changes nothing.
import { GatewayError } from '../../../../gateway/index.js'
import type { Command, Refusal } from '../../../../ledger/index.js'
import type { Access } from '../../../access.js'
import { refusalsOfSequence } from '../../../dry-run.js'
import { Refused, ServiceRefused } from '../../../refusals.js'
import { standingUndosOf } from '../reads.js'
import { type Conflict, type Group, isConflict, planActionUndo } from './action-plan.js'
import { conflictsIn, type Part, partsOf } from './commands.js'
import { countsOf, totalOf, type UndoCounts } from './counts.js'
import { groupsUndoneBy } from './progress.js'
import { UNDO_CHANGES_MAX } from './read-action.js'

/** One check normally finds all conflicts. Leaving those out can cause more, as for a network whose host stays. */
const CHECKS_MAX = 8

export type UndoRequest = {
  readonly skipsConflicts: boolean
  /** The revision that ended an earlier try of this request. That try is reported again, and nothing is changed. */
  readonly replayedFrom: number | null
  /** Is null in a preview. @throws Refused, GatewayError */
  readonly submit: ((command: Command, isLast: boolean) => Promise<unknown>) | null
}

export type UndoReport = {
  /** With `refused`, nothing was changed, and `counts` has what could be undone by skipping the conflicts. */
  readonly state: 'undone' | 'interrupted' | 'refused'
  readonly counts: UndoCounts
  readonly conflicts: readonly Conflict[]
  /** The objects that conflict, and those that belong to them. */
  readonly skippedCount: number
  readonly remainingCount: number
  /** What interrupted the undo. */
  readonly error?: Refused | GatewayError
}

/**
 * Call `read` first.
 * @param revision any revision of an action that is no import @throws ServiceRefused, Refused, GatewayError
 */
export async function undoAction(
  access: Access,
  revision: number,
  { skipsConflicts, replayedFrom, submit }: UndoRequest,
): Promise<UndoReport> {
  const all = await planActionUndo(access, revision)
  const groups = await withoutUndone(access, revision, all)
  if (replayedFrom !== null) return reportAgain(access, replayedFrom, all, groups)
  if (groups.length === 0)
    throw new ServiceRefused(
      all.length === 0
        ? { code: 'not-undoable', why: 'it left everything as it was' }
        : { code: 'already-undone', revision },
    )
  // A single group has nothing to skip, so its command is its own check.
  const needsCheck = submit === null || groups.length > 1
  const isSettled = !needsCheck || (await findConflicts(access, groups, submit === null))
  const undoable = groups.filter(isFree)
  const isAllowed = skipsConflicts ? undoable.length > 0 : undoable.length === groups.length
  if (!isSettled || !isAllowed) return refusal(groups)
  if (submit === null) return report('undone', undoable, groups)
  return apply(access, groups, submit)
}

async function withoutUndone(
  access: Access,
  revision: number,
  groups: readonly Group[],
): Promise<Group[]> {
  const { store } = access.service.internal
  const firstRevision = store.reads.actions.of(revision)?.firstRevision ?? revision
  const undos = standingUndosOf(store, firstRevision, UNDO_CHANGES_MAX)
  const undone = await groupsUndoneBy(access, undos, groups)
  return groups.filter(group => !undone.has(group))
}

/**
 * Adds the conflicts that the ledger finds to their groups.
 * @returns whether the ledger has accepted the other groups @throws Refused for anything but a conflict
 */
async function findConflicts(
  access: Access,
  groups: readonly Group[],
  keepsWarnings: boolean,
): Promise<boolean> {
  for (let check = 0; check < CHECKS_MAX; check++) {
    const parts = partsOf(groups.filter(isFree))
    const commands = parts.map(({ command }) => command)
    const { refusals, warnings } = await refusalsOfSequence(access, commands)
    if (refusals.every(one => one === null)) {
      if (keepsWarnings) access.warn(warnings)
      return true
    }
    for (const [index, one] of refusals.entries())
      if (one !== null) noteConflicts(access, parts[index] as Part, one)
  }
  return false
}

/** A group's first refusal may be the cause of its later ones, so only that is kept. @throws Refused */
function noteConflicts(access: Access, part: Part, refused: Refusal): void {
  const conflicts = conflictsIn(part, refused)
  if (conflicts.length === 0) throw new Refused(access.refusalAsSeen(refused))
  for (const { group, change, cause } of conflicts) {
    if (!isConflict(cause)) throw new Refused(access.refusalAsSeen(cause))
    if (isFree(group)) group.conflicts.push({ change, cause })
  }
}

async function apply(
  access: Access,
  groups: readonly Group[],
  submit: NonNullable<UndoRequest['submit']>,
): Promise<UndoReport> {
  const parts = partsOf(groups.filter(isFree))
  const undone: Group[] = []
  for (const part of parts) {
    try {
      await submit(part.command, part === parts.at(-1))
    } catch (error) {
      if (undone.length === 0 && error instanceof Refused) {
        noteConflicts(access, part, error.refusal)
        return refusal(groups)
      }
      const isInterruption = error instanceof Refused || error instanceof GatewayError
      if (undone.length === 0 || !isInterruption) throw error
      return { ...report('interrupted', undone, groups), error }
    }
    undone.push(...part.groups)
  }
  return report('undone', undone, groups)
}

/** @param left the groups that no recorded undo has undone */
async function reportAgain(
  access: Access,
  lastRevision: number,
  all: readonly Group[],
  left: readonly Group[],
): Promise<UndoReport> {
  const { actions } = access.service.internal.store.reads
  const firstRevision = actions.of(lastRevision)?.firstRevision ?? lastRevision
  const earlier = actions
    .revisionsOf(firstRevision, { before: lastRevision, limit: UNDO_CHANGES_MAX })
    .map(({ id }) => id)
  const undone = await groupsUndoneBy(access, [...earlier, lastRevision], all)
  const skipped = left.filter(group => !undone.has(group))
  await findConflicts(access, skipped, false)
  return report('undone', [...undone], skipped)
}

/** An action of which nothing can ever be undone has no conflicts to list. @throws ServiceRefused not-undoable */
function refusal(groups: readonly Group[]): UndoReport {
  const undoable = groups.filter(isFree)
  const refused = report('refused', undoable, groups)
  const causes = refused.conflicts.map(({ cause }) => cause)
  const [first] = causes
  const isHopeless = undoable.length === 0 && causes.every(({ code }) => code === 'not-undoable')
  if (isHopeless && first?.code === 'not-undoable') throw new ServiceRefused(first)
  return refused
}

function report(
  state: UndoReport['state'],
  undone: readonly Group[],
  groups: readonly Group[],
): UndoReport {
  const isUndone = new Set(undone)
  const left = groups.filter(group => !isUndone.has(group))
  const skipped = left.filter(group => !isFree(group))
  const conflicts = skipped.flatMap(group => group.conflicts)
  return {
    state,
    counts: countsOf(undone),
    conflicts,
    skippedCount: Math.max(conflicts.length, totalOf(countsOf(skipped))),
    remainingCount: totalOf(countsOf(left.filter(isFree))),
  }
}

function isFree({ conflicts }: Group): boolean {
  return conflicts.length === 0
}
