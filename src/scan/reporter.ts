// Sends the sightings of one scan, one request at a time, while the scan goes on.
import type { Api, Client } from '../client/index.js'
import { SIGHTINGS_PER_COMMAND } from '../ledger/index.js'
import type { Sighting } from './findings.js'

export type Report = Api.SightingReceipt

const BATCH_SIZE = 4 * SIGHTINGS_PER_COMMAND

export class Reporter {
  readonly #failure = new AbortController()
  readonly #waiting: Sighting[] = []
  #sending: Promise<void> = Promise.resolve()
  #report: Report = { received: 0, written: 0, ignored: 0, new: [], other_mac: [] }

  constructor(
    readonly client: Client,
    readonly vrf: string,
  ) {}

  /** Aborted with the error of the first request that fails. */
  get signal(): AbortSignal {
    return this.#failure.signal
  }

  add(sightings: readonly Sighting[]): void {
    for (const sighting of sightings)
      if (this.#waiting.push(sighting) === BATCH_SIZE) this.#send([])
  }

  /** @param scanned the CIDRs that were covered @returns the sum of all answers @throws the signal's reason */
  async finish(scanned: readonly string[]): Promise<Report> {
    const cidrs = [...scanned]
    while (this.#waiting.length + cidrs.length > 0)
      this.#send(cidrs.splice(0, SIGHTINGS_PER_COMMAND))
    await this.#sending
    this.signal.throwIfAborted()
    return this.#report
  }

  #send(scanned: readonly string[]): void {
    const body = { vrf: this.vrf, sightings: this.#waiting.splice(0), scanned }
    const request = { method: 'POST', path: '/api/v1/sightings', body } as const
    this.#sending = this.#sending
      .then(async () => {
        if (this.signal.aborted) return
        const answer = await this.client.call(request)
        const sum = this.#report
        this.#report = {
          received: sum.received + answer.received,
          written: sum.written + answer.written,
          ignored: sum.ignored + answer.ignored,
          new: [...sum.new, ...answer.new],
          other_mac: [...sum.other_mac, ...answer.other_mac],
        }
      })
      .catch(error => this.#failure.abort(error))
  }
}
