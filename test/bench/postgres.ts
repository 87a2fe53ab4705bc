// npm run bench -- postgres: compares three nodes with NetBox's way of allocating on one PostgreSQL server: take a
// lock, read the prefix's addresses, insert the first missing one. Here the search runs inside the database, without
// HTTP and Python, so NetBox itself is slower.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Daemon, makeCluster } from '../support/processes.js'
import { createNetwork } from '../system/http.js'
import { measure } from './closed-loop.js'
import { fill } from './fill.js'
import { startPostgres } from './postgres-server.js'
import { requestBytes } from './raw-client.js'
import { median, print } from './statistics.js'

/** How many addresses are already in use when a comparison starts. */
const FILL_LEVELS = [0, 10_000, 60_000]
const CLIENTS = 16
const TURNS = 3
const TURN_SECONDS = 2
const WARM_UP_SECONDS = 15

const NEXT_ADDRESS = `BEGIN;
SELECT pg_advisory_xact_lock(1);
INSERT INTO addresses (address, dns_name)
  SELECT inet '10.0.0.0' + coalesce(min(n) FILTER (WHERE address <> inet '10.0.0.0' + n), count(*) + 1), 'bench'
  FROM (SELECT address, row_number() OVER (ORDER BY address) AS n FROM addresses WHERE address << '10.0.0.0/8') held;
COMMIT;`

const directory = mkdtempSync(join(tmpdir(), 'ipam-bench-'))
const daemons = await makeCluster({ directory, nodes: 3 })
const { url } = daemons[0] as Daemon
const postgres = startPostgres()
try {
  for (const daemon of daemons) daemon.start()
  await Promise.all(daemons.map(daemon => daemon.ready()))
  print(`${CLIENTS} clients, beside ${postgres.run('postgres', ['--version']).trim()}`)
  await ourRate((await createNetwork(url, '10.0.0.0/8')).id, WARM_UP_SECONDS)
  for (const [n, addressesInUse] of FILL_LEVELS.entries())
    await compareRates(`${11 + n}.0.0.0/8`, addressesInUse)
} finally {
  postgres.stop()
  await Promise.all(daemons.map(daemon => daemon.end('SIGTERM')))
  rmSync(directory, { recursive: true })
}

async function compareRates(cidr: string, addressesInUse: number): Promise<void> {
  const { id } = await createNetwork(url, cidr)
  if (addressesInUse > 0) await fill(url, addressesInUse, () => ({ network_id: id }))
  const turns = []
  for (let turn = 0; turn < TURNS; turn++)
    turns.push({ ours: await ourRate(id, TURN_SECONDS), theirs: theirRate(addressesInUse) })
  const ours = median(turns.map(turn => turn.ours))
  const theirs = median(turns.map(turn => turn.theirs))
  print(
    `${addressesInUse} held: ${Math.round(ours)}/s | ${Math.round(theirs)}/s | ${(ours / theirs).toFixed(1)} x`,
  )
}

async function ourRate(networkId: string, seconds: number): Promise<number> {
  const body = { network_id: networkId, hostname: 'bench' }
  const { perSecond } = await measure({
    urls: daemons.map(daemon => new URL(daemon.url)),
    clients: CLIENTS,
    seconds,
    expectedStatus: 201,
    requests: node => [requestBytes('POST', new URL('/api/v1/allocations', node), body)],
  })
  return perSecond
}

/** Uses a new table each time, because the query gets slower with every address. */
function theirRate(addressesInUse: number): number {
  const sql = (text: string) => postgres.run('psql', ['--quiet', '--set=ON_ERROR_STOP=1'], text)
  sql(`CREATE TABLE addresses (id bigserial PRIMARY KEY, address inet UNIQUE, dns_name text);
    INSERT INTO addresses (address) SELECT inet '10.0.0.0' + n FROM generate_series(1, ${addressesInUse}) n;
    VACUUM ANALYZE addresses;`)
  const options = ['--no-vacuum', '--file=-', `--client=${CLIENTS}`, `--time=${TURN_SECONDS}`]
  const report = postgres.run('pgbench', options, NEXT_ADDRESS)
  sql('DROP TABLE addresses;')
  return Number(/tps = ([\d.]+)/.exec(report)?.[1])
}
