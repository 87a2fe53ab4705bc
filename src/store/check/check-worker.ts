// Entry point of the process that checks a running node's state. The question is the path of the database.
import { parentPort } from 'node:worker_threads'
import { checkStateFile } from './check-state.js'

parentPort?.on('message', (path: string) =>
  parentPort?.postMessage(checkStateFile(path, { skipHash: true })),
)
