// node --import tsx test/system/old-data/record.ts [--node PATH] [VERSION-OR-COMMIT]
// Builds a release, the last by default, fills a standalone node and a cluster of it, and stores their data as the
// fixture that system/old-data opens. Needs root and faketime. Releases before 2.0.0 need `--node` with a Node 20.
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parseArgs, promisify } from 'node:util'
import { Host } from '../../dhcp/host.js'
import { Daemon, projectRoot } from '../../support/processes.js'
import { RELEASES } from '../../support/releases.js'
import { createToken, standalone, withTestOptions } from '../upgrade-daemons.js'
import { prepareOlder } from '../upgrade-older.js'
import {
  BACKUP_FILE,
  clusterOn,
  fixtureOf,
  pack,
  SECRET_FILE,
  STANDALONE_DIRECTORY,
  type Stored,
  setClockOfChildren,
} from './stored-data.js'

/** The data is written in the past, so that a test which depends on today's date fails at once and not in a year. */
const STARTED_MS = Date.UTC(2025, 0, 15, 10)

const run = promisify(execFile)
const { values, positionals } = parseArgs({
  options: { node: { type: 'string', default: process.execPath } },
  allowPositionals: true,
})
const { node } = values
const builder = join(projectRoot(), 'bin', 'build-release.mjs')
const program = (await run(node, [builder, ...positionals], { maxBuffer: 64 << 20 })).stdout.trim()
const release = RELEASES.find(({ commit }) => program.includes(commit))
if (release === undefined) throw new Error(`${program} is not the program of a release`)

const directory = mkdtempSync(join(tmpdir(), 'ipam-old-data-'))
const shiftMs = STARTED_MS - Date.now()
setClockOfChildren(STARTED_MS)

/** Runs the nodes with the old release, fills them, and stops them. */
async function fill(nodes: readonly Daemon[], backupFile?: string): Promise<Stored> {
  const daemons = nodes.map(({ options }) => new Daemon({ ...options, node, program }))
  const { url } = daemons[0] as Daemon
  let filled: Omit<Stored, 'stoppedMs'>
  try {
    for (const daemon of daemons) daemon.start()
    for (const daemon of daemons) await daemon.ready()
    const token = await createToken(url)
    filled = { token, older: await prepareOlder({ url, token }) }
    if (backupFile) await run(node, [program, 'backup', backupFile, '--server', url])
  } finally {
    for (const daemon of daemons) await daemon.end('SIGTERM')
  }
  return { ...filled, stoppedMs: Date.now() + shiftMs }
}

const host = await Host.open()
try {
  writeFileSync(join(directory, SECRET_FILE), 'a secret for tests only, long enough')
  pack(release, directory, {
    standalone: await fill([withTestOptions(await standalone(directory, STANDALONE_DIRECTORY))]),
    cluster: await fill(await clusterOn(host, directory), join(directory, BACKUP_FILE)),
  })
} finally {
  await host.close()
}
rmSync(directory, { recursive: true })
console.log(fixtureOf(release))
