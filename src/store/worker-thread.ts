// The store's workers use the shared launcher.
export { startWorker } from '../lib/index.js'
