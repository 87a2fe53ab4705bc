// Connects the split-brain guard to the node's peer links, HTTP server, Raft driver and gateway.
import { once } from 'node:events'
import { deferred } from '../../lib/index.js'
import type { Raft } from '../../raft/index.js'
import { describeCopy, describeStop, type StopCause } from '../../split-brain/index.js'
import type { NodeResources } from '../node-resources.js'
import { joinLines } from './join-instructions.js'
import { findOwnPlace } from './own-place.js'

/** Runs before Raft starts. @returns why the node must serve nothing; null if it may go on */
export function startGuard(opened: NodeResources): Promise<string | null> {
  const { joining, nodeLog, nodeEnvironment, closing, http, log, fail } = opened
  const { guard, raftAddress, links } = joining
  const verdict = deferred<string | null>()
  const describe = (cause: StopCause): string =>
    cause.type === 'copy'
      ? describeCopy(cause.refusal)
      : describeStop(cause.node, nodeLog.directory.directory)
  closing.add('split-brain guard', () => guard.close())
  guard.start({
    ask: async address => links?.identify(address) ?? null,
    locate: async former => links && findOwnPlace(former, { raftAddress, links }),
    announce: () => links?.announce(),
    catchUp: async () => links?.catchUp(),
    serve: () => verdict.resolve(null),
    refuse(cause) {
      const reason = describe(cause)
      log.error({ reason }, 'this node serves nothing')
      http.refuse(reason)
      const target =
        cause.type === 'cluster' ? (cause.node.sibling ?? cause.node.working) : undefined
      if (target !== undefined) nodeEnvironment.print(joinLines(target, opened))
      verdict.resolve(reason)
    },
    exit: cause => fail(new Error(describe(cause))),
    fail,
  })
  return verdict.promise
}

/**
 * Stays up until it is told to stop, so that /readyz says why, and the cluster that serves sees that this node is on.
 * @throws when it is told to stop
 */
export async function serveNothing(
  { nodeEnvironment: { abort }, failed }: NodeResources,
  reason: string,
): Promise<never> {
  if (!abort.aborted) await Promise.race([once(abort, 'abort'), failed])
  throw new Error(`this node has stopped: ${reason}`)
}

/** Tells the guard whether there is a leader, and what the members report. */
export function reportToGuard(
  { joining: { guard, bootstrap }, closing }: NodeResources,
  raft: Pick<Raft, 'onStatus' | 'status'>,
): void {
  let hasLeader = false
  const onStatus = ({ leaderId }: { readonly leaderId: number }): void => {
    if (hasLeader === (leaderId !== 0)) return
    hasLeader = leaderId !== 0
    const { nodeId, membership } = raft.status()
    guard.dispatch({ type: 'leader', hasLeader, isNonVoter: membership.learners.includes(nodeId) })
  }
  const onPeerUpdate = (): void => {
    for (const peer of bootstrap.connectedPeers()) guard.dispatch({ type: 'member-report', peer })
  }
  closing.add('leader reports to the guard', raft.onStatus(onStatus))
  closing.add('member reports to the guard', bootstrap.onPeerUpdate(onPeerUpdate))
  onStatus(raft.status())
  onPeerUpdate()
}
