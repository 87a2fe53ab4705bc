// A directory in which the Nth call of some kind fails, for processes that preload fail-call.c.
import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { constants } from 'node:os'
import { join } from 'node:path'
import { projectRoot } from '../../support/processes.js'

export const calls = ['open', 'access', 'read', 'write', 'sync', 'rename'] as const
/** Calls are counted in each area, or the few of the small files would drown among SQLite's pages. */
export const areas = ['log', 'state', 'index', 'lock', 'other'] as const
export const durations = ['once', 'from then on', 'and all calls from then on'] as const
export const errors = ['ENOSPC', 'EIO', 'ESTALE'] as const

export type Fault = {
  readonly call: (typeof calls)[number]
  readonly area: (typeof areas)[number]
  readonly nth: number
  readonly lasts: (typeof durations)[number]
  readonly error: (typeof errors)[number]
}

export type CallCount = Pick<Fault, 'call' | 'area'> & { readonly count: number }

/** Byte offsets in the shared file. */
const COUNTS = 7 * 4
const FIRST_FAILURE = COUNTS + calls.length * areas.length * 4
const FILE_BYTES = FIRST_FAILURE + 256

export const canFailCalls = process.platform === 'linux' && spawnSync('cc', ['-v']).status === 0

/** @returns the path of the library */
export function compileLibrary(folder: string): string {
  const library = join(folder, 'fail-call.so')
  const source = join(projectRoot(), 'test', 'system', 'disk-faults', 'fail-call.c')
  execFileSync('cc', ['-shared', '-fPIC', '-o', library, source, '-ldl'])
  return library
}

export class FaultyDisk {
  readonly #orders: string
  readonly environment: Readonly<Record<string, string>>

  /** Healthy until `arm`. @param fault null only counts the calls */
  constructor(library: string, directory: string, orders: string, fault: Fault | null) {
    this.#orders = orders
    const words = new Int32Array(FILE_BYTES / 4)
    if (fault !== null) {
      const { call, area, nth, lasts, error } = fault
      const place = [calls.indexOf(call), areas.indexOf(area), nth]
      words.set([...place, durations.indexOf(lasts), constants.errno[error]], 1)
    }
    // Not truncated, as a process may have it mapped.
    writeFileSync(orders, words, { flag: existsSync(orders) ? 'r+' : 'w' })
    this.environment = {
      LD_PRELOAD: library,
      FAULTY_DIRECTORY: directory,
      FAULTY_ORDERS: orders,
      // Calls through io_uring would pass the library by.
      UV_USE_IO_URING: '0',
    }
  }

  arm(): void {
    writeFileSync(this.#orders, Int32Array.of(1), { flag: 'r+' })
  }

  heal(): void {
    writeFileSync(this.#orders, Int32Array.of(0), { flag: 'r+' })
  }

  /** The function and the file; null if no call has failed. */
  firstFailure(): string | null {
    return readFileSync(this.#orders).toString('utf8', FIRST_FAILURE).split('\0', 1)[0] || null
  }

  /** The calls that were made while it was armed. */
  counts(): CallCount[] {
    const bytes = readFileSync(this.#orders).subarray(COUNTS, FIRST_FAILURE)
    const counts = new Int32Array(Uint8Array.from(bytes).buffer)
    return calls
      .flatMap(call => areas.map(area => ({ call, area })))
      .map((kind, position) => ({ ...kind, count: counts[position] ?? 0 }))
      .filter(({ count }) => count > 0)
  }
}
