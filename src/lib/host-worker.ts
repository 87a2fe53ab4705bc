// The child process of a CappedProcess. The work runs in a thread, so that the main thread stays free to report the
// memory in use, and to notice when the node is gone.
import { writeFile } from 'node:fs'
import { startWorker } from './worker-thread.js'

/** The node's first message. Each later one is `{ question }`. */
export type HostStart = {
  readonly entry: string
  readonly workerData: unknown
  readonly heapMb: number
}
export type FromHost =
  | { readonly type: 'answer'; readonly answer: unknown }
  | { readonly type: 'resident'; readonly bytes: number }
  | { readonly type: 'failed'; readonly error: Error; readonly isOutOfMemory: boolean }

const REPORT_EVERY_MS = 50

/** Not `process.exit`, which waits for the thread. */
function end(): void {
  process.kill(process.pid, 'SIGKILL')
}

function tell(message: FromHost): void {
  process.send?.(message, (error: Error | null) => {
    if (error !== null) end()
  })
}

process.on('disconnect', end)
// systemd and terminals signal the whole group. The node finishes its requests first, and this work is one of them.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => {})
// When the machine runs out of memory, Linux ends this process before the node. Other systems have no such file.
writeFile('/proc/self/oom_score_adj', '1000', () => {})
setInterval(() => tell({ type: 'resident', bytes: process.memoryUsage.rss() }), REPORT_EVERY_MS)

process.once('message', ({ entry, workerData, heapMb }: HostStart) => {
  const worker = startWorker(new URL(entry), workerData, { maxOldGenerationSizeMb: heapMb })
  process.on('message', ({ question }: { question: unknown }) => worker.postMessage(question))
  worker.on('message', answer => tell({ type: 'answer', answer }))
  worker.on('error', (error: NodeJS.ErrnoException) => {
    const isOutOfMemory = error.code === 'ERR_WORKER_OUT_OF_MEMORY'
    // A thread's errors lose their text when they are copied a second time.
    const copy = Object.assign(new Error(error.message), { stack: error.stack })
    tell({ type: 'failed', error: copy, isOutOfMemory })
  })
})
