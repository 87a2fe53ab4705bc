// `ipam check` accepts what the daemon wrote and reports outside edits to the file. A Change is a history record, and
// they form a hash chain. Change 6.0 is the first of revision 6, stored at position 6 * 4096 + 0.
import { truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { checkState, checkStateFile } from '../../../src/store/index.js'
import { connect } from '../../../src/store/open.js'
import { isDeep } from '../../support/depth.js'
import { goldenLogs, readGoldenLog } from '../../support/golden-log.js'
import { t } from '../../support/tap.js'
import {
  createAllocation,
  createNetwork,
  EntryMaker,
  genesis,
  openStore,
  releaseAllocation,
  START_MS,
  temporaryDirectory,
} from '../support.js'
import { assertDamageFound, type Damage, STATE_FILE } from './damaged-state.js'

/**
 * Writes a valid state and returns its directory. Network 1 is 10.0.0.0/16, 2 is 10.0.1.0/24 and 3 is 2001:db8::/32.
 * Network 4 is 2001:db8:0:1::/64, which lies in a block allocated from network 3.
 */
async function makeState(t: Test): Promise<string> {
  const directory = temporaryDirectory(t)
  const store = await openStore(t, directory)
  const entries = new EntryMaker()
  store.apply([
    entries.empty(),
    entries.command(genesis),
    entries.command(createNetwork('10.0.0.0/16')),
    entries.command(createNetwork('10.0.1.0/24', 1)),
    entries.command(createNetwork('2001:db8::/32')),
    entries.command(createAllocation(1)),
    entries.command(createAllocation(1, { place: { count: 4 } })),
    entries.command(createAllocation(2)),
    entries.command(createAllocation(3, { place: { prefixLength: 64 } })),
    entries.command(createNetwork('2001:db8:0:1::/64')),
    entries.command(createAllocation(4)),
    entries.command(createAllocation(2)),
    entries.command(releaseAllocation(6)),
    entries.command(releaseAllocation(1)),
  ])
  await store.close()
  return directory
}

t.test('a sound state passes, and the report says what was verified', async t => {
  const directory = await makeState(t)
  const report = checkState(directory)
  t.strictSame(report.findings, [])
  t.equal(report.ok, true)
  t.strictSame(report.verified, {
    changes: 14,
    vrfs: 1,
    networks: 4,
    allocations: 6,
    liveClaims: 4,
    numberPools: 0,
    numbers: 0,
    reservations: 0,
    alerts: 0,
    countries: 0,
    comments: 0,
  })
  t.equal(report.appliedIndex, 14)
  const store = await openStore(t, directory)
  const { hash } = await store.scans.stateHash(new AbortController().signal)
  t.equal(report.stateHash, hash, 'the same hash as the running store reports')
  t.equal(report.chainHead?.hash, Buffer.from(store.reads.chainHead().hash).toString('hex'))
})

t.test('a state with pruned history passes', async t => {
  const directory = await makeState(t)
  const store = await openStore(t, directory)
  const prune = {
    type: 'prune',
    changesBeforeMs: START_MS + 8,
    changesMax: null,
    idempotencyBeforeMs: 0,
    idempotencyMax: null,
    rowsMax: 100,
  } as const
  // Continues after log index 14, as the node's second run.
  store.apply([new EntryMaker(14, 2).command(prune)])
  t.equal(store.reads.oldestRevision(), 8)
  await store.close()
  const report = checkState(directory)
  t.strictSame(report.findings, [])
  t.ok(report.verified.changes < 14 && report.verified.changes > 4)
})

t.test('states replayed from the recorded logs pass', async t => {
  // In CI, store/older-deletions checks the state after every log.
  for (const number of isDeep ? goldenLogs : goldenLogs.slice(-1)) {
    const directory = temporaryDirectory(t)
    const store = await openStore(t, directory)
    store.apply(readGoldenLog(number).entries)
    await store.close()
    const report = checkState(directory)
    t.strictSame(report.findings, [], `log ${number}`)
    const { changes, liveClaims } = report.verified
    t.ok(changes > 100 && liveClaims > 5, `${changes} changes, ${liveClaims} live claims`)
  }
})

const damages: readonly Damage[] = [
  {
    sql: 'UPDATE past_allocations SET first = substr(first, 2) WHERE id = 1',
    area: 'columns',
    message: /^Allocation 1 has an address that cannot be read/,
  },
  {
    sql: `UPDATE changes SET line = replace(line, 'alice', 'mallory') WHERE position = 6 * 4096`,
    area: 'chain',
    message: /^Change 6\.0 does not follow from the one before it \(5\.0\)/,
  },
  {
    sql: 'DELETE FROM changes WHERE position = 7 * 4096',
    area: 'chain',
    message: /^Change 8\.0 does not follow from the one before it \(6\.0\)/,
  },
  {
    sql: 'DELETE FROM changes WHERE position = 14 * 4096',
    area: 'chain',
    message: /^The history ends with Change 13\.0, and the state says 14\.0/,
  },
  {
    sql: 'UPDATE changes SET position = 6 * 4096 + 9 WHERE position = 6 * 4096',
    area: 'chain',
    message: /^Change 6\.9 identifies itself as a different change/,
  },
  {
    sql: `UPDATE changes SET line = 'x' WHERE position = 6 * 4096`,
    area: 'chain',
    message: /^Change 6\.0 cannot be read/,
  },
  {
    sql: `UPDATE changes SET line = replace(line, 'allocated"', 'held"') WHERE position = 8 * 4096`,
    area: 'chain',
    message: /^Change 8\.0 does not follow/,
  },
  {
    sql: `UPDATE changes SET line = json_set(line, '$[9].hostname', 'x') WHERE position = 13 * 4096`,
    area: 'history',
    message: /^Change 13\.0 of allocation 6 does not begin where the one before it ended/,
  },
  {
    sql: `UPDATE claims SET hostname = 'mallory' WHERE id = 3`,
    area: 'history',
    message: /^allocation 3 has hostname "mallory", and Change 8\.0 left "web-1/,
  },
  {
    sql: 'DELETE FROM past_allocations WHERE id = 1',
    area: 'history',
    message: /^allocation 1 is missing; Change 14\.0 left it/,
  },
  {
    sql: `INSERT INTO past_allocations SELECT 77, network_id, vrf_id, family, first, last, kind,
          prefix_length, hostname, description, tags, status, allocated_ms, expires_ms, released_ms,
          held_until_ms, revision, block_id, owner, NULL, NULL, NULL, NULL, NULL, NULL, NULL FROM past_allocations WHERE id = 1`,
    area: 'history',
    message: /^1 rows of kind allocation have no history/,
  },
  {
    sql: `UPDATE state SET last_allocation_id = 5`,
    area: 'counters',
    message: /^The highest allocation has id 6, but the id counter is only 5/,
  },
  {
    sql: 'UPDATE state SET applied_index = 13',
    area: 'counters',
    message: /^The newest Change is 14\.0, beyond the applied index 13/,
  },
  {
    sql: 'UPDATE state SET change_count = 13',
    area: 'counters',
    message: /^Table changes has 14 rows, and the state counts 13/,
  },
  {
    sql: `INSERT INTO idempotency VALUES ('a', 'r', 1, x'00')`,
    area: 'counters',
    message: /^Table idempotency has 1 rows, and the state counts 0/,
  },
  {
    sql: `UPDATE claims SET first = x'0000000000000000000000000a000004',
          last = x'0000000000000000000000000a000004' WHERE id = 3`,
    area: 'overlap',
    message: /^Allocation 3 \(10\.0\.0\.4-10\.0\.0\.4 in VRF 1\) overlaps Allocation 2/,
  },
  {
    sql: `UPDATE claims SET first = x'0000000000000000000000000a000101',
          last = x'0000000000000000000000000a000101' WHERE id = 6`,
    area: 'overlap',
    message: /^Allocation (3|6) overlaps another allocation of network 2/,
  },
  {
    sql: `UPDATE claims SET first = x'0000000000000000000000000a000100',
          last = x'0000000000000000000000000a000100' WHERE id = 3`,
    area: 'placement',
    message: /^Allocation 3 \(.*\) is not usable in its network 10\.0\.1\.0\/24/,
  },
  {
    sql: 'UPDATE claims SET network_id = 1 WHERE id = 3',
    area: 'placement',
    message: /^Allocation 3 \(.*\) lies in the more specific network 10\.0\.1\.0\/24/,
  },
  {
    sql: `UPDATE claims SET last = x'0000000000000000000000000a000105' WHERE id = 2`,
    area: 'placement',
    message: /^Allocation 2 \(.*\) lies in the more specific network 10\.0\.1\.0\/24/,
  },
  {
    sql: 'UPDATE claims SET network_id = 2 WHERE id = 2',
    area: 'placement',
    message: /^Allocation 2 \(.*\) lies outside its network 10\.0\.1\.0\/24/,
  },
  {
    sql: 'UPDATE claims SET network_id = 99 WHERE id = 2',
    area: 'placement',
    message: /^Allocation 2 \(.*\) lies in no network/,
  },
]

t.test('each kind of corruption is reported', async t => {
  const sound = await makeState(t)
  for (const damage of damages) assertDamageFound(t, sound, damage)
})

t.test('the check of a restore skips the hash, but notices what hashing would', async t => {
  const directory = await makeState(t)
  const path = join(directory, STATE_FILE)
  const check = () => checkStateFile(path, { skipHash: true })
  t.strictSame(check(), { ...checkState(directory), stateHash: null })
  connect(path).exec(`UPDATE outcomes SET packed = x'01'`).close()
  t.throws(check, /outcome/i)
  connect(path).exec('DROP TABLE ends').close()
  t.throws(check, { message: /no such table: ends/, code: 'SQLITE_ERROR' })
})

t.test('a file that is not a database is reported', async t => {
  const directory = await makeState(t)
  writeFileSync(join(directory, STATE_FILE), 'not a database, but longer than a header'.repeat(100))
  const report = checkState(directory)
  t.equal(report.ok, false)
  t.match(report.findings[0], { area: 'file' })
})

t.test('a truncated file is reported', async t => {
  const directory = await makeState(t)
  truncateSync(join(directory, STATE_FILE), 5 * 4096)
  const report = checkState(directory)
  t.equal(report.ok, false)
  t.match(report.findings[0], { area: 'file' })
})

t.test('a directory without a state is refused', async t => {
  t.throws(() => checkState(temporaryDirectory(t)), /holds no state/)
})
