// A worker that copies the state, reports that, and then answers each part of an import with its surprises.
import { parentPort, workerData } from 'node:worker_threads'
import { assert } from '../../lib/index.js'
import { openDatabase } from '../open.js'
import type { RehearsalJob, RehearsalReport } from './rehearsals.js'
import { copyOfState, HISTORY_CACHE_BYTES, ScratchState } from './scratch-state.js'

assert(parentPort !== null, 'the rehearsal worker is a worker thread')
const port = parentPort
const { statePath, bytesMax, terms } = workerData as RehearsalJob

function report(work: () => RehearsalReport): void {
  try {
    port.postMessage(work())
  } catch (error) {
    const { message, stack = message } = error as Error
    port.postMessage({ error: { message, stack } } satisfies RehearsalReport)
  }
}

report(() => {
  const db = copyOfState(statePath, bytesMax, {
    withPast: terms.undoOf !== undefined,
    importUid: terms.undoOf,
  })
  if (terms.undoOf !== undefined) {
    // An undo reads the original's history, so it runs before the report, after which that file may be replaced.
    const original = openDatabase(statePath, { mode: 'read', cacheBytes: HISTORY_CACHE_BYTES })
    try {
      const undone = new ScratchState(db, terms, original)
      const kept = undone.undo(terms.undoOf)
      const warnings = undone.warningsOfUndo(terms.undoOf)
      return { surprises: [], kept, warnings, endedGrantIds: undone.endedGrantIds() }
    } finally {
      original.close()
    }
  }
  // Loaded after the report, which lets the state's write-ahead log be reset again.
  let scratch: ScratchState | null = null
  port.on('message', (steps: string | null) =>
    report(() => {
      scratch ??= new ScratchState(db, terms)
      return { surprises: scratch.run(steps) }
    }),
  )
  return { surprises: [] }
})
