// Re-exports the function that starts the store's worker threads.
export { startWorker } from '../lib/index.js'

/** For a worker that stays, and spends its time in SQLite. Node 24 would give it up to 192 MB, and Node 20 up to 48. */
export const SMALL_HEAP = { maxYoungGenerationSizeMb: 12 } as const
