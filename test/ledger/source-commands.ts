// Builders for the commands and import steps of sources.
import type {
  Command,
  ImportCommand,
  Source,
  SourceEntryKind,
  SourceRun,
} from '../../src/ledger/index.js'

/** The next run of that source, or the first one of a source with that name. */
export function nextRun(source: Source | string): SourceRun {
  const { name, id, lastRunRevision } =
    typeof source === 'string' ? { name: source, id: null, lastRunRevision: 0 } : source
  const settings = { format: 'csv', accounts: [], expectedIntervalMs: null, refusedCount: 0 }
  return { name, id, lastRunRevision, ...settings }
}

export function importOf(
  uid: string,
  commands: readonly ImportCommand[],
  source?: SourceRun,
): Command<'import.create'> {
  const steps = JSON.stringify(commands.map((command, row) => ({ row, command })))
  const file = { uid, name: null, about: '{}', rows: '', steps }
  const counts = { partCount: 1, stepCount: commands.length }
  return { type: 'import.create', ...file, ...counts, ...(source && { source }) }
}

export function removal(
  kind: SourceEntryKind,
  { id, revision }: { readonly id: number; readonly revision: number },
): ImportCommand {
  return { type: 'source.remove', kind, id, ifRevision: revision }
}
