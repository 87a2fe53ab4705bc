// Judges a cluster: which members answer, how many more may fail, and what an administrator should look at.
import type { LeaderView, NodeFacts } from '../../gateway/index.js'
import type { ClusterIdentity, SetAsideRow } from '../../ledger/index.js'
import {
  CERTIFICATE_WARNING_MS,
  type CertificateEnd,
  certificateEndWords,
  keepsUp,
  type MemberSecrets,
  roughDuration,
} from '../../lib/index.js'
import type { ClusterFacts, RaftStatusView } from '../ports.js'
import { type Attention, attentionCodes } from './attention.js'
import { memberChangeBlockedReason, progressOf } from './blockers.js'
import {
  copyTrouble,
  foreignNodesOf,
  foreignNodeTrouble,
  unconfirmedAddressTrouble,
} from './foreign-nodes.js'
import { describeLag } from './lag.js'
import {
  answersLeader,
  connectedGroupSize,
  type Link,
  linksOf,
  linkTrouble,
  slowLinkTrouble,
} from './links.js'
import { nonVoterDelays, nonVoterIdsOf } from './non-voters.js'
import { secretTrouble } from './secret-change.js'
import { canServe, describeNotServing, isStalled, STALL_DESCRIPTION } from './serving.js'
import { describeUnreachable } from './unreachable.js'
import { describeTooOld, upgradeTrouble } from './upgrade.js'

/** What the asked node has found out about one member. */
export type MemberReport = {
  readonly nodeId: number
  /** Whether it answers the asked node. */
  readonly answers: boolean
  /** undefined if it did not tell them in time. */
  readonly facts: NodeFacts | undefined
  /** From the median of the members' clocks, not counting non-voters. */
  readonly clockOffsetMs: number | null
  readonly software: ReturnType<ClusterFacts['softwareVersionOf']>
}

export type Examination = {
  /** The asked node. */
  readonly nodeId: number
  readonly raft: RaftStatusView
  /** null if no leader answered. */
  readonly leader: LeaderView | null
  readonly cluster: ClusterIdentity | null
  readonly setAside: readonly SetAsideRow[]
  readonly reports: readonly MemberReport[]
  /** Whether the asked node is no longer a member. */
  readonly isRemoved: boolean
  readonly canInvite: boolean
  readonly secrets?: readonly MemberSecrets[]
  /** The members whose `upgrade.hold` keeps something back. */
  readonly upgradeHolders?: readonly number[]
  /** The asked node's clock, by which certificates end. */
  readonly wallMs: number
}

export type Health = {
  readonly reachable: ReadonlySet<number>
  /** The reachable members that could store a new entry. Without a leader, nothing is known against any of them. */
  readonly storing: ReadonlySet<number>
  /** Whether each member can serve clients; null if that is unknown. */
  readonly serving: ReadonlyMap<number, boolean | null>
  /** Whether each member's main thread is stalled; null if that is unknown. */
  readonly stalled: ReadonlyMap<number, boolean | null>
  readonly hasMajority: boolean
  readonly links: readonly Link[]
  /** How many more voters may fail, whichever they are, so that a quorum of the rest can still commit a write. */
  readonly failuresTolerated: number
  /** The most serious first. */
  readonly attention: readonly Attention[]
}

/** The two limits for clocks are those of deploy/prometheus/alerts.yaml. */
const NODE_CLOCK_OFFSET_MAX_MS = 1_000
const CLUSTER_CLOCK_OFFSET_MAX_MS = 60_000
const DISK_FULL_RATIO = 0.85
/** With this much room even a nearly full disk will do. */
const DISK_AMPLE_BYTES = 10e9
const DISK_LITTLE_BYTES = 256e6
/** The same limit is in deploy/prometheus/alerts.yaml. A busy node may miss a single comparison. */
const COMPARISON_FAILURES_REPORTED = 3
const KEY_LIFE_MIN_MS = 3_600_000

