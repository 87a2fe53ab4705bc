// What the status says of an upgrade that is under way or on hold.
import { COMMAND_VERSION } from '../../ledger/index.js'
import { mayHaveLastHold, nodeList, PREVIOUS_RELEASE, roughDuration } from '../../lib/index.js'
import type { Access } from '../access.js'
import { ServiceRefused } from '../refusals.js'
import type { Attention } from './attention.js'
import type { Examination } from './health.js'
import { nonVoterIdsOf } from './non-voters.js'

export type Upgrade = {
  /** The members that have `upgrade.hold`. */
  readonly heldBy: readonly number[]
  /** null if none of them has said. */
  readonly heldSinceMs: number | null
  /** The release to which the nodes can go back. */
  readonly backTo: string
}

const HOLD_MS_MAX = 7 * 24 * 3_600_000

/** @returns null if the cluster uses all that the asked node's program has */
export function upgradeOf({ cluster, reports, upgradeHolders = [] }: Examination): Upgrade | null {
  const commandVersion = cluster?.commandVersion ?? COMMAND_VERSION
  if (commandVersion >= COMMAND_VERSION) return null
  const times = reports.flatMap(({ facts }) => facts?.heldSinceMs ?? [])
  return {
    heldBy: upgradeHolders,
    heldSinceMs: times.length === 0 ? null : Math.min(...times),
    backTo: PREVIOUS_RELEASE.version,
  }
}

/** Call it before the node is removed or replaced, while its hold still counts. */
export function warnOfLastHold(access: Access, nodeId: number): void {
  if (hasLastHold(access, nodeId)) access.warn([{ code: 'last-upgrade-hold', node: nodeId }])
}

/**
 * A final upgrade cannot be rolled back, so the last hold goes only on request. A repeated request changes nothing.
 * @param successorId the node that replaces it, if any
 * @throws ServiceRefused last-upgrade-hold
 */
export function requireRemainingHold(access: Access, nodeId: number, successorId?: number): void {
  const members = access.view.reads.cluster()?.members ?? []
  const isStaying = members.some(one => one.nodeId === nodeId && !one.leaving)
  const isRepeated = members.some(one => one.nodeId === successorId && one.replaces === nodeId)
  if (isStaying && !isRepeated && hasLastHold(access, nodeId))
    throw new ServiceRefused({ code: 'last-upgrade-hold', nodeId })
}

function hasLastHold(access: Access, nodeId: number): boolean {
  const { cluster } = access.service
  const commandVersion = access.view.reads.cluster()?.commandVersion ?? COMMAND_VERSION
  if (commandVersion >= COMMAND_VERSION) return false
  const isVersionKnown = cluster.softwareVersionOf(nodeId) !== null
  return mayHaveLastHold({ nodeId, isVersionKnown }, cluster.upgradeHolders?.() ?? [])
}

/** Such as `upgrade.hold on nodes 1, 3`. */
export function describeHold(holders: readonly number[]): string {
  return `upgrade.hold on ${nodeList(holders)}`
}

export function upgradeTrouble(examination: Examination): Attention[] {
  return [...mixedVersions(examination), ...longHold(examination)]
}

function mixedVersions({ reports, upgradeHolders = [] }: Examination): Attention[] {
  const nodesByVersion = new Map<string, number[]>()
  for (const { nodeId, software } of reports) {
    if (software === null) continue
    const version = `${software.program || '?'} (commands ${software.commandVersion})`
    nodesByVersion.set(version, [...(nodesByVersion.get(version) ?? []), nodeId])
  }
  if (nodesByVersion.size < 2) return []
  const list = [...nodesByVersion].map(([version, ids]) => `${version} on ${ids.join(', ')}`)
  const advice =
    upgradeHolders.length === 0
      ? 'Upgrade the older ones; new features wait for that.'
      : 'Upgrade the older ones, or take the newer ones back.'
  const message = `The nodes run different versions: ${list.join('; ')}. ${advice}`
  return [{ code: 'mixed-versions', nodeId: null, message }]
}

function longHold(examination: Examination): Attention[] {
  const { heldBy = [], heldSinceMs = null } = upgradeOf(examination) ?? {}
  if (heldBy.length === 0 || heldSinceMs === null) return []
  const heldMs = examination.wallMs - heldSinceMs
  if (heldMs < HOLD_MS_MAX) return []
  const message = `The upgrade has been held for ${roughDuration(heldMs)} by ${describeHold(heldBy)}, and new features and some fixes wait. Remove the option and restart those nodes, or go back: see docs/operate/upgrade.md.`
  return [{ code: 'upgrade-held', nodeId: null, message }]
}

/** @returns what follows "Node N", if the leader cannot bring that member up to date; otherwise null */
export function describeTooOld(examination: Examination, nodeId: number): string | null {
  const { leader, reports } = examination
  const reportOf = (id?: number) => reports.find(report => report.nodeId === id)
  if (!reportOf(leader?.leaderId)?.facts?.tooOldIds?.includes(nodeId)) return null
  const program = reportOf(nodeId)?.software?.program || 'its older program'
  const urgency = nonVoterIdsOf(examination).includes(nodeId)
    ? ''
    : ' next, and stop no other node before'
  return `is so far behind that it needs a copy of the leader's state, which ${program} cannot open. Upgrade it${urgency}. If you are going back, it can catch up from a leader of its own release: ipam cluster transfer ID`
}
