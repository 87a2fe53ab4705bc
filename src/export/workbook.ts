// XLSX export. Runs in a child process, as a workbook must be built in one piece.
import { CappedProcess, type Caps } from '../lib/index.js'
import type { Entry, EntryKind } from './entry.js'
import type { WorkbookAnswer, WorkbookQuestion } from './workbook-worker.js'

export const WORKBOOK_TYPE = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet'
export const WORKBOOK_ROWS_MAX = 100_000
export const WORKBOOK_CAPS: Caps = { memoryMb: 3072, timeMs: 300_000 }

const WORKER_URL = new URL('./workbook-worker.js', import.meta.url)

/** The message names the entry and its field. */
export class CellTooLong extends Error {
  override readonly name = 'CellTooLong'
}

/**
 * Yields the file, with one sheet per kind. The node holds only one batch of entries, or one piece, at a time.
 * @throws CapExceeded, CellTooLong, whatever `batches` throws, or the signal's reason
 */
export async function* makeWorkbook(
  kinds: readonly EntryKind[],
  batches: AsyncIterable<readonly Entry[]>,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array, void, void> {
  const writer = new CappedProcess<WorkbookQuestion, WorkbookAnswer>(
    WORKER_URL,
    null,
    WORKBOOK_CAPS,
    signal,
  )
  const ask = async (question: WorkbookQuestion): Promise<Uint8Array | null> => {
    const answer = await writer.ask(question)
    if (answer !== null && 'refusal' in answer) throw new CellTooLong(answer.refusal)
    return answer
  }
  try {
    for await (const entries of batches) if (entries.length > 0) await ask({ entries })
    for (;;) {
      const piece = await ask({ kinds })
      if (piece === null) return
      yield piece
    }
  } finally {
    await writer.close()
  }
}
