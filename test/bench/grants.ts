// Measures the state machine's processor time for a member's allocation beside an admin's, among 1,000 teams and
// 10,000 grants. The callers take turns, so that a busy machine slows all alike.
// npm run bench -- grants
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Command } from '../../src/ledger/index.js'
import { Store } from '../../src/store/index.js'
import { grant } from '../ledger/granted.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  membership,
  silentLog,
} from '../store/support.js'

const TEAMS = 1000
const GRANTS = 10_000
const BATCH_SIZE = 256
const ROUNDS = 240
const WARM_UP_ROUNDS = 40

/** Each allocates in a /16 of its own. The first member is in every team, and so has nearly all the grants. */
const callers = [
  { name: 'admin', limits: null },
  { name: 'member of every team', limits: {} },
  { name: 'member with one grant', limits: {} },
  {
    name: 'member with all limits',
    limits: { ownOnly: true, addressesMax: 65_536, prefixLengthMin: 28 },
  },
].map((caller, index) => ({ ...caller, id: index + 1, micros: [] as number[] }))

function* setUp(): Generator<Command> {
  yield genesis
  yield { type: 'user.bootstrap', username: 'root', email: 'root@example.com', passwordHash: 'h' }
  for (const { id, limits } of callers) {
    yield createNetwork(`10.${id}.0.0/16`)
    if (limits === null) continue
    yield { type: 'service-account.create', username: `member${id}`, role: 'member' }
    yield grant(id, 'allocate', `10.${id}.0.0/16`, limits)
  }
  for (let n = 0; n < TEAMS; n++)
    yield { type: 'team.create', name: `team${n}`, description: null, userIds: [2], groups: [] }
  for (let n = 0; n < GRANTS; n++)
    yield grant(0, 'allocate', `10.${100 + (n >> 8)}.${n & 255}.0/24`, {
      userId: null,
      teamId: 1 + (n % TEAMS),
    })
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0
}

const directory = mkdtempSync(join(tmpdir(), 'ipam-bench-'))
try {
  const options = { directory, cachePagesBytes: 64 << 20, initialMembership: membership }
  const store = await Store.open(options, { log: silentLog })
  const entries = new EntryMaker()
  store.apply(Array.from(setUp(), command => entries.command(command)))
  for (let round = 0; round < ROUNDS; round++)
    for (const { id, micros } of callers) {
      const batch = Array.from({ length: BATCH_SIZE }, (_, at) =>
        entries.command(createAllocation(id, { hostname: `host-${round}-${at}.example.com` }), {
          userId: id,
        }),
      )
      const started = process.cpuUsage()
      store.apply(batch)
      const { user, system } = process.cpuUsage(started)
      if (round >= WARM_UP_ROUNDS) micros.push((user + system) / BATCH_SIZE)
    }
  if (store.reads.identities().grants().length < GRANTS) throw new Error('Grants were refused.')
  const adminMicros = median(callers[0]?.micros ?? [])
  for (const { id, name, micros } of callers) {
    if (store.reads.statistics(id)?.allocated !== BigInt(ROUNDS * BATCH_SIZE))
      throw new Error(`Allocations of the ${name} were refused.`)
    const cost = median(micros)
    console.log(
      `${name}: ${cost.toFixed(1)} us CPU per allocation, ${(cost / adminMicros).toFixed(2)} times the admin's`,
    )
  }
  await store.close()
} finally {
  rmSync(directory, { recursive: true, force: true })
}
