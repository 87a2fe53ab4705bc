// The server, files and profiles on which the recorded command lines run. Its clock moves only by an event.
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Test } from 'tap'
import { Sealer, systemRandom } from '../../src/auth/index.js'
import { createProgram, type ProcessIo, runProgram } from '../../src/cli/index.js'
import { localClusterCommands, localCommands } from '../../src/cli/local/index.js'
import { ImportJob } from '../../src/effects/index.js'
import { makeAuthority } from '../../src/lib/index.js'
import { systemClock } from '../../src/raft/index.js'
import { openDatabase } from '../../src/store/open.js'
import { startQueryServer } from '../dns-push/query-server.js'
import { lease } from '../http/dhcp/dhcp-leases.js'
import { Harness, type Reply } from '../http/harness.js'
import { PASSWORD, startOffice } from '../http/subnet/office.js'
import { foundAtVersion } from '../support/held-directory.js'
import { StoreGateway } from '../support/store-gateway.js'
import { compacted } from './recorded-outputs-compare.js'
import type { Result } from './recorded-outputs-file.js'

export type World = {
  /** `DIR` in a word stands for the world's directory, `INVITATION` for the id last printed, `DNS_SERVER` for an empty DNS server. */
  readonly run: (words: readonly string[]) => Promise<Result & { readonly err: string }>
  readonly happen: (event: string) => Promise<void>
  readonly directory: string
  readonly gateway: StoreGateway
  /** Sends a request as the admin. */
  readonly call: (method: string, path: string, body?: object) => Promise<Reply>
}

const SHEET = 'network,ip,hostname\n10.50.0.0/24,10.50.0.5,old-1\nfd00:50::/64,fd00:50::5,old-2\n'
/** `ipam watch` runs until its output is closed, as by `head`. */
const WATCHED_CHANGES = 6
const SEARCH_ATTEMPTS_MAX = 10
const INVITATION_IDS = /\binv_[\da-f]{8}\b/g
const HOUR_MS = 3_600_000

export async function startWorld(t: Test): Promise<World> {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-outputs-'))
  mkdirSync(join(directory, 'state'))
  writeFileSync(join(directory, 'plan.csv'), SHEET)
  const gateway = await StoreGateway.open(join(directory, 'state'))
  // The notes of a backup would shift the revisions of all lines that were recorded after it.
  const submit = gateway.submit.bind(gateway)
  gateway.submit = async (command, context) => {
    if (command.type !== 'backup.note') return submit(command, context)
    const revision = gateway.store.appliedIndex()
    return { ok: true, result: { type: 'none' }, revision, originalRevision: revision }
  }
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
  // The first search starts a thread, which on a busy machine may take longer than a request waits.
  for (let attempt = 0; attempt < SEARCH_ATTEMPTS_MAX; attempt++)
    if ((await office.callWithToken(token, 'GET', '/api/v1/search?q=web')).status === 200) break
  const environment = {
    IPAM_SERVER: harness.url,
    IPAM_API_TOKEN: token,
    IPAM_PASSWORD: PASSWORD,
    XDG_CONFIG_HOME: directory,
    TMPDIR: directory,
  }
  const scan = async (hosts: readonly number[]) => {
    const sightings = hosts.map(host => ({
      ip: `10.3.0.${host}`,
      mac_address: `02:00:00:00:03:0${host}`,
      source: 'neighbor',
    }))
    const body = { sightings, scanned: ['10.3.0.0/24'] }
    await office.callWithToken(token, 'POST', '/api/v1/sightings', body)
  }
  const events: Record<string, () => unknown> = {
    'a client takes a lease': () => lease(gateway, 1, '10.1.0.100', 'pc-1'),
    'the restored node gets a second voter': () => addVoter(join(directory, 'restored', 'state')),
    'a node is stopped during a held upgrade': () => foundAtVersion(join(directory, 'held'), 16),
    'a client is refused': () =>
      harness.dhcpDecisions.add({
        timeMs: gateway.timeMs,
        mac: '02:00:00:00:00:07',
        relay: null,
        networkId: 1,
        message: 'discover',
        answer: null,
        ip: null,
        reason: 'range-full',
        sentence: 'No address is free.',
      }),
    'two scans, a day apart': async () => {
      await scan([])
      gateway.timeMs += 25 * HOUR_MS
      await scan([6, 7, 8, 9])
    },
  }
  const dnsServer = await startQueryServer(t)
  let invitation = ''
  return {
    directory,
    gateway,
    call: (method, path, body) => office.callWithToken(token, method, path, body),
    run: async words => {
      const args = words.map(word =>
        word
          .replace('DIR', directory)
          .replace('INVITATION', invitation)
          .replace('DNS_SERVER', dnsServer.label),
      )
      const { code, out, err } = await runLine(args, environment)
      invitation = out.match(INVITATION_IDS)?.at(-1) ?? invitation
      return { code, out: compacted(masked(out.replaceAll(directory, 'DIR'))), err }
    },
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

async function runLine(args: readonly string[], environment: ProcessIo['environment']) {
  const chunks: string[] = []
  let err = ''
  const io: ProcessIo = {
    environment,
    stdout: text => {
      if (args[0] === 'watch' && chunks.length === WATCHED_CHANGES) throw new Error('closed')
      chunks.push(text)
    },
    stderr: text => {
      err += text
    },
    writeBytes: async bytes => void chunks.push(Buffer.from(bytes).toString()),
    isTerminal: false,
  }
  const code = await runProgram(createProgram(io, localCommands, localClusterCommands), args, io)
  return { code, out: chunks.join(''), err }
}

/** Replaces what chance decides. */
function masked(text: string): string {
  return text
    .replace(/ipamjoin1_[\w-]+/g, 'JOIN_TOKEN')
    .replace(INVITATION_IDS, 'INVITATION')
    .replace(/ipam_\w{49}/g, 'TOKEN')
    .replace(/\bipam_\w{4}\b/g, 'HINT')
    .replace(/(?<=\.set-aside-)[\dT.]+Z/g, 'TIME')
    .replace(/whsec_[\w+/=-]+/g, 'SECRET')
    .replace(/[\w+/]{43}=/g, 'SECRET')
    .replace(/127\.0\.0\.1:\d+/g, 'SERVER')
    .replace(/\b[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}\b/g, 'UUID')
    .replace(/\b[\da-f]{64}\b/g, 'HASH')
    .replace(/(?<=import_id": "|Z,)[\da-f]{12}\b/g, 'IMPORT')
    .replace(/(?<="chainHead": ")[\da-f]+/g, 'HASH')
}
