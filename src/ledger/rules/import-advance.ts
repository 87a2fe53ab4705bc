// Applies or undoes the next batch of an import's steps, as proposed by the leader.
import type { Command } from '../commands.js'
import { rolePermissions } from '../identity/nouns.js'
import { PART_STEPS_MAX } from '../imports/commands.js'
import { type Import, type ImportPart, partId } from '../imports/nouns.js'
import type { ImportExceptions, ImportStep, RowUndoRecord } from '../imports/steps.js'
import type { Refusal } from '../outcomes.js'
import type { CommandContext } from './command-context.js'
import { answer, type Decision } from './decision.js'
import { takeStep } from './import-steps.js'
import { undoImportStep } from './import-undo.js'

/** A batch stops early after this many changes, since creating a network also moves its contents. */
const BATCH_CHANGES = 500
/** These refusals mean that someone else has created the entity in the meantime. */
const alreadyExists: ReadonlySet<Refusal['code']> = new Set([
  'vrf-exists',
  'network-exists',
  'subnet-exists',
  'pool-exists',
])

/** The result's `rows` is 1 if a batch ran, else 0. `more` means the import is not finished. */
export function advanceImport(
  context: CommandContext,
  command: Command<'import.advance'>,
): Decision {
  const { imports, parts } = context.rows.imports
  const found = imports.byKey(command.uid)
  const isUnderWay = found?.state === 'applying' || found?.state === 'undoing'
  if (found === null || !isUnderWay) return answer({ type: 'slice', rows: 0, more: false })
  if (found.part !== command.part || found.step !== command.step)
    return answer({ type: 'slice', rows: 0, more: true })
  if (!isStillPermitted(context, found)) {
    imports.save({ ...found, state: 'stopped', revision: context.revision })
    return answer({ type: 'slice', rows: 0, more: false })
  }
  const { actor, actorId, clientAddress, name, uid } = found
  const file = name === null ? '' : ` of ${name}`
  const userAgent = `${found.state === 'undoing' ? 'undo of ' : ''}import ${uid}${file}`
  const who = actorId === null ? {} : { userId: actorId }
  context.actFor({ actor, clientAddress, userAgent, ...who })
  const at = found.state === 'applying' ? found.part : found.part - 1
  const part = parts.byKey(partId(uid, at))
  const after =
    part === null
      ? { ...found, part: found.part + (found.state === 'applying' ? 1 : -1), step: 0 }
      : found.state === 'applying'
        ? apply(context, found, part)
        : undo(context, found, part)
  const isOver = after.state === 'applying' ? after.part >= after.partCount : after.part <= 0
  const ended = { endedMs: context.timeMs, revision: context.revision }
  const state = after.state === 'applying' ? 'applied' : 'undone'
  imports.save(isOver ? { ...after, state, ...ended } : after)
  return answer({ type: 'slice', rows: 1, more: !isOver })
}

function isStillPermitted({ identities }: CommandContext, { actorId }: Import): boolean {
  if (actorId === null) return true
  const user = identities.user(actorId)
  return user?.isActive === true && rolePermissions[user.role].has('update')
}

function apply(context: CommandContext, found: Import, part: ImportPart): Import {
  const steps = JSON.parse(part.steps) as readonly ImportStep[]
  const done = JSON.parse(part.done) as RowUndoRecord[]
  const news = JSON.parse(part.news) as ImportExceptions
  const [refused, same] = [[...news.refused], [...news.same]]
  const madeBefore = done.length
  let next = found.step
  const last = Math.min(steps.length, next + PART_STEPS_MAX)
  for (; next < last && context.changesMade < BATCH_CHANGES; next++) {
    const { row, command } = steps[next] as ImportStep
    const { decision, deed } = takeStep(context, command)
    if (deed !== null) done.push({ row, ...deed })
    const isThere = decision.ok || alreadyExists.has(decision.refusal.code)
    if (deed === null && isThere) same.push([row, command.type])
    else if (!decision.ok) refused.push([row, command.type, decision.refusal])
  }
  const isOver = next >= steps.length
  context.rows.imports.parts.save({
    ...part,
    steps: isOver ? '[]' : part.steps,
    done: JSON.stringify(done),
    news: JSON.stringify({ ...news, refused, same }),
  })
  return {
    ...found,
    ...(isOver ? { part: found.part + 1, step: 0 } : { step: next }),
    taken: found.taken + next - found.step,
    refused: found.refused + refused.length - news.refused.length,
    made: found.made + done.length - madeBefore,
  }
}

function undo(context: CommandContext, found: Import, part: ImportPart): Import {
  const done = JSON.parse(part.done) as RowUndoRecord[]
  const news = JSON.parse(part.news) as ImportExceptions
  const kept = [...news.kept]
  const madeBefore = done.length
  while (done.length > 0 && context.changesMade < BATCH_CHANGES) {
    const deed = done.pop() as RowUndoRecord
    const refusal = undoImportStep(context, deed)
    if (refusal !== null) kept.push([deed.row, refusal])
  }
  context.rows.imports.parts.save({
    ...part,
    done: JSON.stringify(done),
    news: JSON.stringify({ ...news, kept }),
  })
  return {
    ...found,
    // Advancing `step` distinguishes the next command from a duplicate of this one.
    ...(done.length === 0 ? { part: found.part - 1, step: 0 } : { step: found.step + 1 }),
    made: found.made - (madeBefore - done.length),
    kept: found.kept + kept.length - news.kept.length,
  }
}
