// Part of the script for the golden log: warnings of renewals that make an allocation end sooner (command version 20).
import type { TransactionStep } from '../../../src/ledger/index.js'
import { allocate, HOUR_MS, network, renew } from '../../ledger/world.js'
import type { GoldenScript } from '../golden-script.js'

export function shortenedLeases(script: GoldenScript): void {
  const request = { ...allocate(script.runAndGetId(network('198.19.61.0/24'))), holder: 'db-1' }
  const id = script.runAndGetId(request)
  script.run(renew(id, 48 * HOUR_MS))
  script.run({ ...request, ttlMs: 24 * HOUR_MS })
  // Neither making the address permanent nor undoing that causes a warning.
  const { revision } = script.tryRun(renew(id, null))
  const steps = [renew(id, 24 * HOUR_MS) as TransactionStep]
  script.run({ type: 'transaction', steps, undoes: revision })
}
