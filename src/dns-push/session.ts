// Opens and closes what a push needs: the state, the metrics file, the connections and the credentials.
import { resolve } from 'node:path'
import type { Row } from './compare.js'
import { keyCredentials } from './credentials.js'
import { Inventory } from './inventory.js'
import { kerberosCredentials } from './kerberos.js'
import { readKeyFile } from './key-file.js'
import { MetricsFile } from './metrics-file.js'
import type { Environment } from './programs.js'
import { PushState } from './push-state.js'
import { Pusher } from './pusher.js'
import type { WantedNames } from './record-set.js'
import { type Server, ServerRecords } from './server-records.js'
import { Updater } from './updater.js'

export type Identity =
  { readonly keyFile: string } | { readonly keytab: string; readonly principal: string }

export type PushOptions = {
  readonly wanted: WantedNames
  readonly server: Server
  /** A dry run needs none, but uses a key to sign its queries. */
  readonly identity: Identity | null
  readonly isDryRun: boolean
  readonly stateDirectory: string
  readonly metricsFile: string | null
  readonly adopt: boolean
  readonly force: boolean
  /** The restored cluster to which the state may pass. */
  readonly carryOver: string | null
  /** The zones that the server has lost for good. */
  readonly forgottenZones: readonly string[]
  readonly environment: Environment
  readonly signal: AbortSignal
}

export type Session = {
  readonly state: PushState
  readonly metrics: MetricsFile | null
  /** Reads ipam's names, and checks that the server can be reached. Nothing is queued yet. */
  readonly createPusher: (onRow: (row: Row) => void) => Promise<Pusher>
  readonly closeIdle: () => void
}

export async function withSession<Value>(
  options: PushOptions,
  work: (session: Session) => Promise<Value>,
): Promise<Value> {
  const { server, identity, isDryRun, stateDirectory, metricsFile, signal } = options
  const metrics = metricsFile === null ? null : await MetricsFile.open(metricsFile, server.label)
  const key = identity && 'keyFile' in identity ? await readKeyFile(identity.keyFile) : null
  const state = await PushState[isDryRun ? 'copy' : 'open'](stateDirectory, server.label)
  const records = new ServerRecords(server, key)
  let updater: Updater | null = null
  let pusher: Pusher | undefined
  const createPusher: Session['createPusher'] = async onRow => {
    const snapshot = await options.wanted.readAll(signal)
    const inventory = new Inventory(state, snapshot, options.force, options.carryOver)
    for (const zone of options.forgottenZones) state.forgetServerZone(zone)
    await records.requireReachable(snapshot.zones[0] ?? '')
    await updater?.signIn()
    pusher = new Pusher(inventory, { records, updater, state }, onRow)
    return pusher
  }
  const closeIdle = (): void => {
    records.closeIdle()
    updater?.closeIdle()
  }
  try {
    if (identity !== null && !isDryRun) updater = await createUpdater(identity, options)
    return await work({ state, metrics, createPusher, closeIdle })
  } finally {
    await pusher?.stop()
    records.close()
    await updater?.close()
    await pusher?.atRest()
    await state.close()
  }
}

async function createUpdater(identity: Identity, options: PushOptions): Promise<Updater> {
  const { server, stateDirectory, environment, signal } = options
  const launch = { cwd: resolve(stateDirectory), env: { PATH: environment.PATH } }
  if ('keyFile' in identity)
    return new Updater(server, await keyCredentials(identity.keyFile, launch, signal))
  const kerberos = { host: server.host, configuration: environment.KRB5_CONFIG, ...identity }
  return new Updater(server, await kerberosCredentials(kerberos, launch, signal))
}
