// Checks a state file in a worker thread. The check keeps little data but creates much garbage, for which V8 would grow
// the main thread's heap by over 100 MB. A worker's heap can be sized, which matters next to a running node.
import { startWorker } from '../../lib/index.js'
import type { CheckOptions, CheckReport } from './check-state.js'

export type CheckJob = CheckOptions & { readonly path: string }

/** Sent as plain data, because an error of SQLite loses its message or its code between threads. */
export type CheckFailure = {
  readonly message: string
  readonly code: string | undefined
  readonly cause: CheckFailure | undefined
}

export type CheckAnswer = { readonly report: CheckReport } | { readonly failure: CheckFailure }

/** @throws what `checkStateFile` throws, or an error with the code ERR_WORKER_… if the thread itself fails */
export function checkStateInThread(job: CheckJob): Promise<CheckReport> {
  return new Promise((resolve, reject) => {
    const worker = startWorker(new URL('./check-file-worker.js', import.meta.url), job)
    let answer: CheckAnswer = threadFailure('it ended too early')
    worker.on('message', (message: CheckAnswer) => {
      answer = message
    })
    worker.on('error', (error: Error) => {
      answer = threadFailure(error.message)
    })
    // The worker's memory is free only once it has exited.
    worker.on('exit', () =>
      'report' in answer ? resolve(answer.report) : reject(errorOf(answer.failure)),
    )
  })
}

function threadFailure(reason: string): CheckAnswer {
  const message = `The thread that checks the state failed: ${reason}.`
  return { failure: { message, code: 'ERR_WORKER_FAILED', cause: undefined } }
}

function errorOf({ message, code, cause }: CheckFailure): Error {
  return Object.assign(new Error(message, cause && { cause: errorOf(cause) }), code && { code })
}
