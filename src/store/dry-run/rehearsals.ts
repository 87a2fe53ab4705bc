// Starts rehearsals of imports: each in a worker of its own, so that the node goes on answering, and all its memory
// comes back afterwards.
import { once } from 'node:events'
import { statSync } from 'node:fs'
import { setImmediate } from 'node:timers/promises'
import type { Worker } from 'node:worker_threads'
import type { KeptRow, RehearsalTerms, Surprise, Warning } from '../../ledger/index.js'
import { startWorker } from '../../lib/index.js'
import { openSerializedDatabase } from '../open.js'
import { asNoRoomError, NoRoomError } from '../snapshot/no-room-error.js'
import { ScratchState } from './scratch-state.js'

export type Rehearsal = {
  /** The rows that the undo of `terms.undoOf` left in place; empty without that term. */
  readonly kept: readonly KeptRow[]
  /** The grants that ended or shrank in that undo. */
  readonly endedGrantIds: readonly number[]
  /** The warnings of that undo. */
  readonly warnings: readonly Warning[]
  /** One part after another, and then null. @throws NoRoomError, the signal's reason, or what a bug in a rule causes */
  run(steps: string | null): Promise<readonly Surprise[]>
  /** The copy is gone once this has settled. */
  close(): Promise<void>
}

export type RehearsalRoom = {
  /** What the copy may take of the disk. */
  readonly bytesMax: number
  /** About how much the steps add to it. */
  readonly growthBytes: number
}

export type RehearsalJob = {
  readonly statePath: string
  readonly bytesMax: number
  readonly terms: RehearsalTerms
}
type Findings = {
  readonly surprises: readonly Surprise[]
  readonly kept?: readonly KeptRow[]
  readonly warnings?: readonly Warning[]
  readonly endedGrantIds?: readonly number[]
}
export type RehearsalReport =
  Findings | { readonly error: { readonly message: string; readonly stack: string } }

/** Runs work on the current state file, holding off WAL resets meanwhile. */
export type WhileReading = <T>(
  work: (statePath: string) => Promise<T>,
  signal: AbortSignal,
) => Promise<T>

const MEMORY_CACHE_BYTES = 1 << 20

export class FileRehearsals {
  /** Each with the bytes that it is expected to take. */
  readonly #workers = new Map<Worker, number>()

  constructor(private readonly whileReading: WhileReading) {}

  /** What those under way may yet take of the disk. */
  get reservedBytes(): number {
    return [...this.#workers.values()].reduce((sum, bytes) => sum + bytes, 0)
  }

  /** @throws as `Rehearsal.run` */
  async start(terms: RehearsalTerms, room: RehearsalRoom, signal: AbortSignal): Promise<Rehearsal> {
    const { bytesMax, growthBytes } = room
    if (bytesMax <= 0) throw new NoRoomError('There is no room for a copy of the state.')
    return this.whileReading(async statePath => {
      const expectedBytes = Math.min(bytesMax, statSync(statePath).size + growthBytes)
      const job: RehearsalJob = { statePath, bytesMax, terms }
      const worker = startWorker(new URL('./rehearsal-worker.js', import.meta.url), job)
      this.#workers.set(worker, expectedBytes)
      const rehearsal = this.#rehearsalIn(worker, signal)
      const {
        kept = [],
        endedGrantIds = [],
        warnings = [],
      } = await rehearsal.copied.catch(async error => {
        await rehearsal.close()
        throw error
      })
      return { ...rehearsal, kept, endedGrantIds, warnings }
    }, signal)
  }

  async close(): Promise<void> {
    await Promise.all([...this.#workers.keys()].map(worker => worker.terminate()))
  }

  #rehearsalIn(
    worker: Worker,
    signal: AbortSignal,
  ): Omit<Rehearsal, 'kept' | 'endedGrantIds' | 'warnings'> & {
    readonly copied: Promise<Findings>
  } {
    const ended = new AbortController()
    const end = (reason: unknown) => ended.abort(reason)
    const onAbort = () => end(signal.reason)
    signal.addEventListener('abort', onAbort)
    if (signal.aborted) onAbort()
    worker.on('error', end)
    worker.on('exit', () => end(new Error('The rehearsal worker has ended.')))
    const nextReport = async (): Promise<Findings> => {
      const [report] = (await once(worker, 'message', { signal: ended.signal }).catch(() => {
        throw ended.signal.reason
      })) as [RehearsalReport]
      if ('surprises' in report) return report
      throw asNoRoomError(Object.assign(new Error(), report.error), 'the rehearsal')
    }
    return {
      copied: nextReport(),
      run: async steps => {
        worker.postMessage(steps)
        return (await nextReport()).surprises
      },
      close: async () => {
        signal.removeEventListener('abort', onAbort)
        await worker.terminate()
        this.#workers.delete(worker)
      },
    }
  }
}

/** For a state in memory, as in tests. @param image its serialized database */
export function rehearseInMemory(image: Uint8Array, terms: RehearsalTerms): Rehearsal {
  const { undoOf } = terms
  const db = openSerializedDatabase(image, MEMORY_CACHE_BYTES)
  const scratch = new ScratchState(db, terms, undoOf === undefined ? undefined : db)
  return {
    kept: undoOf === undefined ? [] : scratch.undo(undoOf),
    endedGrantIds: scratch.endedGrantIds(),
    warnings: undoOf === undefined ? [] : scratch.warningsOfUndo(undoOf),
    run: async steps => {
      await setImmediate()
      return scratch.run(steps)
    },
    close: async () => scratch.close(),
  }
}
