// Takes updates (RFC 2136): checks the signature, sends each to the ledger as one command, and answers after its commit.
import {
  actorOfKey,
  type Command,
  type IdempotencyKey,
  lossOfKey,
  type Outcome,
  type ZoneKey,
} from '../../ledger/index.js'
import type { Log } from '../../lib/index.js'
import { GatewayError, NOBODY, type Reads, type Service, sha256 } from '../../service/index.js'
import type { Asker } from '../asker.js'
import { hasKnownAlgorithm, nameOfWire } from '../messages/index.js'
import { type Authenticated, openUpdateKey } from '../transfer/authenticate.js'
import type { Query, Rcode } from '../wire.js'
import { type Cause, causes, type Rejection, rejectionOf } from './causes.js'
import { MinuteCounts } from './minute-counts.js'
import { readUpdate } from './read-update.js'

type Dependencies = {
  readonly service: Service
  readonly log: Log
  readonly isOpen: boolean
  readonly count: (rcode: Rcode) => void
}

/** Less than a connection may be idle. */
const TIMEOUT_MS = 5000
const UNDER_WAY_MAX = 512
/** For each cause and key, as anybody may send updates. */
const LOG_LINES_PER_MINUTE = 60

const causesOfFaults: { readonly [Fault in Rcode]?: Cause } = {
  BADVERS: 'newer-edns',
  NOTAUTH: 'no-such-zone',
}
const causesOfErrors = {
  BADSIG: 'wrong-secret',
  BADTIME: 'wrong-time',
  BADTRUNC: 'short-signature',
} as const

export class Updates {
  readonly #updateCounts: MinuteCounts
  readonly #lineCounts = new MinuteCounts(LOG_LINES_PER_MINUTE)
  #underWayCount = 0

  constructor(
    updatesPerMinute: number,
    private readonly dependencies: Dependencies,
  ) {
    this.#updateCounts = new MinuteCounts(updatesPerMinute)
  }

  /** @param reads null unless a linearizable read came after the update */
  async answer(head: Query, signed: Authenticated, reads: Reads | null): Promise<Rcode> {
    const rejection = await this.#decide(head, signed, reads)
    const [rcode, cure] = rejection === null ? (['NOERROR', ''] as const) : causes[rejection.cause]
    const { log, count } = this.dependencies
    count(rcode)
    if (rejection === null) return rcode
    const { asker, signature } = signed
    if (!this.#lineCounts.take(`${rejection.cause} ${asker.updateKey?.name}`, performance.now()))
      return rcode
    const key = signature && nameOfWire(signature.keyName)
    const about = { zone: head.name, key, client: asker.address, rcode, ...rejection, cure }
    // Clients such as Kea learn what a zone has by failing prerequisites.
    const isRoutine = /^(?:NX|YX)/.test(rcode)
    log[isRoutine ? 'info' : 'warn'](about, 'a DNS update was not taken')
    return rcode
  }

  /** Up to the command's submission, it awaits nothing, and writes nothing. */
  #decide(
    head: Query,
    signed: Authenticated,
    reads: Reads | null,
  ): Rejection | Promise<Rejection | null> | null {
    const { asker, signature, error, fault } = signed
    if (reads === null) return { cause: 'no-majority' }
    if (head.fault === 'FORMERR' || fault === 'FORMERR') return { cause: 'malformed' }
    if (signature === null) return { cause: 'unsigned' }
    if (error === 'BADKEY') return { cause: this.#whyUnknown(signature, reads) }
    if (error !== null) return { cause: causesOfErrors[error] }
    if (head.fault !== null) return { cause: causesOfFaults[head.fault] ?? 'malformed' }
    const zone = reads.zones().byName(head.name)
    const key = asker.updateKey
    if (zone === null) return { cause: 'no-such-zone' }
    if (!key) return { cause: 'transfer-key' }
    if (key.zoneId !== zone.id) return { cause: 'other-zone' }
    const { service, isOpen } = this.dependencies
    const loss = lossOfKey(reads.identities(), key, { timeMs: service.nowMs(), isOpen })
    if (loss !== null) return { cause: key.userId === null ? 'no-owner' : loss }
    // UDP repeats, and a signature holds for five minutes.
    const hash = sha256(`DNS update\n${key.id}\n${signature.mac.toString('hex')}`)
    const idempotency = { scopeHash: hash, requestHash: hash }
    const earlier = reads.plan.storedOutcome(idempotency, null, 0)
    if (earlier !== null) return rejectionIn(earlier)
    if (this.#underWayCount >= UNDER_WAY_MAX) return { cause: 'overloaded' }
    if (!this.#updateCounts.take(key.name, performance.now())) return { cause: 'too-fast' }
    const update = readUpdate(head)
    if ('cause' in update) return update
    const command = { type: 'record.apply', key: key.name, keyId: key.id, ...update } as const
    return this.#submit(command, idempotency, key, asker)
  }

  async #submit(
    command: Command,
    idempotency: IdempotencyKey,
    key: ZoneKey,
    { address }: Asker,
  ): Promise<Rejection | null> {
    const client = { ...NOBODY, address, userAgent: 'DNS update' }
    this.#underWayCount += 1
    try {
      // Nothing may be submitted under the read lock that the questions of this slice share.
      await Promise.resolve()
      const access = this.dependencies.service.as(client, TIMEOUT_MS)
      return rejectionIn(await access.submitUnchecked(command, actorOfKey(key), idempotency))
    } catch (error) {
      if (!(error instanceof GatewayError)) throw error
      return {
        cause: error.code === 'overloaded' ? 'overloaded' : 'no-majority',
        detail: error.message,
      }
    } finally {
      this.#underWayCount -= 1
    }
  }

  #whyUnknown(signature: NonNullable<Authenticated['signature']>, reads: Reads): Cause {
    if (!hasKnownAlgorithm(signature)) return 'unknown-algorithm'
    const keys = reads.zones().keysNamed(nameOfWire(signature.keyName))
    const isSealed = keys.some(key => openUpdateKey(this.dependencies.service, key) === null)
    return isSealed ? 'sealed-key' : 'unknown-key'
  }
}

function rejectionIn(outcome: Outcome): Rejection | null {
  return outcome.ok ? null : rejectionOf(outcome.refusal)
}
