// Re-exports the function that starts the store's worker threads.
export { startWorker } from '../lib/index.js'
