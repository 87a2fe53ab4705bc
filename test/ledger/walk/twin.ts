// A second ledger that takes the same steps as the episode's, but runs no previews. A preview runs a command's rule and
// rolls it back, so whatever the rollback misses makes the two differ.
import { deepStrictEqual } from 'node:assert'
import { TRIAL_LIMITS } from '../../../src/ledger/core/trial.js'
import { partId } from '../../../src/ledger/features/imports/entities.js'
import {
  type Command,
  commandVersionOf,
  isPreviewable,
  Ledger,
  type LogEntryStamp,
  type Outcome,
  type Request,
} from '../../../src/ledger/index.js'
import type { Database } from '../../../src/store/open.js'
import { SqliteRows } from '../../../src/store/rows.js'
import { hashState } from '../../../src/store/scan/state-hash.js'
import type { Draw } from './draw.js'
import { commandTypes, drawCommand } from './generators.js'
import { differenceOf, memoryLines } from './memory.js'

const ABANDONED_RATE = 0.2
const TRIAL_CHANGES_MAX = 7
const TYPES_ROLLED_BACK = commandTypes.filter(type => isPreviewable({ type }))

export class Twin {
  readonly rows: SqliteRows
  readonly #ledger: Ledger

  constructor(readonly db: Database) {
    db.exec('BEGIN')
    this.rows = new SqliteRows(db)
    this.#ledger = new Ledger(this.rows)
  }

  /** @throws if the twin's outcome is another */
  follow(request: Request, stamp: LogEntryStamp, outcome: Outcome): void {
    const own = this.#ledger.execute(request, stamp)
    deepStrictEqual(outcome, own, `previews have changed the outcome of ${request.command.type}`)
  }

  /** @param db flushed @throws if the rows or the memory differ */
  compare(ledger: Ledger, db: Database): void {
    this.rows.flush()
    deepStrictEqual(hashOf(db), hashOf(this.db), 'previews have changed the state hash')
    const difference = differenceOf(memoryLines(ledger), memoryLines(this.#ledger))
    if (difference !== null) throw new Error(`previews have changed the memory: ${difference}`)
  }
}

/**
 * Sometimes a command to preview without sending it. The real command would hide a leftover of its own preview, such as
 * a cached value, by writing the same again.
 */
export function abandonedPreview(draw: Draw, version: number): Command | null {
  if (draw.reads.cluster() === null || !draw.chance(ABANDONED_RATE)) return null
  const command = drawCommand(draw, draw.oneOf(...TYPES_ROLLED_BACK))
  return commandVersionOf(command) <= version ? command : null
}

/** null if the command has no preview. Like a dry run, it ignores the idempotency key. */
export function rehearsalOf(
  ledger: Ledger,
  request: Request,
  stamp: LogEntryStamp,
): Outcome | null {
  if (!isPreviewable(request.command)) return null
  const timeMs = stamp.timeMs + (ledger.cluster()?.time?.addedMs ?? 0)
  const question = [
    { ...request, idempotency: null },
    { ...stamp, timeMs },
  ] as const
  // The limit is so low that many trials give up partway, each time at another change.
  const limits = { ...TRIAL_LIMITS, changes: stamp.revision % TRIAL_CHANGES_MAX }
  return ledger.tryToRehearse(...question, limits) ?? ledger.rehearse(...question)
}

/**
 * Tries the steps that an import has left, as the preview of a small import does, in case the command applies them.
 * @returns whether there were any
 */
export function tryStepsOf(ledger: Ledger, { command }: Request, stamp: LogEntryStamp): boolean {
  if (command.type !== 'import.advance') return false
  const { imports, parts } = ledger.rows.imports
  const stored = imports.byKey(command.uid)
  if (stored?.state !== 'applying') return false
  const { actor, actorId: userId, narrowing, source, part, partCount } = stored
  const timeMs = stamp.timeMs + (ledger.cluster()?.time?.addedMs ?? 0)
  const caller = { actor, userId, narrowing, ...(source && { source: source.name }) }
  const terms = { ...caller, version: ledger.version(), timeMs }
  const stepsOf = (at: number): string => parts.byKey(partId(stored.uid, at))?.steps ?? '[]'
  const left = Array.from({ length: partCount - part }, (_, at) => stepsOf(part + at))
  for (const changes of [stamp.revision % TRIAL_CHANGES_MAX, TRIAL_LIMITS.changes])
    ledger.tryImport(
      { terms, parts: left, limits: { ...TRIAL_LIMITS, changes } },
      stamp.revision - 1,
    )
  return true
}

/**
 * Call it before the command is executed. A dry run does not predict the answer to a key that has been used before.
 * @returns a check that throws unless the preview had the command's refusal, or its result and warnings
 */
export function watchRehearsal(
  { plan }: Ledger,
  { command, idempotency, principal }: Request,
  rehearsed: Outcome | null,
): (outcome: Outcome) => void {
  const isKeyUsed = idempotency !== null && plan.storedOutcome(idempotency, principal, 0) !== null
  return outcome => {
    if (rehearsed === null || isKeyUsed) return
    deepStrictEqual(rehearsed, outcome, `the preview of ${command.type} differs from the command`)
  }
}

function hashOf(db: Database): unknown {
  const hashing = hashState(db)
  for (;;) {
    const { done, value } = hashing.next()
    if (done) return value
  }
}
