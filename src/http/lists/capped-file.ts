// The limits and errors of a download that a child process writes: a PDF or a workbook.
import { CapExceeded } from '../../lib/index.js'
import { ApiError } from '../answer/api-error.js'
import type { App } from '../app.js'

/** @param file starts its work only when it is read @throws ApiError 413, 503 */
export async function* cappedFile(
  { filesBeingWritten }: App,
  kind: keyof App['filesBeingWritten'],
  atOnceMax: number,
  file: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array, void, void> {
  if (filesBeingWritten[kind] >= atOnceMax)
    throw new ApiError(
      503,
      'overloaded',
      `${filesBeingWritten[kind]} ${kind}s are already being generated; try again, or ask for CSV.`,
      { outcome: 'known' },
      ['Retry-After', '2'],
    )
  filesBeingWritten[kind]++
  try {
    yield* file
  } catch (error) {
    if (!(error instanceof CapExceeded)) throw error
    throw new ApiError(
      413,
      error.cap === 'memory' ? 'file-too-large' : 'file-too-slow',
      `The ${kind} takes too much ${error.cap} to write; ask for CSV, or for fewer rows.`,
    )
  } finally {
    filesBeingWritten[kind]--
  }
}
