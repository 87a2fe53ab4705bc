// A rolling upgrade works only from the previous release. Older data needs all nodes to be stopped first, and the cluster
// then raises its command version to the minimum before it serves anything.
import type { Config } from '../../config/index.js'
import { COMMAND_VERSION_MIN } from '../../ledger/index.js'
import { PREVIOUS_RELEASE } from '../../lib/index.js'
import { type OfflineState, readOfflineState, type StoreView } from '../../store/index.js'
import type { RemoteDirectory } from '../raft-thread/remote-directory.js'

/**
 * Call it before the state is migrated, because the old release cannot start again afterwards.
 *
 * A node that starts empty, or with the operator's confirmation, may replay an old log before it reaches the minimum
 * version. Its state then looks too old, so its admission is recorded, and it can restart in the middle of the replay.
 * @throws a message with the steps to take, if this is a cluster member whose data is too old for a rolling upgrade
 */
export async function admitToUpgradeWindow(
  config: Pick<Config, 'dataDirectory' | 'areAllNodesStopped'>,
  directory: Pick<RemoteDirectory, 'identity' | 'recordAdmission'>,
): Promise<void> {
  const { admittedVersion, bootstrap } = directory.identity
  if (admittedVersion === COMMAND_VERSION_MIN) return
  if (config.areAllNodesStopped) return directory.recordAdmission(COMMAND_VERSION_MIN)
  const state = readOfflineState(config.dataDirectory)
  if (state === null || isEmptyAndRecent(state))
    return directory.recordAdmission(COMMAND_VERSION_MIN)
  const members = state.cluster?.members ?? bootstrap ?? []
  const isFinal = (state.cluster?.commandVersion ?? 1) >= COMMAND_VERSION_MIN
  if (isFinal || members.length <= 1) return
  const { version, commit } = PREVIOUS_RELEASE
  throw new Error(
    [
      `This node's data is too old for a rolling upgrade: it is from a release before ${version}, or the upgrade to ${version} was not finalised. The data has not been migrated. Do one of the following:`,
      `- To upgrade without downtime, install ${version} (commit ${commit}) on this node. Upgrade the other nodes to the same build, and remove any upgrade hold. Then install this release again.`,
      '- To upgrade directly, make a backup, and stop every node. Then install this release on all of them, and start them with IPAM_UPGRADE_ALL_STOPPED=true. Only that backup can take you back.',
      '- If the other nodes have already been upgraded, start this one with IPAM_UPGRADE_ALL_STOPPED=true.',
      'See docs/operate/upgrade.md#upgrade-from-an-older-release.',
    ].join('\n'),
  )
}

function isEmptyAndRecent({ schema, cluster }: OfflineState): boolean {
  return cluster === null && schema >= PREVIOUS_RELEASE.schema
}

/** Resolves once the cluster's first command is applied here, and the command version has reached the minimum. */
export function waitForMinimumVersion(store: StoreView): Promise<void> {
  return new Promise(resolve => {
    const check = (): void => {
      if ((store.reads.cluster()?.commandVersion ?? 1) < COMMAND_VERSION_MIN) return
      unsubscribe()
      resolve()
    }
    const unsubscribe = store.onApplied(check)
    check()
  })
}

/** @returns why a node with old data is not ready yet, or null if it has no data */
export function describeVersionWait(store: StoreView): string | null {
  if (store.hasFailed() || store.isLoading || store.reads.cluster() === null) return null
  return 'its data is from an older release; waiting until a majority of the nodes runs this release, and this node has caught up'
}