export function healthOf(examination: Examination): Health {
  const { raft, leader, reports, isRemoved } = examination
  const links = linksOf(reports)
  // What counts for a majority is who answers the leader.
  const reachable = new Set(
    reports
      .filter(report => (leader === null ? report.answers : answersLeader(report, leader, links)))
      .map(({ nodeId }) => nodeId),
  )
  const behindIds = (leader?.progress ?? []).filter(peer => !keepsUp(peer)).map(peer => peer.nodeId)
  const storing = new Set([...reachable].filter(id => !behindIds.includes(id)))
  const { voters, votersOutgoing } = leader ?? raft.membership
  // A joint change needs a majority of the old voters, too.
  const groups = (votersOutgoing.length > 0 ? [voters, votersOutgoing] : [voters]).map(ids => ({
    live: ids.filter(id => reachable.has(id)),
    quorum: Math.floor(ids.length / 2) + 1,
  }))
  const hasMajority = !isRemoved && groups.every(({ live, quorum }) => live.length >= quorum)
  // The present leader needs only its own links, but its successor will need those between the followers.
  const spares = groups.map(
    ({ live, quorum }) =>
      connectedGroupSize(
        live.filter(id => storing.has(id)),
        links,
      ) - quorum,
  )
  const spare = Math.max(0, Math.min(...spares))
  const attention = isRemoved
    ? [ofCluster('removed', 'This node was removed from its cluster: ask a member.')]
    : [
        ...(leader === null
          ? [slowLinkTrouble(examination, links) ?? noLeader(examination, hasMajority)]
          : []),
        ...reports.flatMap(report => [
          ...replicationTrouble(examination, report, reachable.has(report.nodeId)),
          ...damageTrouble(report),
          ...comparisonTrouble(report),
          ...clockTrouble(report),
          ...diskTrouble(report),
          ...slowDiskTrouble(report),
          ...certificateTrouble(report, examination.wallMs),
          ...dnsTrouble(report),
          ...unconfirmedAddressTrouble(report),
        ]),
        ...foreignNodesOf(reports).map(foreignNodeTrouble),
        ...linkTrouble(examination, links, reachable),
        ...copyTrouble(reports),
        ...secretTrouble(examination.secrets ?? []),
        ...signInTrouble(reports),
        ...upgradeTrouble(examination),
        ...nonVoterDelays(examination, reachable),
        ...clusterClockTrouble(examination),
        ...stateTrouble(examination),
        ...keyTrouble(examination),
      ]
  const rank = ({ code }: Attention) => attentionCodes.indexOf(code)
  attention.sort((left, right) => rank(left) - rank(right))
  return {
    reachable,
    storing,
    serving: new Map(reports.map(report => [report.nodeId, canServe(report, leader)])),
    stalled: new Map(reports.map(report => [report.nodeId, isStalled(report, leader)])),
    links,
    hasMajority,
    failuresTolerated: hasMajority ? spare : 0,
    attention,
  }
}

function ofCluster(code: Attention['code'], message: string): Attention {
  return { code, nodeId: null, message }
}

function noLeader(examination: Examination, hasMajority: boolean): Attention {
  if (!hasMajority && hasPeerCertificateEnded(examination))
    return ofCluster(
      'no-leader',
      'This node reaches no majority of the voters, so nothing can be changed through it. A certificate or CA for the links between nodes has ended, so they refuse each other. Renew it first: that loses no data, and a recovery would not help.',
    )
  // A branch cannot tell a WAN outage from the loss of the voters, and a needless recovery would split the cluster.
  if (!hasMajority && nonVoterIdsOf(examination).includes(examination.nodeId))
    return ofCluster(
      'no-leader',
      'This non-voting node reaches no majority of the voters, so nothing can be changed through it. They may be working normally without it: check the network, and ask a voter for the status. Only if the voters are lost for good, see docs/operate/recover.md.',
    )
  return ofCluster(
    'no-leader',
    hasMajority
      ? 'No leader answers, so nothing can be changed. An election takes seconds; if this lasts, read the logs of the nodes.'
      : 'This node reaches no majority of the voters, so nothing can be changed through it. Start the others or restore network connectivity. If several have moved, list all members with their new addresses under `nodes` in every cluster.yaml, and restart them. If they are permanently lost: ipam cluster recover',
  )
}

