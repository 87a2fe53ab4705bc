// Raft reduced to its outcome: a voter that is linked to a quorum leads, and its entries commit at once. Rolled-back
// disks and diverged histories are detected by the production judge.
import { unknownAddressOf } from '../../../src/ledger/index.js'
import { judge } from '../../../src/raft/disk-rollback/check-report.js'
import { NO_ENTRY } from '../../../src/raft/disk-rollback/report.js'
import type { Daemon } from './daemon.js'
import { type ClusterState, lastEntry, votersOf } from './disk.js'

/** Advances elections and replication by one second. */
export function stepRaft(daemons: readonly Daemon[]): void {
  for (const daemon of daemons)
    for (const peer of daemon.raftPeers()) compareHistories(daemon, peer)
  for (const daemon of daemons)
    if (daemon.isLeader && !hasQuorum(daemon, followersOf(daemon))) daemon.follow(null)
  for (const daemon of daemons) {
    const { leader } = daemon
    if (leader === null || leader === daemon) continue
    if (!leader.isLeader || !daemon.raftPeers().includes(leader)) daemon.follow(null)
  }
  for (const daemon of daemons) if (daemon.isLeader) lead(daemon)
  for (const daemon of daemons) if (daemon.runsRaft && daemon.leader === null) campaign(daemon)
}

/** @returns false if the leader has lost its quorum */
export function commit(leader: Daemon, cluster: ClusterState): boolean {
  const followers = followersOf(leader)
  if (!leader.isLeader || !hasQuorum(leader, followers)) return false
  const { log, term } = leader.disk
  const entry = { term, index: log.length + 1, hash: leader.world.newHash(), cluster }
  const longer = [...log, entry]
  for (const daemon of [leader, ...followers]) daemon.store({ log: longer, term })
  return true
}

function followersOf(leader: Daemon): Daemon[] {
  return leader.raftPeers().filter(peer => peer.leader === leader)
}

function hasQuorum(daemon: Daemon, supporters: readonly Daemon[]): boolean {
  const voters = votersOf(daemon.cluster)
  const present = voters.filter(nodeId =>
    [daemon, ...supporters].some(each => each.nodeId === nodeId),
  )
  return present.length > voters.length / 2
}

function campaign(candidate: Daemon): void {
  if (candidate.cluster.nonVoters.includes(candidate.nodeId)) return
  const voters = candidate
    .raftPeers()
    .filter(peer => peer.leader === null && isPrefixOf(peer, candidate))
  if (!hasQuorum(candidate, voters)) return
  // A sole voter leads at once, while others wait for an election timeout.
  if (!hasQuorum(candidate, []) && candidate.ageMs < 2_000) return
  const term = Math.max(...[candidate, ...voters].map(({ disk }) => disk.term)) + 1
  candidate.store({ term })
  candidate.note(`leads ${candidate.cluster.clusterUuid} in term ${term}`)
  for (const daemon of [candidate, ...voters]) daemon.follow(candidate)
  commit(candidate, candidate.cluster)
}

function lead(leader: Daemon): void {
  for (const peer of leader.raftPeers()) {
    const isMember = leader.cluster.members.some(({ nodeId }) => nodeId === peer.nodeId)
    if (peer.leader !== null || !isMember || !isPrefixOf(peer, leader)) continue
    peer.store({ log: leader.disk.log, term: leader.disk.term })
    peer.follow(leader)
  }
  for (const daemon of [leader, ...followersOf(leader)]) recordAddress(leader, daemon)
}

function recordAddress(leader: Daemon, { nodeId, machine }: Daemon): void {
  const { cluster } = leader
  const raftAddress = machine.configuredAddress
  const holder = cluster.members.find(member => member.raftAddress === raftAddress)
  if (holder?.nodeId === nodeId) return
  // Another member loses its address only to a node that really answers there.
  if (holder !== undefined && machine.address !== raftAddress) return
  const members = cluster.members.map(member => {
    if (member === holder) return { ...member, raftAddress: unknownAddressOf(member.nodeId) }
    return member.nodeId === nodeId ? { ...member, raftAddress } : member
  })
  commit(leader, { ...cluster, members })
}

function isPrefixOf(shorter: Daemon, longer: Daemon): boolean {
  const last = lastEntry(shorter.disk)
  return longer.disk.log[last.index - 1] === last
}

function compareHistories(sender: Daemon, receiver: Daemon): void {
  const applied = lastEntry(sender.disk)
  const remembered = sender.remembered.get(receiver.nodeId) ?? NO_ENTRY
  const { log, term } = receiver.disk
  const report = {
    term: sender.disk.term,
    applied,
    history: applied.hash,
    leads: sender.isLeader,
    lastIndex: applied.index,
    remembered: { term: remembered.term, applied: remembered },
    acknowledged: NO_ENTRY,
    contradicts: false,
    forgot: false,
    asks: false,
  }
  const finding = judge(report, {
    term,
    applied: log.length,
    lastIndex: log.length,
    leaderCommit: 0,
    holds: entry => entry.index === 0 || log[entry.index - 1]?.term === entry.term,
    historyAt: index => log[index - 1]?.hash ?? null,
  })
  if (finding === 'another-history') receiver.reportsConflict = true
  // In production, a leader's entries also reveal a conflict that lies beyond the receiver's last report.
  const conflicts = finding === 'another-history' || !isPrefixOf(receiver, sender)
  if (typeof finding === 'object') receiver.diverge('its disk was rolled back')
  else if (conflicts && sender.isLeader) receiver.diverge('its history differs from the leader’s')
  else if (applied.index > (receiver.remembered.get(sender.nodeId)?.index ?? 0))
    receiver.remembered.set(sender.nodeId, applied)
}
