// Decides whether a starting node must serve nothing, and keeps such a node up.
import { once } from 'node:events'
import { systemClock } from '../raft/index.js'
import { askFormerAddresses } from './former-addresses.js'
import type { NodeResources } from './node-resources.js'
import { describeStop, findRecovery } from './recovery-stop.js'
import { betterSibling, explainYield } from './sibling-stop.js'

/** For a node that has not started Raft yet. @returns why it must serve nothing; null if it may go on */
export async function findStopReason(opened: NodeResources): Promise<string | null> {
  const { joining, nodeLog } = opened
  const { directory } = nodeLog
  const { stoppedBy, ignoredRecoveries = [] } = directory.identity
  const [recovered] = await Promise.all([
    stoppedBy ?? findRecovery(joining, ignoredRecoveries, systemClock),
    askFormerAddresses(opened),
  ])
  const serving = recovered ?? betterSibling(opened)
  if (serving === null) return null
  joining.otherClusters.onStopped()
  await directory.recordStopped(serving)
  return describeStop(serving, directory.directory)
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