/** At most one, as each hides those after it. */
function replicationTrouble(
  examination: Examination,
  report: MemberReport,
  isReachable: boolean,
): Attention[] {
  const { raft, leader, cluster } = examination
  const { nodeId } = report
  const nonVoterIds = nonVoterIdsOf(examination)
  const isNonVoter = nonVoterIds.includes(nodeId)
  const found = (code: Attention['code'], text: string) => [
    { code, nodeId, message: `${isNonVoter ? 'Non-voting node' : 'Node'} ${nodeId} ${text}` },
  ]
  const conflict = raft.conflicts?.get(nodeId)
  if (conflict !== undefined) {
    const cause =
      conflict === 'forgot' ? 'its disk was put back' : 'it has entries that this cluster lacks'
    return found('history-conflict', `takes no part, as ${cause}. Its log says what to do.`)
  }
  const members = cluster?.members ?? []
  const member = members.find(one => one.nodeId === nodeId)
  // Non-voters need not reach each other, so only a leader can tell one of them whether another is running.
  if (leader === null && isNonVoter && nonVoterIds.includes(examination.nodeId)) return []
  // A machine that has used its invitation is not missing before its first start. Its change is reported as held.
  const awaitsStart = member?.invited === true && member.dataUuid === null
  if (!isReachable && member?.leaving !== true && !awaitsStart)
    return found(
      isNonVoter ? 'non-voter-unreachable' : 'unreachable',
      describeUnreachable(examination, report),
    )
  if (leader === null) return []
  const tooOld = describeTooOld(examination, nodeId)
  if (tooOld !== null) return found('too-old', tooOld)
  const progress = progressOf(leader, nodeId)
  if (isReachable && progress?.isDiskStuck)
    return found(
      isNonVoter ? 'non-voter-stuck' : 'stuck',
      'answers, but stores nothing, because its disk hangs. Repair the disk, or replace the node.',
    )
  const notServing = isNonVoter ? 'non-voter-not-serving' : 'not-serving'
  // A long stall also makes the node lag, but neither its disk nor its network is then at fault.
  if (isStalled(report, leader)) return found(notServing, STALL_DESCRIPTION)
  const lag = isReachable && progress !== undefined ? describeLag(leader, progress) : null
  if (lag !== null)
    return found(
      isNonVoter ? 'non-voter-lagging' : 'lagging',
      `${lag}. If that lasts, check its disk and network.`,
    )
  const reason = member === undefined ? null : memberChangeBlockedReason(member, members, leader)
  if (reason === null) {
    const failure = describeNotServing(report, leader, member)
    return failure === null ? [] : found(notServing, failure)
  }
  const nonVoterChange = isNonVoter ? 'finish joining' : 'give up its vote'
  const change = member?.leaving ? 'leave' : member?.nonVoting ? nonVoterChange : 'vote'
  return found('change-held', `cannot ${change} yet: ${reason}`)
}

/** An option that a member's release lacks is no disagreement. */
function signInTrouble(reports: readonly MemberReport[]): Attention[] {
  const options = new Map<string, Map<string, number[]>>()
  for (const { nodeId, facts } of reports)
    for (const [key, value] of facts?.signIn ?? []) {
      const nodesByValue = options.get(key) ?? new Map<string, number[]>()
      options.set(key, nodesByValue.set(value, [...(nodesByValue.get(value) ?? []), nodeId]))
    }
  const differences = [...options]
    .filter(([, nodesByValue]) => nodesByValue.size > 1)
    .map(([key, nodesByValue]) => {
      const groups = [...nodesByValue].map(([value, ids], position) => {
        // Other values arrive as digests.
        const shown = key === 'auth.core' ? value : position === 0 ? 'one value' : 'another'
        return `${shown} on ${ids.join(', ')}`
      })
      return `${key} (${groups.join('; ')})`
    })
  if (differences.length === 0) return []
  const message = `The nodes disagree on sign-in, so a client may get in at one and be refused at another: ${differences.join(', ')}. Give all the same options, and restart those that you change.`
  return [ofCluster('sign-in', message)]
}

