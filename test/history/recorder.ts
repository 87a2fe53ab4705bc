// Records clients' requests and responses, timed by one clock, for the linearizability checks.
import { writeFileSync } from 'node:fs'
import { formatHistory, type History, type NetworkRange, type Operation } from './operation.js'

export class HistoryRecorder {
  readonly #operations: Operation[] = []

  constructor(readonly range: NetworkRange) {}

  /** The current time in ms on the clock that all operations use. */
  now(): number {
    return performance.now()
  }

  add(operation: Operation): void {
    this.#operations.push(operation)
  }

  history(): History {
    return { networks: [this.range], operations: [...this.#operations] }
  }

  write(file: string): void {
    writeFileSync(file, formatHistory(this.history()))
  }
}

/** The revision in a response's headers. For a replayed response, that is the revision of the original request. */
export function revisionOf(headers: Headers): number {
  const text = headers.get('ipam-original-revision') ?? headers.get('ipam-revision')
  if (text === null) throw new Error('an answer without IPAM-Revision')
  return Number(text)
}
