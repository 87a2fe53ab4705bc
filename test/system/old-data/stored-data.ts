// The data that a release once stored, as an archive in test/fixtures/old-data, and the surroundings in which it opens.
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib'
import type { Host } from '../../dhcp/host.js'
import { Daemon, freePorts, projectRoot } from '../../support/processes.js'
import type { Release } from '../../support/releases.js'
import { fakeTimeEnvironment } from '../shifted-clock.js'
import { withTestOptions } from '../upgrade-daemons.js'
import type { Older } from '../upgrade-older.js'

/** What a deployment of the old release answered, and when it was stopped. */
export type Stored = { readonly older: Older; readonly token: string; readonly stoppedMs: number }
export type Expected = { readonly standalone: Stored; readonly cluster: Stored }

export const STANDALONE_DIRECTORY = 'standalone'
export const BACKUP_FILE = 'cluster.backup'
export const SECRET_FILE = 'secret'
const EXPECTED_FILE = 'expected.json'
const NODE_IDS = [1, 2, 3]
const ARCHIVE_BYTES_MAX = 1 << 28

export function fixtureOf({ version, commit }: Release): string {
  const name = `${version}-${commit.slice(0, 8)}.tar.zst`
  return join(projectRoot(), 'test', 'fixtures', 'old-data', name)
}

export function pack(release: Release, directory: string, expected: Expected): void {
  writeFileSync(join(directory, EXPECTED_FILE), JSON.stringify(expected))
  const data = [STANDALONE_DIRECTORY, ...NODE_IDS.map(nodeId => `node-${nodeId}`)]
  const names = [...data, BACKUP_FILE, SECRET_FILE, EXPECTED_FILE]
  // LevelDB's diagnostic logs are not data, and name the folder in which they were written.
  const options = ['--exclude=LOG', '--exclude=LOG.old', '--owner=0', '--group=0']
  const archive = execFileSync('tar', ['-c', ...options, ...names], {
    cwd: directory,
    maxBuffer: ARCHIVE_BYTES_MAX,
  })
  // The nodes hold nearly the same bytes, so the window must span the whole archive.
  const params = {
    [constants.ZSTD_c_compressionLevel]: 17,
    [constants.ZSTD_c_enableLongDistanceMatching]: 1,
    [constants.ZSTD_c_windowLog]: 27,
  }
  writeFileSync(fixtureOf(release), zstdCompressSync(archive, { params }))
}

export function unpack(release: Release, directory: string): Expected {
  const input = zstdDecompressSync(readFileSync(fixtureOf(release)))
  execFileSync('tar', ['-x'], { cwd: directory, input })
  return JSON.parse(readFileSync(join(directory, EXPECTED_FILE), 'utf8'))
}

/**
 * Sets the clock of every process that is started from now on. Stored data has to be opened at the time at which it
 * was written, or its leases, previews, history and certificates would have expired.
 */
export function setClockOfChildren(atMs: number): void {
  const seconds = Math.ceil((atMs - Date.now()) / 1000)
  Object.assign(process.env, fakeTimeEnvironment(seconds < 0 ? `${seconds}` : `+${seconds}`))
}

/**
 * The three nodes of the stored cluster, not started yet. The members' addresses are part of the data and so cannot be
 * free ports, which is why the nodes run in a network namespace.
 */
export async function clusterOn(host: Host, directory: string): Promise<Daemon[]> {
  const config = join(directory, 'cluster.yaml')
  const nodes = NODE_IDS.map(nodeId => ({
    node_id: nodeId,
    raft_addr: `127.0.0.1:${5000 + nodeId}`,
    api_addr: `127.0.0.1:${8080 + nodeId}`,
  }))
  const settings = { cluster_id: 100, secret_file: join(directory, SECRET_FILE), nodes }
  writeFileSync(config, JSON.stringify(settings))
  const ports = await freePorts(NODE_IDS.length)
  await Promise.all(ports.map(port => host.forward(port)))
  return NODE_IDS.map((nodeId, position) => {
    const address = `127.0.0.1:${ports[position]}`
    const data = join(directory, `node-${nodeId}`)
    const args = [
      '--config',
      config,
      '--node',
      `${nodeId}`,
      '--data-dir',
      data,
      '--listen',
      address,
    ]
    const options = { url: `http://${address}`, logFile: `${data}.log`, args }
    return withTestOptions(new Daemon({ ...options, wrapper: host.wrapper }))
  })
}