function damageTrouble({ nodeId, facts }: MemberReport): Attention[] {
  if (facts?.hasDiverged) {
    const message = `Node ${nodeId} serves nothing and cannot lead, as its state differs from the majority's. Replace it: see docs/operate/troubleshooting.md#a-node-takes-itself-out`
    return [{ code: 'damaged', nodeId, message }]
  }
  if (facts?.isHistoryDamaged && !facts.isStateDamaged) {
    const message = `The history of node ${nodeId} is damaged: some past changes are altered or unreadable. The node continues to serve. See docs/operate/recover.md#repair-a-node-with-corrupt-data`
    return [{ code: 'damaged', nodeId, message }]
  }
  if (!facts?.isStateDamaged) return []
  const message = `The data of node ${nodeId} is damaged: acknowledged writes may be missing, and their addresses be handed out again. Its log has the findings; for the repair, see docs/operate/recover.md#repair-a-node-with-corrupt-data.`
  return [{ code: 'damaged', nodeId, message }]
}

function comparisonTrouble({ nodeId, facts }: MemberReport): Attention[] {
  const count = facts?.comparisonFailures ?? 0
  if (count < COMPARISON_FAILURES_REPORTED) return []
  const message = `${count} attempts in a row to compare the data of node ${nodeId} with the other nodes did not finish, so corruption could go unnoticed. See docs/operate/troubleshooting.md#state-comparisons-do-not-finish`
  return [{ code: 'comparison-failing', nodeId, message }]
}

function clockTrouble({ nodeId, clockOffsetMs: offsetMs }: MemberReport): Attention[] {
  if (offsetMs === null || Math.abs(offsetMs) <= NODE_CLOCK_OFFSET_MAX_MS) return []
  const message = `The clock of node ${nodeId} is ${roughDuration(offsetMs)} ${offsetMs > 0 ? 'ahead of' : 'behind'} the others. Give every node a time server.`
  return [{ code: 'clock', nodeId, message }]
}

function diskTrouble({ nodeId, facts }: MemberReport): Attention[] {
  if (facts?.diskUsedBytes == null || !facts.diskTotalBytes) return []
  const ratio = facts.diskUsedBytes / facts.diskTotalBytes
  const roomBytes = facts.diskRoomBytes ?? facts.diskTotalBytes - facts.diskUsedBytes
  if (roomBytes >= (ratio > DISK_FULL_RATIO ? DISK_AMPLE_BYTES : DISK_LITTLE_BYTES)) return []
  const message = `The disk of node ${nodeId} is ${Math.round(ratio * 100)} % full, with room for ${Math.round(roomBytes / 1e6)} MB. Make room: a full disk stops the node.`
  return [{ code: 'disk', nodeId, message }]
}

function slowDiskTrouble({ nodeId, facts }: MemberReport): Attention[] {
  if (facts?.diskSlow !== true) return []
  const message = `The disk of node ${nodeId} is slow: writes to its log repeatedly take longer than raft.disk_stall. Move other workloads off that disk, or replace it.`
  return [{ code: 'slow-disk', nodeId, message }]
}

function certificateTrouble({ nodeId, facts }: MemberReport, wallMs: number): Attention[] {
  return certificateEndsOf(facts).flatMap(({ kind, file, endMs }) => {
    const leftMs = endMs - wallMs
    if (leftMs >= CERTIFICATE_WARNING_MS) return []
    const when =
      leftMs > 0 ? `ends in ${roughDuration(leftMs)}` : `ended ${roughDuration(leftMs)} ago`
    const { subject, advice } = certificateEndWords(kind)
    const message = `${subject} of node ${nodeId}${file === null ? '' : ` (${file})`} ${when}. ${advice}`
    return [{ code: 'certificate', nodeId, message }]
  })
}

