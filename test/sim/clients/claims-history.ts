// Records the allocations, releases and reads of one small network as a history for the linearizability checks in
// test/history.
import type { Allocation, Outcome } from '../../../src/ledger/index.js'
import { formatAddress } from '../../../src/ledger/index.js'
import type { Claim, ClientRequest } from '../../gateway/clients.js'
import { checkLinearizable } from '../../history/linearizable.js'
import type { Operation } from '../../history/operation.js'
import { checkRevisions } from '../../history/revisions.js'

/** The network that the single-address clients allocate from. */
export const CLAIMS_CIDR = '10.0.0.0/28'
const range = { network: CLAIMS_CIDR, first: '10.0.0.1', last: '10.0.0.14' }
/**
 * Step limit of the linearizability check. A valid history takes one step per operation, unless many outcomes are
 * unknown.
 */
const STEPS_MAX = 2_000

export class ClaimsHistory {
  /** `linearized` counts the operations checked; `undecided` counts the checks that hit the step limit. */
  readonly counts = { linearized: 0, undecided: 0 }
  readonly #nowMs: () => number
  readonly #operations: Operation[] = []
  /** Requests with an unknown outcome. A retry with the same idempotency key may still resolve them. */
  readonly #unknown = new Map<ClientRequest, Operation>()
  readonly #startedAtMs = new Map<ClientRequest, number>()

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs
  }

  readonly recordStart = (request: ClientRequest): void => {
    this.#startedAtMs.set(request, this.#nowMs())
  }

  /** Records the end of the claim's allocate or release request. @param outcome null if it is unknown */
  readonly recordEnd = (request: ClientRequest, claim: Claim, outcome: Outcome | null): void => {
    const { allocation } = claim
    const operation =
      request === claim.release
        ? ({ op: 'release', id: `${allocation?.id}` } as const)
        : ({ op: 'allocate', ...answerOf(outcome) } as const)
    const from = this.#startedAtMs.get(request) ?? 0
    const common = { ...operation, network: CLAIMS_CIDR, client: 0, from }
    this.#unknown.delete(request)
    if (outcome === null) this.#unknown.set(request, { ...common, to: null, outcome: 'unknown' })
    else {
      const result = outcome.ok ? 'ok' : 'refused'
      const revision = outcome.originalRevision
      this.#operations.push({ ...common, to: this.#nowMs(), outcome: result, revision })
    }
  }

  /** Records a linearizable read. @param from when it began @param claims the network's live allocations */
  recordRead(from: number, revision: number, claims: readonly Allocation[]): void {
    this.#operations.push({
      op: 'list',
      answer: claims.map(idAndIp),
      network: CLAIMS_CIDR,
      client: 0,
      from,
      to: this.#nowMs(),
      outcome: 'ok',
      revision,
    })
  }

  findings(): readonly string[] {
    const operations = [...this.#operations, ...this.#unknown.values()]
    const history = { networks: [range], operations }
    const byRevision = checkRevisions(history)
    const bySearch = checkLinearizable(history, STEPS_MAX)
    if (bySearch.undecided) this.counts.undecided += 1
    else this.counts.linearized += operations.length
    return [...byRevision.faults, ...bySearch.faults]
  }
}

function idAndIp({ id, family, first }: Allocation): { readonly id: string; readonly ip: string } {
  return { id: `${id}`, ip: formatAddress(family, first) }
}

function answerOf(outcome: Outcome | null) {
  if (outcome === null || !outcome.ok || outcome.result.type !== 'allocation') return {}
  return { answer: idAndIp(outcome.result.allocation) }
}
