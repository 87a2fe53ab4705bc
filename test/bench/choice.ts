// Measures the state machine's processor time for an allocation by filter beside a plain one in the same network, behind
// 100 matching networks that are full, among 100,000 that have only the site or the role. They take turns, so that a busy
// machine slows both alike.
// npm run bench -- choice
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ANY_NETWORK, type Command, formatAddress } from '../../src/ledger/index.js'
import { Store } from '../../src/store/index.js'
import { allocate, network } from '../ledger/world.js'
import { EntryMaker, genesis, membership, silentLog } from '../store/support.js'

const FULL = 100
const OTHERS = 100_000
const BATCH_SIZE = 256
const ROUNDS = 240
const WARM_UP_ROUNDS = 40

const tags = ['site=berlin', 'role=servers']
const among = { ids: [], filter: { ...ANY_NETWORK, site: 'berlin', role: 'servers' } }
const forms = [
  { name: 'plain', command: allocate(1) },
  { name: 'by filter', command: { ...allocate(0), among } },
].map(form => ({ ...form, micros: [] as number[] }))

function* setUp(): Generator<Command> {
  yield genesis
  yield network('172.16.0.0/12', { tags })
  for (let n = 0; n < FULL; n++) {
    yield network(`10.0.${n}.0/24`, { tags })
    yield allocate(2 + n, { count: 254 })
  }
  for (let n = 0; n < OTHERS; n++)
    yield network(`${formatAddress(4, BigInt(0x0a010000 + 16 * n))}/28`, {
      tags: n % 2 === 0 ? ['site=berlin', 'role=phones'] : ['site=bonn', 'role=servers'],
    })
}

const directory = mkdtempSync(join(tmpdir(), 'ipam-bench-'))
try {
  const options = { directory, cachePagesBytes: 64 << 20, initialMembership: membership }
  const store = await Store.open(options, { log: silentLog })
  const entries = new EntryMaker()
  store.apply(Array.from(setUp(), command => entries.command(command)))
  for (let round = 0; round < ROUNDS; round++)
    for (const { command, micros } of forms) {
      const batch = Array.from({ length: BATCH_SIZE }, (_, at) =>
        entries.command({ ...command, hostname: `host-${round}-${at}.example.com` }),
      )
      const started = process.cpuUsage()
      store.apply(batch)
      const { user, system } = process.cpuUsage(started)
      if (round >= WARM_UP_ROUNDS) micros.push((user + system) / BATCH_SIZE)
    }
  const isComplete =
    store.reads.statistics(1)?.allocated === BigInt(forms.length * ROUNDS * BATCH_SIZE)
  if (!isComplete || store.reads.network(1 + FULL + OTHERS) === null)
    throw new Error('Commands were refused.')
  const costs = forms.map(({ micros }) => micros.sort((a, b) => a - b)[micros.length >> 1] ?? 0)
  for (const [at, cost] of costs.entries())
    console.log(
      `${forms[at]?.name}: ${cost.toFixed(1)} us CPU per allocation, ${(cost / Number(costs[0])).toFixed(2)} times the plain one's`,
    )
  await store.close()
} finally {
  rmSync(directory, { recursive: true, force: true })
}
