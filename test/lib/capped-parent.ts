// Stands in for a node: starts work that never ends, and reports the id of its process.
import { CappedProcess } from '../../src/lib/index.js'
import type { Job } from './unruly-work.js'

const work = new CappedProcess<Job, number>(
  new URL('./unruly-work.js', import.meta.url),
  null,
  { memoryMb: 512, timeMs: 600_000 },
  new AbortController().signal,
)
const pid = await work.ask('pid')
const hanging = work.ask('hang')
process.send?.(pid)
await hanging
