// Plans and rehearses an import as a node does, but at once and in this thread.
import { wordWarning } from '../../../src/http/surfaces/main/imports/import-warnings.js'
import { wordRefusal } from '../../../src/http/surfaces/main/imports/imports-view.js'
import {
  english,
  type KeptAddress,
  type PlanOptions,
  type PlanParts,
  rehearsedPlan,
  type ShownRow,
  unpackRows,
} from '../../../src/import/index.js'
import { PackedRows, RowPacker } from '../../../src/import/packed-rows.js'
import { ImportState } from '../../../src/service/imports/import-state.js'
import { ScratchState } from '../../../src/store/dry-run/scratch-state.js'
import { openSerializedDatabase } from '../../../src/store/open.js'
import type { StoreGateway } from '../../support/store-gateway.js'
import type { parseImportFile } from '../read.js'

/** `notes` has the unread lines too. */
export type Preview = {
  readonly rows: readonly ShownRow[]
  readonly notes: readonly string[]
  readonly kept: readonly KeptAddress[]
  readonly parts: PlanParts
}

const nobody = { actor: 'system', userId: null as number | null }

/** @param user has a role that may change everything */
export function previewOn(
  store: StoreGateway['store'],
  parsed: ReturnType<typeof parseImportFile>,
  options: Partial<PlanOptions> = {},
  { user = nobody, timeMs = store.appliedTimeMs() } = {},
): Preview {
  const packer = new RowPacker()
  for (const row of parsed.rows) packer.add(row)
  const planning = rehearsedPlan({
    rows: new PackedRows(packer.finish()),
    mentioned: parsed.mentioned,
    fileName: null,
    options: { vrf: 'default', existing: 'fill', ...options },
    version: store.reads.cluster()?.commandVersion ?? 1,
    state: () => new ImportState(store),
    wordWarning,
    word: ({ refusal, planned }) =>
      wordRefusal({ view: store, refusalAsSeen: seen => seen }, refusal, planned),
  })
  let scratch: ScratchState | undefined
  let step = planning.next(null)
  while (!step.done) {
    const need = step.value
    if (need?.type === 'begin') {
      scratch?.close()
      const { version } = need.parts
      const terms = { ...user, narrowing: null, version, timeMs }
      // The header of a state on disk asks for a write-ahead log, which a database in memory cannot have.
      const image = Buffer.from(store.serialize()).fill(1, 18, 20)
      scratch = new ScratchState(openSerializedDatabase(image, 1 << 20), terms)
    }
    step = planning.next(need?.type === 'run' ? (scratch?.run(need.steps) ?? null) : null)
  }
  scratch?.close()
  const { parts, notes, kept } = step.value
  const unread = parsed.unread.lines.map(({ row, text }) => `unread ${row}: ${text}`)
  return {
    rows: parts.counts.flatMap((_, at) => unpackRows(parts.part(at).rows)),
    notes: [...parsed.notes, ...notes.map(english), ...unread],
    kept,
    parts,
  }
}