/** Earlier releases tell only one time. */
function certificateEndsOf(facts: NodeFacts | undefined): readonly CertificateEnd[] {
  if (facts?.certificateEndMs === undefined) return []
  const endMs = facts.certificateEndMs
  return facts.certificateEnds ?? [{ kind: 'certificate', file: null, endMs, isForPeers: false }]
}

function hasPeerCertificateEnded({ reports, wallMs }: Examination): boolean {
  const ends = reports.flatMap(({ facts }) => certificateEndsOf(facts))
  return ends.some(({ isForPeers, endMs }) => isForPeers && endMs <= wallMs)
}

function dnsTrouble({ nodeId, facts }: MemberReport): Attention[] {
  return (facts?.dnsWaiting ?? []).map(([address, code]) => {
    const setting = `net.${address.startsWith('[') ? 'ipv6' : 'ipv4'}.ip_nonlocal_bind`
    const cause =
      code === 'EADDRNOTAVAIL'
        ? `its machine lacks that address. If it is a floating address, that is normal on a standby, and sysctl ${setting}=1 there ends this notice. Otherwise correct dns.listen.`
        : `it cannot listen there (${code}). Its log says what to do.`
    const message = `Node ${nodeId} serves all but DNS on ${address}, and keeps trying: ${cause}`
    return { code: 'dns-address', nodeId, message }
  })
}

function clusterClockTrouble({ leader, cluster }: Examination): Attention[] {
  const aheadMs = leader?.clocksAheadMs ?? 0
  const waitingMs = cluster?.time?.waitingMs ?? 0
  const messages = [
    Math.abs(aheadMs) > CLUSTER_CLOCK_OFFSET_MAX_MS &&
      `The nodes' clocks are ${roughDuration(aheadMs)} ${aheadMs > 0 ? 'ahead of' : 'behind'} the cluster's time. Check their time server.`,
    waitingMs > 0 &&
      `All nodes were off for ${roughDuration(waitingMs)}, and what ended meanwhile is not released yet: ipam clock`,
  ]
  return messages.filter(text => text !== false).map(text => ofCluster('clock', text))
}

/** It is the leader that drops keys, so only its limit counts. */
function keyTrouble({ leader, reports }: Examination): Attention[] {
  const lifeMs = reports.find(({ nodeId }) => nodeId === leader?.leaderId)?.facts?.keyLifeMs
  if (lifeMs === undefined || lifeMs >= KEY_LIFE_MIN_MS) return []
  const message = `An Idempotency-Key is remembered for only ${roughDuration(lifeMs)}, as there are so many. A later retry is applied a second time. Raise idempotency.keys_max on every node; a million keys take 300 MB of disk.`
  return [ofCluster('keys-dropped', message)]
}

/** A command that once met a bug was refused, and needs no more care; what was set aside does. */
function stateTrouble({ cluster, setAside }: Examination): Attention[] {
  const found: Attention[] = []
  if (cluster?.isUnconfirmed)
    found.push(
      ofCluster(
        'data-unconfirmed',
        'Automatic allocation waits, because recent allocations may be missing after the restore or recovery. Record them, and then run: ipam cluster confirm-data',
      ),
    )
  if (cluster?.effects === 'off')
    found.push(
      ofCluster(
        'effects-off',
        'Effects are off: no lease ends, and no mail or webhook is sent. Once the data is right: ipam effects on',
      ),
    )
  const rows = setAside.map(({ kind, id }) => `${kind} ${id}`)
  if (rows.length > 0)
    found.push(
      ofCluster(
        'rule-failed',
        `Set aside, because a bug keeps them from ending: ${rows.join(', ')}. The leader's log has the details.`,
      ),
    )
  return found
}
