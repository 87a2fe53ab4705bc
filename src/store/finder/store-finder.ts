// Keeps search working across snapshot installs. Each new state gets its own finder, using the same file.
import type { Allocation } from '../../ledger/index.js'
import { FinderBusyError } from '../finder-busy-error.js'
import type {
  AddressQuery,
  ChangeQuery,
  ChangeRow,
  DayCount,
  Finder,
  Found,
  HostQuery,
  Occupant,
  OtherVrfQuery,
  RegionDay,
  RegionDayQuery,
} from '../reads.js'
import type { DayQuery } from './messages.js'
import type { StateFinder } from './state-finder.js'

export class StoreFinder implements Finder {
  readonly #open: () => StateFinder
  #current: StateFinder | null = null
  #closing: Promise<void> = Promise.resolve()
  #isClosed = false

  /** @param open creates a finder for the current state */
  constructor(open: () => StateFinder) {
    this.#open = open
  }

  addresses(query: AddressQuery, signal: AbortSignal): Promise<Found<Occupant>> {
    return this.#ask(finder => finder.addresses(query, signal), signal)
  }

  changes(query: ChangeQuery, signal: AbortSignal): Promise<Found<ChangeRow>> {
    return this.#ask(finder => finder.changes(query, signal), signal)
  }

  days(query: DayQuery, signal: AbortSignal): Promise<readonly DayCount[]> {
    return this.#ask(finder => finder.days(query, signal), signal)
  }

  elsewhere(query: OtherVrfQuery, signal: AbortSignal): Promise<readonly Occupant[]> {
    return this.#ask(finder => finder.elsewhere(query, signal), signal)
  }

  hosts(query: HostQuery, signal: AbortSignal): Promise<Found<Allocation>> {
    return this.#ask(finder => finder.hosts(query, signal), signal)
  }

  regionDays(query: RegionDayQuery, signal: AbortSignal): Promise<readonly RegionDay[]> {
    return this.#ask(finder => finder.regionDays(query, signal), signal)
  }

  /** Starts keeping the index up to date, as the first query would. */
  async follow(): Promise<void> {
    ;(await this.#finder()).follow()
  }

  /** Call after a snapshot has replaced the state. Resolves once the old state is no longer being read. */
  change(): Promise<void> {
    return this.#close(new FinderBusyError(0))
  }

  /** Closes the finder permanently. */
  close(): Promise<void> {
    this.#isClosed = true
    return this.#close(closed())
  }

  /** A query interrupted by a snapshot install is retried on the new state. */
  async #ask<T>(ask: (finder: StateFinder) => Promise<T>, signal: AbortSignal): Promise<T> {
    for (;;) {
      const finder = await this.#finder()
      try {
        return await ask(finder)
      } catch (error) {
        const hasChanged = error instanceof FinderBusyError && finder !== this.#current
        if (!hasChanged || signal.aborted) throw error
      }
    }
  }

  async #finder(): Promise<StateFinder> {
    await this.#closing
    if (this.#isClosed) throw closed()
    this.#current ??= this.#open()
    return this.#current
  }

  #close(reason: Error): Promise<void> {
    const last = this.#current
    this.#current = null
    const before = this.#closing
    this.#closing = before.then(() => last?.close(reason))
    return this.#closing
  }
}

function closed(): Error {
  return new Error('The state was closed.')
}
