// A small plan with very much of a few things: one host name, one MAC, one team's grants, one network's sightings and
// one address's history. States of different sizes have the same ids for all else, so they take the same commands.
import type { Identities } from '../../../src/ledger/core/access/identities.js'
import {
  COMMAND_VERSION,
  type Command,
  formatAddress,
  Ledger,
  type Outcome,
  type Request,
  sequences,
} from '../../../src/ledger/index.js'
import type { OpenStoreOptions, Reads } from '../../../src/store/index.js'
import { readLedgerImage } from '../../../src/store/ledger-image.js'
import { type Database, openSerializedDatabase } from '../../../src/store/open.js'
import { IN_MEMORY, openState } from '../../../src/store/open-state.js'
import { SqliteReads } from '../../../src/store/reads/sqlite-reads.js'
import { SqliteRows } from '../../../src/store/rows.js'
import { seededRandom } from '../../support/seeded-random.js'
import { lease, setScope } from '../dhcp-scopes.js'
import { vrf } from '../reshaping.js'
import { Draw } from '../walk/draw.js'
import { drawCommand } from '../walk/generators.js'
import { allocate, GENESIS, network, pool, release, START_MS } from '../world.js'
import { RowCounter } from './row-counter.js'

export const [ADMIN, MEMBER] = [1, 2]
/** The networks. `INNER` lies in `CROWDED`, whose scope serves it. */
export const [CROWDED, INNER, SEEN, BUSY] = [1, 2, 3, 4]
export const MAC = '02:00:00:00:00:01'
const CACHE_BYTES = 1 << 25
/** Above every id and revision that filling a state takes. */
const LATER = 100_000

export class CountedLedger {
  readonly counter: RowCounter | null
  readonly rows: SqliteRows
  readonly ledger: Ledger
  readonly reads: Reads

  constructor(
    readonly db: Database,
    public revision: number,
    isCounted = true,
  ) {
    db.exec('BEGIN')
    this.counter = isCounted ? new RowCounter(db) : null
    this.rows = new SqliteRows(db)
    this.ledger = new Ledger(this.rows)
    if (revision > 0) Array.from(this.ledger.load(readLedgerImage(db)))
    this.reads = new SqliteReads(db, { ledger: this.ledger, state: this.rows.state })
  }

  static of(image: Uint8Array): CountedLedger {
    return new CountedLedger(openSerializedDatabase(image, CACHE_BYTES), LATER)
  }

  principalOf(userId: number): Request['principal'] {
    const epoch = this.ledger.identities().user(userId)?.epoch ?? 0
    return { kind: 'access', tokenId: 'token', epoch, userId, permission: 'read' }
  }

  /** @param userId null: the cluster itself */
  execute(command: Command, userId: number | null = null): Outcome {
    const revision = ++this.revision
    const user = userId === null ? null : this.ledger.identities().user(userId)
    const request: Request = {
      command,
      version: COMMAND_VERSION,
      origin: { actor: user?.username ?? 'system', clientAddress: null, userAgent: null },
      principal: user && this.principalOf(user.id),
      idempotency: null,
      session: { nodeId: 1, start: 1 },
      sequence: revision,
      awaitedFrom: revision,
    }
    return this.ledger.execute(request, { revision, timeMs: START_MS + revision })
  }
}

/** @returns the bytes of the database */
export async function lopsidedState(size: number): Promise<Uint8Array> {
  const options = { directory: IN_MEMORY, cachePagesBytes: CACHE_BYTES } as OpenStoreOptions
  const state = new CountedLedger(await openState(options), 0, false)
  const run = (command: Command) => {
    const outcome = state.execute(command)
    if (!outcome.ok) throw new Error(`${command.type}: ${JSON.stringify(outcome.refusal)}`)
  }
  run(GENESIS)
  const draw = new Draw(seededRandom(1), state.reads, START_MS, 0, false)
  for (const command of smallPlan(draw)) run(command)
  const { access } = state.ledger.identities() as Identities
  const ids = state.rows.state.sequences
  const ipAt = (octet: number, index: number) =>
    formatAddress(4, BigInt((10 << 24) + (octet << 16) + 512 + index))
  for (let index = 0; index < size; index++) {
    run({ ...allocate(CROWDED, { ip: ipAt(1, index) }, { hostname: 'web' }), facts: { mac: MAC } })
    const scope = { kind: 'cidr', id: 1, cidr: `${ipAt(9, index)}/32` } as const
    const { type: _, ...terms } = GRANT
    // As commands, each would be compared with all before it.
    access.addGrant({
      id: state.rows.nextId('grant'),
      ...terms,
      scope,
      createdMs: START_MS,
      revision: 1,
    })
    const sighting = { vrfId: 1, family: 4, mac: MAC, source: 'neighbor' } as const
    const address = BigInt((10 << 24) + (2 << 16) + 512 + index)
    state.rows.sightings.save({ ...sighting, address, firstSeenMs: START_MS, seenMs: START_MS })
  }
  for (let index = 0; index < size; index++) {
    run({ ...allocate(BUSY, { ip: '10.3.0.1' }), facts: { mac: MAC } })
    run(release(ids.allocation))
  }
  for (const name of sequences) if (ids[name] > size / 2) ids[name] = LATER
  state.rows.flush()
  state.db.exec('COMMIT')
  const image = state.db.serialize()
  state.db.close()
  return image
}

export const GRANT = {
  type: 'grant.create',
  userId: null,
  teamId: 1,
  level: 'manage',
  ownOnly: false,
  addressesMax: null,
  prefixLengthMin: null,
} as const

function smallPlan(draw: Draw): Command[] {
  const inDefault = (cidr: string) => ({ kind: 'cidr', id: 1, cidr }) as const
  const range = { first: '10.1.0.16', last: '10.1.0.47', details: {} }
  const some = (networkId: number) =>
    Array.from({ length: 20 }, () => allocate(networkId, { count: 1 }, { hostname: 'db' }))
  return [
    drawCommand(draw, 'user.bootstrap'),
    { type: 'service-account.create', username: 'mia', role: 'member' },
    { type: 'team.create', name: 'many', description: null, userIds: [MEMBER], groups: [] },
    vrf('red'),
    ...['10.1.0.0/16', '10.1.1.0/26', '10.2.0.0/16', '10.3.0.0/26'].map(cidr => network(cidr)),
    pool('links', '10.4.0.0/24'),
    { type: 'zone.create', name: 'corp.example', set: { networks: ['10.0.0.0/8'] } },
    { type: 'range.create', networkId: CROWDED, vrf: 'default', outside: false, ...range },
    setScope(CROWDED, [1]),
    { ...GRANT, scope: inDefault('10.0.0.0/8'), ownOnly: true },
    { ...GRANT, scope: inDefault('10.0.0.0/13') },
    { ...GRANT, scope: { kind: 'vrf', id: 2, cidr: null } },
    { ...GRANT, scope: { kind: 'zone', id: 1, cidr: null } },
    lease(CROWDED, '10.1.0.16', 1, 'pc'),
    ...some(INNER),
    ...some(CROWDED),
  ]
}
