// Limits the bytes that one log entry adds to the audit log. A client's command that exceeds the limit is rolled back
// and refused, and a batch of a background job ends early.
import { SIZE_LIMIT_VERSION, UNDO_SIZE_VERSION } from '../declarations/command-versions.js'
import { BATCH_BYTES, CHANGE_BYTES_MAX } from '../declarations/limits.js'
import { ChangeSize, TooManyBytesError } from './change-size.js'
import type { CommandContext } from './command-context.js'
import type { Command } from './commands.js'
import { type Decision, type Refused, refuse } from './decision.js'

/**
 * The commands that can change many stored objects. The others are not measured, which spares them a savepoint. The
 * rule of a `refused` command may change only in-memory state that `UndoList` rolls back.
 */
const LARGE_COMMANDS: ReadonlyMap<Command['type'], 'refused' | 'batch'> = new Map([
  ['transaction', 'refused'],
  ['bulk', 'refused'],
  ['tags.apply', 'refused'],
  ['site.delete', 'refused'],
  ['site.rename', 'refused'],
  ['network.create', 'refused'],
  ['network.resize', 'refused'],
  ['network.split', 'refused'],
  ['network.merge', 'refused'],
  ['network.move', 'refused'],
  ['network.delete', 'refused'],
  ['network.delete-with-contents', 'refused'],
  ['merge.undo', 'refused'],
  ['subnet.create', 'refused'],
  ['region.create', 'refused'],
  ['region.retire', 'refused'],
  ['reservation.convert', 'refused'],
  ['pool.create', 'refused'],
  ['pool.delete', 'refused'],
  ['number-pool.delete', 'refused'],
  ['number.update', 'refused'],
  ['allocation.move', 'refused'],
  ['holder.release', 'refused'],
  ['holder.keep', 'refused'],
  ['expire', 'batch'],
  ['sweep', 'batch'],
  ['clock.move', 'batch'],
  ['job.advance', 'batch'],
  ['import.advance', 'batch'],
])

/** Runs the rule of a whole command. */
export function runMeasured(
  context: CommandContext,
  command: Command,
  rule: (context: CommandContext, command: Command) => Decision,
): Decision {
  const kind = LARGE_COMMANDS.get(command.type)
  if (kind === undefined || context.version < SIZE_LIMIT_VERSION) return rule(context, command)
  const isUndo = 'undoes' in command && command.undoes !== undefined
  const limitedType = isUndo ? growingPartOfUndo(context, command) : command.type
  if (limitedType === null) return rule(context, command)
  context.size = new ChangeSize()
  if (kind === 'batch') return rule(context, command)
  return limitSize(context, limitedType, () => rule(context, command))
}

/**
 * Most undos write only what their change recorded, so they need no limit and always remain possible. An undo that
 * renames a site or reshapes a network also reaches what has been added since, which can be of any size.
 * @returns the type of that command or step, for the refusal's advice; null if the undo has no limit
 */
function growingPartOfUndo({ version }: CommandContext, undo: Command): Command['type'] | null {
  if (version < UNDO_SIZE_VERSION) return null
  const parts = undo.type === 'transaction' ? undo.steps : [undo]
  return parts.find(({ type }) => LARGE_COMMANDS.has(type))?.type ?? null
}

/** Rolls back and refuses what `run` does if it records too many bytes. Has no effect in an unmeasured command. */
export function limitSize<Result>(
  context: CommandContext,
  command: Command['type'],
  run: () => Result,
): Result | Refused {
  const { size, isAtomic } = context
  if (size === null) return run()
  const { bytesMax } = size
  let result: Result | Refused = tooManyBytes(command)
  size.bytesMax = size.bytes + CHANGE_BYTES_MAX
  context.tentatively(() => {
    try {
      result = run()
      return true
    } catch (error) {
      if (!(error instanceof TooManyBytesError)) throw error
      context.isAtomic = isAtomic
      return false
    }
  })
  size.bytesMax = bytesMax
  return result
}

/** For the planning of an undo, which writes nothing. It gives up where the undo itself would be refused for its size. */
export function limitReads<Result>(
  context: CommandContext,
  command: Command['type'],
  read: () => Result,
): Result | Refused {
  if (context.version < UNDO_SIZE_VERSION) return read()
  context.size = new ChangeSize()
  context.size.bytesMax = CHANGE_BYTES_MAX
  try {
    return read()
  } catch (error) {
    if (error instanceof TooManyBytesError) return tooManyBytes(command)
    throw error
  }
}

function tooManyBytes(command: Command['type']): Refused {
  return refuse({ code: 'too-many-bytes', command, bytesMax: CHANGE_BYTES_MAX })
}

/** Whether a background job should leave its remaining rows to the next batch. False before the first change. */
export function isBatchFull({ size }: CommandContext): boolean {
  return size !== null && size.bytes >= BATCH_BYTES
}

/** Changes the rows in order until the batch is full. @returns the results for the rows that it reached */
export function untilBatchIsFull<Row, Result>(
  context: CommandContext,
  rows: readonly Row[],
  change: (row: Row) => Result,
): Result[] {
  const results: Result[] = []
  for (const row of rows) {
    if (isBatchFull(context)) break
    results.push(change(row))
  }
  return results
}
