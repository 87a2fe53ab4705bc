// A preload for daemons, with which a test blocks the main thread or ends the Raft thread; see thread-faults.ts. The Raft
// thread inherits the process's preloads, so this runs in both.
import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { isMainThread } from 'node:worker_threads'

const POLL_MS = 10

/** The files through which the test gives its orders have names that begin like this. */
const prefix: string = new URL(import.meta.url).searchParams.get('prefix') ?? ''

/** Sleeps instead of spinning, which looks the same to the daemon and leaves the processors to the other nodes. */
function blockUntilReleased(): void {
  const neverNotified = new Int32Array(new SharedArrayBuffer(4))
  renameSync(`${prefix}.block`, `${prefix}.blocked`)
  while (existsSync(`${prefix}.blocked`)) Atomics.wait(neverNotified, 0, 0, POLL_MS)
}

function failIfOrdered(): void {
  if (!existsSync(`${prefix}.fail`)) return
  const how = readFileSync(`${prefix}.fail`, 'utf8')
  rmSync(`${prefix}.fail`)
  // In a worker, this ends only the thread. Even the code for success must count as a failure.
  if (how === 'exits') process.exit(0)
  throw new Error('a planted failure')
}

// Workers get no signals, so the Raft thread has to poll.
if (isMainThread) process.on('SIGUSR2', blockUntilReleased)
else {
  // The daemon's other workers inherit no preloads.
  writeFileSync(`${prefix}.raft-thread-${process.pid}`, '')
  setInterval(failIfOrdered, 10 * POLL_MS).unref()
}
