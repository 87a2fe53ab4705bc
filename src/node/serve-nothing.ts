// Decides whether a starting node must serve nothing, and keeps such a node up.
import { once } from 'node:events'
import { systemClock } from '../raft/index.js'
import { askFormerAddresses } from './former-addresses.js'
import type { NodeEnvironment, NodeResources } from './node-resources.js'
import { describeStop, findRecovery } from './recovery-stop.js'
import { betterSibling, explainYield, watchSiblings } from './sibling-stop.js'

/** For a node that has not started Raft yet. @returns why it must serve nothing; null if it may go on */
export async function findStopReason(opened: NodeResources): Promise<string | null> {
  const { joining, nodeLog } = opened
  const { directory } = nodeLog
  const { stoppedBy, ignoredRecoveries = [] } = directory.identity
  const [recovered] = await Promise.all([
    stoppedBy ?? findRecovery(joining, ignoredRecoveries, systemClock),
    askFormerAddresses(opened),
  ])
  const { copyRefusal } = joining.otherClusters
  if (copyRefusal !== null) return describeCopy(copyRefusal)
  const serving = recovered ?? betterSibling(opened)
  if (serving === null) return null
  joining.otherClusters.onStopped()
  await directory.recordStopped(serving)
  return describeStop(serving, directory.directory)
}

/** A clause, for messages that go on after it. */
function describeCopy(refusal: string): string {
  return `${refusal}. This process serves nothing until it is restarted: stop it. Make a cluster for tests with ipam restore, not from copied disks. If the other process is the copy, stop that one, and restart this one`
}

/** What the node must be opened with again, so that it serves nothing. */
export type Sideline = Pick<NodeEnvironment, 'copyRefusal'>

/** For a node that has started Raft. Resolves once it has yielded to a sibling, or was refused as a copy. */
export function whenSidelined(opened: NodeResources): Promise<Sideline> {
  const { closing, joining } = opened
  return new Promise(resolve => {
    const lookForRefusal = (): void => {
      const { copyRefusal } = joining.otherClusters
      if (copyRefusal !== null) resolve({ copyRefusal })
    }
    closing.add('watch for a refusal', joining.otherClusters.onChange(lookForRefusal))
    closing.add(
      'watch for siblings',
      watchSiblings(opened, () => resolve({})),
    )
    lookForRefusal()
  })
}

/**
 * Stays up until it is told to stop, so that /readyz says why, and the cluster that serves sees that this node is on.
 * @throws when it is told to stop
 */
export async function serveNothing(opened: NodeResources, reason: string): Promise<never> {
  const { log, http, closing, failed } = opened
  const { abort } = opened.nodeEnvironment
  log.error({ reason }, 'this node serves nothing')
  http.refuse(reason)
  closing.add('advice on joining', explainYield(opened))
  if (!abort.aborted) await Promise.race([once(abort, 'abort'), failed])
  throw new Error(`this node has stopped: ${reason}`)
}
