// Describes a member that cannot be reached, with the cause and the remedy.
import { knownAddressOf } from '../../ledger/index.js'
import { isCorrectable } from './addition.js'
import { causeSentence, connectionErrorOf } from './connection-error.js'
import { foreignNodesOf } from './foreign-nodes.js'
import type { Examination, MemberReport } from './health.js'
import { nonVoterIdsOf } from './non-voters.js'

/** @returns the text that follows "Node N" */
export function describeUnreachable(
  examination: Examination,
  { nodeId, facts }: MemberReport,
): string {
  const { leader, cluster, canInvite, reports } = examination
  const member = cluster?.members.find(one => one.nodeId === nodeId)
  const error = connectionErrorOf(nodeId, reports, leader?.leaderId)
  const cause = causeSentence(error)
  if (member !== undefined && isCorrectable(member) && leader?.voters.includes(nodeId) === false) {
    const command = member.replaces === undefined ? 'add' : `replace ${member.replaces}`
    return `has never connected.${cause} It must run with --join. If its address is wrong: ipam cluster ${command} ${nodeId} ADDRESS`
  }
  const replacement = canInvite
    ? `ipam cluster invite --replace ${nodeId}`
    : `ipam cluster replace ${nodeId} NEW-ID ADDRESS`
  if (foreignNodesOf(reports).some(node => node.raftAddress === member?.raftAddress))
    return `is missing: another cluster answers at its address.${leader === null ? '' : ` Once that is stopped: ${replacement}`}`
  if (facts !== undefined)
    return `runs, but does not answer the leader.${cause} Read its log, and check the Raft port both ways.`
  const ending = leader === null ? '.' : `; if it is lost: ${replacement}`
  const hasLostAddress = member !== undefined && knownAddressOf(member) !== member.raftAddress
  if (hasLostAddress)
    return `does not answer, and another member has taken its address. Start it with its new address under \`nodes\` in its cluster.yaml${ending}`
  const mayBeStopped = error === null || ['refused', 'timeout', 'no-route'].includes(error.code)
  const remedy = mayBeStopped ? 'Start it, or check its Raft port' : 'Correct that, or read its log'
  const effect = nonVoterIdsOf(examination).includes(nodeId)
    ? ', which does not affect the quorum'
    : ''
  return `does not answer${effect}.${cause} ${remedy}${ending}`
}
