// Judges a node's secrets against those of the other members: before a reload, and while it runs.
import {
  acceptsSecret,
  canLink,
  lacksSecretInUse,
  type MemberSecrets,
  nodeList,
  type SecretReport,
} from '../../lib/index.js'

export type Reload = {
  readonly now: SecretReport
  readonly wanted: SecretReport
  readonly others: readonly MemberSecrets[]
  /** How many needed values the node can open now, and could not then. */
  readonly lostCount: number
  readonly isLeader: boolean
}

const SEE_STATUS = 'ipam cluster status says which step is next'
const REREADS = 'This node rereads its secret files automatically'

/**
 * A single member counts, not only a majority: it could not open what this node would seal. One that is off does not.
 * @returns why the node must keep the secrets that it has; null if the reload is safe
 */
export function reloadRefusal({ now, wanted, others, lostCount, isLeader }: Reload): string | null {
  // An earlier release has one secret, and that is the one with which its links were proved.
  const linked = others
    .filter(({ isConnected }) => isConnected)
    .map(({ nodeId, report }) => ({ nodeId, isOld: !report, report: report ?? { main: now.main } }))
    .filter(({ report }) => canLink(now, report))
  const cutOff = linked.filter(({ report }) => !canLink(wanted, report))
  const idsOf = (members: typeof linked): string => nodeList(members.map(({ nodeId }) => nodeId))
  const old = cutOff.filter(({ isOld }) => isOld)
  if (old.length > 0) return `the release of ${idsOf(old)} accepts no second secret. Upgrade first`
  const unprepared = cutOff.filter(({ report }) => !acceptsSecret(report, wanted.main))
  if (unprepared.length > 0)
    return `the new main secret is not accepted yet by ${idsOf(unprepared)}; ${SEE_STATUS}`
  if (cutOff.length > 0)
    return `a secret that would no longer be accepted is still the main one of ${idsOf(cutOff)}; ${SEE_STATUS}`
  // The state of a node that is cut off already may be old, and new secrets are its way back.
  const isCutOff = !isLeader && others.length > 0 && linked.length === 0
  if (lostCount === 0 || isCutOff) return null
  return `a secret that would no longer be accepted has sealed ${lostCount} of the stored values; ${SEE_STATUS}`
}

export type Standing = {
  readonly own: SecretReport
  readonly others: readonly MemberSecrets[]
  /** A node that was dialed has said that this one's secret is wrong. */
  readonly isRefused: boolean
  readonly alsoFile: string
  /** A leader is not cut off. A sole voter may have only newcomers, which are absent or have the wrong secret. */
  readonly isLeader: boolean
}

/** A start is not judged as a reload is. @returns what the node needs before it can serve; null if nothing */
export function describeNeed(standing: Standing): string | null {
  const { own, others, isRefused, alsoFile, isLeader } = standing
  const connected = others.filter(({ isConnected }) => isConnected)
  const heard = connected.flatMap(({ nodeId, report }) => (report ? [{ nodeId, ...report }] : []))
  const isLinked = connected.some(({ report }) => report === null || canLink(own, report))
  if (isLinked || isLeader || others.length === 0)
    return lacksSecretInUse(own, heard)
      ? `stored values are sealed with a secret that this node lacks. Put it back into ${alsoFile}. ${REREADS}`
      : null
  const ahead = heard.find(({ main }) => !acceptsSecret(own, main))
  if (ahead !== undefined)
    return `node ${ahead.nodeId} has changed to a secret that this node lacks. Copy its secret_file to ${alsoFile} here. ${REREADS}`
  if (heard.length > 0)
    return `the main secret of this node is not accepted yet by ${nodeList(heard.map(({ nodeId }) => nodeId))}. Put it into the second file there and reload there, or swap back here. ${REREADS}`
  return isRefused
    ? `the members refuse the secret of this node. If it was changed while this node was off, copy secret_file from a member. ${REREADS}`
    : null
}
