// The server, files and profiles on which the tests of dry runs run their command lines.
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Test } from 'tap'
import { Sealer, systemRandom } from '../../src/auth/index.js'
import { ImportJob } from '../../src/effects/index.js'
import { makeAuthority } from '../../src/lib/index.js'
import { systemClock } from '../../src/raft/index.js'
import { openDatabase } from '../../src/store/open.js'
import { startQueryServer } from '../dns-push/query-server.js'
import { Harness, type Reply } from '../http/harness.js'
import { PASSWORD, startOffice } from '../http/subnet/office.js'
import type { Run } from '../support/command-line.js'
import { foundAtVersion } from '../support/held-directory.js'
import { StoreGateway } from '../support/store-gateway.js'
import { runInProcess } from './local/run-in-process.js'

export type World = {
  /** `DIR` in a word stands for the world's directory, and `DNS_SERVER` for an empty DNS server. */
  readonly run: (words: readonly string[]) => Promise<Run>
  readonly happen: (event: string) => Promise<void>
  readonly directory: string
  readonly gateway: StoreGateway
  /** Sends a request as the admin. */
  readonly call: (method: string, path: string, body?: object) => Promise<Reply>
}

const SHEET = 'network,ip,hostname\n10.50.0.0/24,10.50.0.5,old-1\nfd00:50::/64,fd00:50::5,old-2\n'

export async function startWorld(t: Test): Promise<World> {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-outputs-'))
  mkdirSync(join(directory, 'state'))
  writeFileSync(join(directory, 'plan.csv'), SHEET)
  const gateway = await StoreGateway.open(join(directory, 'state'))
  const harness = new Harness(gateway)
  harness.sealer = new Sealer('a secret for tests only', systemRandom)
  const { cert: caCert, key: caKey } = await makeAuthority()
  harness.admission = {
    options: {},
    readCredentials: () => ({ secret: 'a secret for tests only', caCert, caKey }),
    mayCertify: async () => true,
    expectGreeting: async () => null,
  }
  const office = await startOffice(t, {}, harness)
  const imports = new ImportJob(
    { pollMs: 10 },
    {
      gateway,
      isLeader: () => true,
      runningImports: limit => gateway.store.reads.imports.running(limit),
      clock: systemClock,
      log: { warn: (_, message) => t.comment(message) },
    },
  )
  t.teardown(async () => {
    imports.close()
    await gateway.store.close()
    rmSync(directory, { recursive: true })
  })
  const { token } = await office.createPermanentToken(await office.token('admin'))
  const environment = {
    IPAM_SERVER: harness.url,
    IPAM_API_TOKEN: token,
    IPAM_PASSWORD: PASSWORD,
    XDG_CONFIG_HOME: directory,
    TMPDIR: directory,
  }
  const events: Record<string, () => unknown> = {
    'the restored node gets a second voter': () => addVoter(join(directory, 'restored', 'state')),
    'a node is stopped during a held upgrade': () => foundAtVersion(join(directory, 'held'), 16),
  }
  const dnsServer = await startQueryServer(t)
  return {
    directory,
    gateway,
    call: (method, path, body) => office.callWithToken(token, method, path, body),
    run: words =>
      runInProcess(
        words.map(word => word.replace('DIR', directory).replace('DNS_SERVER', dnsServer.label)),
        environment,
      ),
    happen: async event => {
      const happen = events[event]
      if (happen === undefined) throw new Error(`there is no event "${event}"`)
      await happen()
    },
  }
}

/** A single voter needs no recovery. */
function addVoter(states: string): void {
  const [name = ''] = readdirSync(states)
  const db = openDatabase(join(states, name, 'state.db'), { mode: 'write', cacheBytes: 1 << 20 })
  db.exec(`UPDATE state SET membership = json_insert(membership, '$.voters[#]', 2)`)
  db.close()
}
