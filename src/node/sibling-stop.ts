// Stops a restored or recovered node that meets a sibling with a better claim to serve. The rules are in siblings.ts.
import { GatewayError, type GatewayView } from '../gateway/index.js'
import type { RecoveredNode } from '../raft/index.js'
import { joinLines } from './join-lines.js'
import type { NodeResources } from './node-resources.js'
import { describeStop } from './recovery-stop.js'
import { findBetterSibling } from './siblings.js'

type Resources = Pick<NodeResources, 'joining' | 'nodeLog'>

/** Among those met lately. */
export function betterSibling({ joining, nodeLog }: Resources): RecoveredNode | null {
  const { nodeId, clusterUuid, ignoredRecoveries = [] } = nodeLog.directory.identity
  const descent = joining.descent()
  if (descent === null || clusterUuid === null) return null
  const peers = joining.otherClusters
    .peers()
    .filter(peer => !ignoredRecoveries.includes(peer.clusterUuid ?? ''))
  return findBetterSibling({ nodeId, clusterUuid, descent }, peers)
}

/**
 * For a node that serves. It yields within the handshake, so the sibling never hears of it as unused while it takes a
 * write.
 * @param onYielded called once the stop is on disk
 * @returns a function that ends the watch
 */
export function watchSiblings(
  resources: Resources & Pick<NodeResources, 'fail'>,
  onYielded: () => void,
): () => void {
  const { joining, nodeLog, fail } = resources
  const look = (): void => {
    const better = joining.otherClusters.isStopped ? null : betterSibling(resources)
    if (better === null) return
    joining.otherClusters.onStopped()
    nodeLog.directory.recordStopped(better).then(onYielded, fail)
  }
  look()
  return joining.otherClusters.onChange(look)
}

/** For a node that has yielded: says how to join, and again if that sibling yields to a third. */
export function explainYield(resources: NodeResources): () => void {
  const { joining, nodeLog, nodeEnvironment, http, log, fail } = resources
  const { directory } = nodeLog
  let serving = directory.identity.stoppedBy
  if (serving?.sibling === undefined) return () => {}
  nodeEnvironment.print(joinLines(serving.sibling, resources))
  const look = (): void => {
    const better = betterSibling(resources)
    if (better?.sibling === undefined || better.clusterUuid === serving?.clusterUuid) return
    serving = better
    const reason = describeStop(better, directory.directory)
    log.error({ reason }, 'this node serves nothing')
    http.refuse(reason)
    nodeEnvironment.print(joinLines(better.sibling, resources))
    directory.recordStopped(better).catch(fail)
  }
  look()
  return joining.otherClusters.onChange(look)
}

/** The gateway for clients. On an unused node, it notes the first write on disk before that enters the log. */
export function notingFirstWrite(
  gateway: GatewayView,
  { joining, nodeLog, fail }: Resources & Pick<NodeResources, 'fail'>,
): GatewayView {
  if (joining.descent()?.isUnused !== true) return gateway
  const { otherClusters } = joining
  const stopping = (): GatewayError =>
    new GatewayError('stopping', 'known', 'this node is stopping')
  let noted: Promise<void> | null = null
  return {
    async submit(command, context) {
      // A node reports its DHCP interfaces by itself.
      if (command.type === 'dhcp.wires') return gateway.submit(command, context)
      if (otherClusters.isStopped) throw stopping()
      otherClusters.onUsed()
      noted ??= nodeLog.directory.recordUsed().catch(error => {
        fail(error)
        throw stopping()
      })
      await noted
      return gateway.submit(command, context)
    },
    read: context => gateway.read(context),
    leaderView: timeoutMs => gateway.leaderView(timeoutMs),
    memberFacts: gateway.memberFacts,
    peerLinks: gateway.peerLinks,
  }
}
