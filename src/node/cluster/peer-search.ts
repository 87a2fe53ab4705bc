// Connects this node's search index with those of the other members.
import { PeerSearch } from '../../gateway/index.js'
import { systemClock } from '../../raft/index.js'
import type { NodeResources, RunningMember } from '../node-resources.js'
import { peersOfSameRelease } from './versions.js'

export function startPeerSearch(
  { config, joining, nodeLog, state: { store }, log }: NodeResources,
  { driver, gateway, serving }: Pick<RunningMember, 'driver' | 'gateway' | 'serving'>,
): PeerSearch {
  const isConnected = (nodeId: number) => joining.connected().some(node => node.nodeId === nodeId)
  // A query that cannot be answered waits for every peer that was asked, and a non-voter may be slow or far away.
  const isVoter = (nodeId: number) => driver.status().membership.voters.includes(nodeId)
  const search = new PeerSearch(nodeLog.directory.identity.startCount, {
    raft: driver,
    gateway,
    index: store.sharedIndex,
    appliedIndex: () => store.appliedIndex(),
    // Queries are internal types. Another release could ignore one of their conditions, and so reveal too much.
    peerIds: () =>
      peersOfSameRelease(config.nodeId, joining.peerVersions()).filter(isConnected).filter(isVoter),
    canServe: () => serving.canServe() && !driver.isInDoubt,
    clock: systemClock,
    log,
  })
  if (config.peerListen.length > 0) store.sharedIndex.usePeers(search)
  return search
}
