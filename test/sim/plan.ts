// The parameters of one simulation, drawn from its seed: cluster size, network and disk quality, and which faults
// occur. Each run gets only some of the faults, so that one kind does not mask what another would reveal (swarm
// testing).
import type { RaftNodeOptions } from '../../src/raft/core/index.js'
import type { RaftDriverOptions } from '../../src/raft/index.js'
import type { NetworkOptions } from '../support/memory-transport.js'

/**
 * The steps of a snapshot install: note on disk that it has begun, replace the state, cut the log, delete (`forget`)
 * the note, end. A crash can be injected before each.
 */
export const installSteps = ['note', 'state', 'log', 'forget', 'end'] as const

export const faultKinds = [
  'crash',
  'power-cut',
  // A power cut on all nodes.
  'blackout',
  'crash-while-voting',
  'crash-while-writing',
  'pause',
  // Only the main thread is paused, while the Raft thread runs on.
  'stall',
  // Messages between the two threads are delayed.
  'slow-channel',
  'isolate',
  'isolate-leader',
  'cut-one-way',
  // A leadership transfer.
  'transfer',
  'clock',
  'slow-disk',
  'disk-error',
  // A node forwards a command in a format that the leader does not know.
  'newer-peer',
  // Snapshot transfers are tampered with.
  'meddle-with-streams',
  'install-crash-note',
  'install-crash-state',
  'install-crash-log',
  'install-crash-forget',
  'install-crash-end',
  'membership',
] as const

export type FaultKind = (typeof faultKinds)[number]

export type Plan = {
  readonly seed: number
  readonly nodeIds: readonly number[]
  /**
   * How the membership changes. `raft`: arbitrary Raft configuration changes, proposed directly at the leader. `book`:
   * an administrator edits the replicated member list, and the leader carries the changes out.
   */
  readonly members: 'fixed' | 'raft' | 'book'
  /** Spare nodes that join as non-voters at the start. If there are any, the administrator also promotes and demotes. */
  readonly nonVoterIds: readonly number[]
  /** Nodes that may join later; no id is ever used again. */
  readonly spareIds: readonly number[]
  readonly network: Partial<NetworkOptions>
  readonly core: Partial<RaftNodeOptions>
  readonly driver: Partial<RaftDriverOptions>
  readonly faults: readonly FaultKind[]
  /** The probability of a fault at each opportunity. */
  readonly faultRate: number
  /** The number of clients that allocate single addresses and release them later. */
  readonly clients: number
  /** The number of clients that send every kind of command. */
  readonly roamers: number
  /**
   * Whether the roamers draw from the generators of the walk (test/ledger/walk). The reference model lacks many of
   * those commands, so the nodes are then compared with each other.
   */
  readonly isWalk: boolean
  /** The probability that a step reads from a node. */
  readonly readRate: number
  /** How long faults are injected, in virtual time. */
  readonly faultyMs: number
}

const FAULTY_MS = 6_000

export function randomPlan(seed: number, random: () => number): Plan {
  const dice = random()
  const hasNonVoters = seed % 8 === 7
  const drawnMembers = dice < 0.25 ? 'raft' : dice < 0.55 ? 'book' : 'fixed'
  const members = hasNonVoters ? 'book' : drawnMembers
  const large = members === 'fixed' && random() < 0.3
  const lossy = random() < 0.5
  const faults = faultKinds.filter(kind => kind !== 'membership' && random() < 0.6)
  return {
    seed,
    nodeIds: large ? [1, 2, 3, 4, 5] : [1, 2, 3],
    members,
    nonVoterIds: hasNonVoters ? [4, 5] : [],
    spareIds: members === 'fixed' ? [] : [4, 5, 6, 7, 8, 9],
    network: {
      dropRate: lossy ? random() * 0.1 : 0,
      duplicateRate: random() < 0.5 ? random() * 0.1 : 0,
      delayMaxMs: random() < 0.3 ? 40 : 2,
      ordered: random() < 0.7,
    },
    core: {
      // Some runs allow only about three uncommitted commands.
      ...(random() < 0.25 ? { uncommittedBytesMax: 200 } : {}),
      // One entry per append, so that a follower catches up in many steps.
      ...(random() < 0.4 ? { appendBytesMax: 1, inflightMessagesMax: 4 } : {}),
    },
    driver: {
      // A node that misses this many entries, or joins, needs a snapshot.
      compactEntries: random() < 0.5 ? 20 : 50,
      tailEntries: random() < 0.5 ? 0 : 10,
      // Short enough for the stalls of a run to cause hand-overs.
      mainStallMs: 450,
      // In some runs, a node refuses entries once about ten commands wait to be applied.
      ...(random() < 0.3 ? { unappliedBytesMax: 1_000 } : {}),
    },
    faults: members === 'raft' ? [...faults, 'membership'] : faults,
    faultRate: 0.05 + random() * 0.2,
    clients: 5,
    roamers: 3,
    isWalk: false,
    readRate: random() < 0.5 ? 0.3 : 1,
    faultyMs: FAULTY_MS,
  }
}

/**
 * The same faults, with roamers that send nearly every command. Those may take away any network, so there are no
 * single-address clients; and there is no administrator, who reads the members from the model.
 */
export function walkPlan(plan: Plan): Plan {
  const members = plan.members === 'book' ? 'fixed' : plan.members
  const spareIds = members === 'fixed' ? [] : plan.spareIds
  return { ...plan, members, spareIds, nonVoterIds: [], clients: 0, roamers: 6, isWalk: true }
}
