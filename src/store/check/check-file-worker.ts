// Entry point of the thread that checks one state file and then exits.
import { parentPort, workerData } from 'node:worker_threads'
import type { CheckAnswer, CheckFailure, CheckJob } from './check-in-thread.js'
import { checkStateFile } from './check-state.js'

function answerTo({ path, ...options }: CheckJob): CheckAnswer {
  try {
    return { report: checkStateFile(path, options) }
  } catch (error) {
    return { failure: failureOf(error as Error) }
  }
}

function failureOf({ message, code, cause }: NodeJS.ErrnoException): CheckFailure {
  return { message, code, cause: cause instanceof Error ? failureOf(cause) : undefined }
}

parentPort?.postMessage(answerTo(workerData))
