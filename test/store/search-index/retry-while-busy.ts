// Retries a query, as a client would, while the search index reports that it is busy.
import { setTimeout } from 'node:timers/promises'
import { SearchIndexBusyError } from '../../../src/store/index.js'

const PAUSE_MS = 50

export async function retryWhileBusy<T>(ask: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await ask()
    } catch (error) {
      if (!(error instanceof SearchIndexBusyError)) throw error
      await setTimeout(PAUSE_MS)
    }
  }
}
