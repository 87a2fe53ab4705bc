// A worker for the tests of CappedProcess, which does what it is asked to.
import { parentPort } from 'node:worker_threads'

const held: unknown[] = []
const sleep = (ms: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms)

const jobs = {
  pid: () => process.pid,
  hang: () => sleep(Number.POSITIVE_INFINITY),
  throw: () => {
    throw new Error('a planted bug')
  },
  fillHeap: () => {
    for (;;) held.push(new Array(1_000_000).fill(held))
  },
  fillBuffers: () => {
    held.push(Buffer.alloc(300 << 20, 1))
    sleep(Number.POSITIVE_INFINITY)
  },
}
export type Job = keyof typeof jobs

parentPort?.on('message', (job: Job) => parentPort?.postMessage(jobs[job]()))
