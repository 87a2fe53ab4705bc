// Parses uploads in the test's own thread, because the child process that a node uses takes half a second to start.
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { OpenReader } from '../../src/import/index.js'
import { readerOf } from '../../src/import/upload-reader.js'

/** Each message is copied and takes a turn of the event loop, as it does between two processes. */
export const openReaderInThread: OpenReader = (work, signal) => {
  const answer = readerOf(structuredClone(work))
  return {
    async ask(question) {
      await nextTurn()
      signal.throwIfAborted()
      return structuredClone(answer(structuredClone(question)))
    },
    close: () => Promise.resolve(),
  }
}
