// Collects the warnings that the ledger's rules give during the steps of an import or of its undo, with their rows.

import { sourceOf } from '../../core/claims/source-marks.js'
import type { CommandContext } from '../../core/command-context.js'
import { warnOfLostTargets } from '../../core/dns/lost-names.js'
import { deepEqual } from '../../core/no-change.js'
import { stillHolds } from '../../core/outdated-warnings.js'
import type { Warning } from '../../core/warnings.js'
import { FOLLOW_VERSION } from '../../declarations/command-versions.js'
import { type Import, partId } from './entities.js'
import type { ImportExceptions, RowWarning, StoredWarnings } from './exceptions.js'

/** It stands in for the warnings beyond `IMPORT_WARNINGS_MAX`. */
export type ImportWarning = { readonly code: 'too-many-warnings' }

const IMPORT_WARNINGS_MAX = 500

const NOT_FOR_IMPORTS: ReadonlySet<Warning['code']> = new Set([
  // An import records what exists already, so these would only repeat a network's status for each of its hosts.
  'network-is-container',
  'network-is-deprecated',
  'network-is-reserved',
  // The planner words these itself, in the row's reason.
  'required-fields-missing',
  'dns-ttl-capped',
  'dns-ttl-ignored',
  'dns-only-ignored',
  'expiry-added',
  'expiry-brought-forward',
])

export class RowWarnings {
  readonly rows: RowWarning[] = []

  /** @param sourceId that of the import's source, if it has one */
  constructor(private readonly sourceId: number | null) {}

  /** Call it after each step. It takes the step's warnings out of the context, and drops them if the step did nothing. */
  collect(context: CommandContext, row: number, hasTakenEffect: boolean): void {
    if (context.version < FOLLOW_VERSION) return
    if (hasTakenEffect && this.rows.length <= IMPORT_WARNINGS_MAX) warnOfLostTargets(context)
    const { warnings } = context
    context.warnings = null
    context.lostNames = null
    if (warnings === null || !hasTakenEffect) return
    for (const warning of warnings)
      if (this.#isWorthShowing(context, warning)) addWarning(this.rows, [row, warning])
  }

  #isWorthShowing(context: CommandContext, warning: Warning): boolean {
    if (warning.code !== 'source-ownership-ended') return !NOT_FOR_IMPORTS.has(warning.code)
    // A source keeps the entries that it moves or resizes itself.
    const { sourceId } = this
    return sourceId === null || sourceOf(context, { sourceId })?.name !== warning.source
  }
}

function addWarning(rows: RowWarning[], added: RowWarning): void {
  if (rows.length > IMPORT_WARNINGS_MAX) return
  const [row, warning] = added
  if (rows.some(([otherRow, other]) => otherRow === row && deepEqual(other, warning))) return
  rows.push(rows.length < IMPORT_WARNINGS_MAX ? added : [row, { code: 'too-many-warnings' }])
}

/** Call it after the last step. @returns the warnings whose cause no later step has removed */
export function lastingWarnings(
  context: CommandContext,
  rows: readonly RowWarning[],
): RowWarning[] {
  return rows.filter(([, warning]) => stillHolds(context, warning))
}

/** Adds the warnings of one batch to the import's first part. Call it after the batch has saved its own part. */
export function storeWarnings(
  context: CommandContext,
  { uid, state }: Import,
  added: readonly RowWarning[],
  isFinished: boolean,
): void {
  if (context.version < FOLLOW_VERSION || (added.length === 0 && !isFinished)) return
  const { parts } = context.rows.imports
  const first = parts.byKey(partId(uid, 0))
  if (first === null) return
  const exceptions = JSON.parse(first.news) as ImportExceptions
  const isUndo = state === 'undoing'
  const userId = context.rights?.userId ?? null
  const before = exceptions.warnings
  const earlier = before?.isUndo === isUndo && before.userId === userId ? before.rows : []
  const all = [...earlier]
  for (const one of added) addWarning(all, one)
  const rows = isFinished ? lastingWarnings(context, all) : all
  if (deepEqual(rows, earlier)) return
  const warnings: StoredWarnings = { isUndo, userId, rows }
  parts.save({ ...first, news: JSON.stringify({ ...exceptions, warnings }) })
}
