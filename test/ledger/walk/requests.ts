// What a command asks for, in a form that does not depend on its type.
import {
  type Change,
  COMMAND_VERSION,
  type Command,
  type Import,
  type LedgerRows,
  parseSteps,
  partId,
} from '../../../src/ledger/index.js'

/** A command, or one step of a transaction, bulk request or import. */
export type Part = { readonly type: string; readonly [field: string]: unknown }

export type Asked = {
  readonly parts: readonly Part[]
  /** The import that the command applies or undoes. */
  readonly running: Import | null
  /** The changes that the command undoes. */
  readonly undone: readonly Change[]
}

/** Call before the command, because an import forgets the steps that it has applied. */
export function askedBy(rows: LedgerRows, command: Command): Asked {
  const running = command.type === 'import.advance' ? rows.imports.imports.byKey(command.uid) : null
  const undoes = command.type === 'transaction' ? command.undoes : undefined
  const undone = undoes === undefined ? [] : rows.changesOf(undoes)
  const hasSteps = command.type === 'transaction' || command.type === 'bulk'
  const parts = hasSteps ? command.steps : [command, ...stepsOf(rows, running)]
  return { parts: parts as readonly Part[], running, undone }
}

function stepsOf(rows: LedgerRows, running: Import | null): readonly object[] {
  if (running?.state !== 'applying') return []
  return Array.from({ length: running.partCount }, (_, part) => partId(running.uid, part))
    .flatMap(id => parseSteps(rows.imports.parts.byKey(id)?.steps ?? '[]', COMMAND_VERSION))
    .map(({ command }) => command)
}
