// Re-exports the function that starts the store's worker threads.
export { startWorker } from '../lib/index.js'

/** For a worker that stays, and spends its time in SQLite. */
export const SMALL_HEAP = { maxYoungGenerationSizeMb: 12 } as const
