// Notes since when this node's `upgrade.hold` has kept something back. The state cannot hold that: the earlier release
// must be able to read it. Also logs when a hold is dropped, and when the upgrade becomes final.
import { COMMAND_VERSION } from '../../ledger/index.js'
import { readIdentity, systemClock } from '../../raft/index.js'
import { readOfflineState } from '../../store/index.js'
import type { NodeResources } from '../node-resources.js'
import { keepSqliteFilesIn } from '../temporary-files.js'
import { canBeHeld } from './versions.js'

/** @returns a function that stops it */
export function noteHold({
  config,
  state: { store },
  nodeLog,
  log,
  fail,
}: NodeResources): () => void {
  const { directory } = nodeLog
  if (!config.holdsUpgrade && directory.identity.heldSinceMs === undefined) return () => {}
  if (!config.holdsUpgrade)
    log.warn({}, 'this node no longer has the upgrade hold; a rollback needs it on another node')
  let wasHeld: boolean | null = null
  const look = (): void => {
    const cluster = store.reads.cluster()
    const isHeld = config.holdsUpgrade && canBeHeld(cluster?.commandVersion ?? 1)
    if (cluster === null || isHeld === wasHeld) return
    wasHeld = isHeld
    directory.recordHold(isHeld ? systemClock.wallMs() : null).catch(fail)
  }
  look()
  return store.onApplied(look)
}

/** @returns a function that stops it */
export function logFinalUpgrade({ state: { store }, log }: NodeResources): () => void {
  const versionInUse = (): number => store.reads.cluster()?.commandVersion ?? 1
  let previousVersion = versionInUse()
  return store.onApplied(() => {
    const commandVersion = versionInUse()
    if (commandVersion === COMMAND_VERSION && canBeHeld(previousVersion))
      log.info(
        { previousVersion, commandVersion },
        'the upgrade is final; returning to the previous release now requires a backup',
      )
    previousVersion = commandVersion
  })
}

/** @throws if the directory is missing or damaged */
export async function lastRanWithHold(directory: string): Promise<boolean> {
  return (await readIdentity(directory))?.heldSinceMs !== undefined
}

/** Whether a stopped node's cluster still uses an earlier release's command version. */
export function isUpgradePending(directory: string): boolean {
  // SQLite chooses its temporary directory when the process first opens a database.
  keepSqliteFilesIn(directory)
  return canBeHeld(readOfflineState(directory)?.cluster?.commandVersion ?? 1)
}
