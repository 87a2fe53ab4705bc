// Bugs that the simulator must find, as small edits to the product's source. mutate.ts applies them at load time.
import type { ScenarioName } from '../run-seed.js'
import { splitBrainMutations } from './split-brain-mutations.js'

export type Mutation = ModuleEdits & {
  readonly name: string
  /** A test file of the quick or long tier in which the bug fails an assertion, such as `raft/core/read-index`. */
  readonly caughtBy: string
  /** The seed at which the simulator's search starts. It found the bug once, and need not do so now. */
  readonly foundAt: number
  /** The scenario that is searched; default: 'main'. */
  readonly foundIn?: ScenarioName
}

export type ModuleEdits = {
  /** Path of the source file from the project's root, without extension. */
  readonly module: string
  readonly edits: readonly Edit[]
}

export type Edit = {
  /** Must match exactly once. Whitespace and quote style are ignored, as compilers change them. */
  readonly find: string
  /** JavaScript. */
  readonly replace: string
}

export const mutations: readonly Mutation[] = [
  ...splitBrainMutations,
  {
    name: 'skip-an-fsync',
    caughtBy: 'raft/driver-cluster',
    foundAt: 1,
    module: 'src/raft/log-writer',
    edits: [
      { find: 'sync = mustSync || entries.length > 0', replace: 'sync = entries.length === 0' },
    ],
  },
  {
    name: 'keep-leading-while-stalled',
    caughtBy: 'raft/stalled-main-thread.long',
    foundAt: 33,
    foundIn: 'liveness',
    module: 'src/raft/stall-watch',
    edits: [{ find: 'if (successor === void 0)', replace: 'if (true)' }],
  },
  {
    name: 'count-a-node-that-only-answers',
    caughtBy: 'effects/cluster/member-steps',
    foundAt: 9,
    foundIn: 'maintenance',
    module: 'src/gateway/live-quorum',
    edits: [{ find: 'canStore(peer) && peer.match >= probeIndex', replace: 'peer.active' }],
  },
  {
    name: 'give-a-transfer-no-time-for-the-vote',
    caughtBy: 'raft/core/slow-links',
    foundAt: 43,
    foundIn: 'maintenance',
    module: 'src/raft/core/transfer',
    edits: [{ find: 'responseTicks + VOTE_WRITES * writeTicks', replace: '0' }],
  },
  {
    name: 'leave-for-a-disk-that-is-no-better',
    caughtBy: 'raft/core/transfer',
    foundAt: 3,
    foundIn: 'maintenance',
    module: 'src/raft/core/transfer',
    edits: [{ find: 'CLEARLY_BETTER_FACTOR = 3', replace: 'CLEARLY_BETTER_FACTOR = 0' }],
  },
  {
    name: 'count-a-learner',
    caughtBy: 'raft/core/commit',
    foundAt: 3,
    foundIn: 'raft',
    module: 'src/raft/core/replication',
    edits: [
      {
        find: 'jointCommitted(node.membership, (nodeId) => peers.match(nodeId))',
        replace:
          'node.membership.votersOutgoing.length > 0 ? jointCommitted(node.membership, nodeId => peers.match(nodeId)) : peers.list.map(peer => peer.match).sort((a, b) => b - a)[node.membership.voters.length >> 1] ?? 0',
      },
    ],
  },
  {
    name: 'commit-an-older-term',
    caughtBy: 'raft/core/commit',
    foundAt: 2,
    module: 'src/raft/core/replication',
    edits: [
      {
        find: 'index <= log.commit || log.termAt(index) !== node.term',
        replace: 'index <= log.commit',
      },
    ],
  },
  {
    name: 'forget-the-vote',
    caughtBy: 'raft/core/election',
    foundAt: 1,
    module: 'src/raft/core/node-state',
    edits: [{ find: 'this.vote = hardState.vote', replace: 'this.vote = 0' }],
  },
  {
    name: 'skip-conflict-truncation',
    caughtBy: 'raft/core/replication',
    foundAt: 4,
    module: 'src/raft/core/raft-log',
    edits: [
      {
        find: 'entries.findIndex((entry) => !this.holds(entry))',
        replace: 'entries.findIndex(entry => entry.index > this.lastIndex)',
      },
    ],
  },
  {
    name: 'read-without-a-quorum',
    caughtBy: 'raft/core/read-index',
    foundAt: 36,
    foundIn: 'raft',
    module: 'src/raft/core/reads',
    edits: [{ find: 'reads.finish(answered)', replace: 'reads.finish(reads.round)' }],
  },
  {
    name: 'call-data-fresh-without-a-quorum',
    caughtBy: 'gateway/reads.long',
    foundAt: 19,
    foundIn: 'raft',
    module: 'src/gateway/freshness',
    edits: [{ find: 'readIndex(true,', replace: 'readIndex(false,' }],
  },
  {
    name: 'overlook-a-suspend',
    caughtBy: 'gateway/reads.long',
    foundAt: 6,
    foundIn: 'raft',
    module: 'src/raft/state-age',
    edits: [{ find: 'this.#clock.wallMs() - answer.askedWallMs', replace: '0' }],
  },
  {
    name: 'hand-over-to-a-node-that-cannot-serve',
    caughtBy: 'effects/cluster/member-steps',
    foundAt: 23,
    foundIn: 'maintenance',
    module: 'src/lib/cluster/progress',
    edits: [{ find: '!peer.cannotServe', replace: 'true' }],
  },
  {
    name: 'release-a-reader-too-early',
    caughtBy: 'raft/reads',
    foundAt: 1,
    foundIn: 'raft',
    module: 'src/raft/read-index-batcher',
    // Only a late reply has the bug: it also releases the callers of the retry.
    edits: [
      {
        find: 'caller.firstContext <= context',
        replace: 'caller.firstContext <= context + (wasInFlight ? 0 : CONTEXT_STEP)',
      },
    ],
  },
  {
    name: 'discard-a-late-read-index',
    caughtBy: 'raft/core/read-index',
    foundAt: 1,
    foundIn: 'raft',
    module: 'src/raft/core/reads',
    edits: [{ find: 'wasAwaited || index > 0', replace: 'wasAwaited' }],
  },
  {
    name: 'ignore-the-reply-to-a-retried-read',
    caughtBy: 'raft/reads',
    foundAt: 1,
    foundIn: 'liveness',
    module: 'src/raft/read-index-batcher',
    edits: [{ find: 'if (index === 0)', replace: 'if (index === 0 || !wasInFlight)' }],
  },
  {
    name: 'never-back-off-elections',
    caughtBy: 'raft/election-backoff',
    foundAt: 42,
    foundIn: 'liveness',
    module: 'src/raft/core/node-state',
    // Either of the two is enough for an election on the slowest disks of this scenario.
    edits: [
      { find: 'Math.min(this.failedElections, ELECTION_DOUBLINGS_MAX)', replace: '0' },
      { find: 'durableTerm !== this.term || durableVote !== this.vote', replace: 'false' },
    ],
  },
  {
    name: 'step-down-at-the-first-silence',
    caughtBy: 'raft/core/slow-links',
    foundAt: 31,
    foundIn: 'liveness',
    module: 'src/raft/core/leader',
    edits: [{ find: 'node.failedQuorumChecks < node.options.responseTimeouts', replace: 'false' }],
  },
  {
    name: 'ignore-a-partial-message',
    caughtBy: 'raft/core/slow-links',
    foundAt: 2,
    foundIn: 'liveness',
    module: 'src/raft/core/raft-node',
    edits: [{ find: 'stepPartialMessage(this.#node, from)', replace: 'void from' }],
  },
  {
    name: 'reuse-a-request-id',
    caughtBy: 'gateway/submit.long',
    foundAt: 1,
    module: 'src/gateway/gateway',
    edits: [
      {
        find: 'this.#options = options',
        replace: 'this.#options = { ...options, sessionStart: 1 }',
      },
    ],
  },
  {
    name: 'apply-before-persist',
    caughtBy: 'raft/core/commit',
    foundAt: 1,
    module: 'src/raft/core/raft-log',
    edits: [
      {
        find: 'Math.min(this.#commit, this.#durable) > this.#applying',
        replace: 'this.#commit > this.#applying',
      },
      { find: 'last = Math.min(this.#commit, this.#durable)', replace: 'last = this.#commit' },
    ],
  },
  {
    name: 'leave-joint-early',
    caughtBy: 'raft/core/reconfiguration',
    foundAt: 1,
    module: 'src/raft/core/reconfiguration',
    edits: [
      {
        find: "return 'accepted'",
        replace:
          "if (change.transition === 'implicit') appendChange(node, leave, timeMs); return 'accepted'",
      },
    ],
  },
  {
    name: 'drop-the-dedupe-record',
    caughtBy: 'ledger/core/sessions',
    foundAt: 2,
    module: 'src/ledger/core/sessions',
    edits: [
      {
        find: 'session.outcomes.set(sequence, outcome)',
        replace: 'void session',
      },
    ],
  },
  {
    name: 'choose-before-the-log',
    caughtBy: 'gateway/submit.long',
    foundAt: 1,
    module: 'src/gateway/gateway',
    edits: [
      {
        find: 'const sequence = this.#nextSequence++',
        replace: `if (command.type === 'allocation.create' && 'count' in command.place) {
          const { networkId } = command
          const free = this.#dependencies.store.reads.statistics(networkId)?.firstAvailable ?? null
          const ip = [24n, 16n, 8n, 0n].map(bits => ((free ?? 0n) >> bits) & 255n).join('.')
          if (free !== null) command = { ...command, place: { ip } }
        }
        const sequence = this.#nextSequence++`,
      },
    ],
  },
  {
    name: 'compact-past-the-durable-index',
    caughtBy: 'raft/driver-compaction',
    foundAt: 1,
    module: 'src/raft/compaction',
    edits: [
      {
        find: 'Math.min(applied, durable, held ?? applied)',
        replace: 'Math.min(applied, held ?? applied)',
      },
    ],
  },
  {
    name: 'install-without-verifying-the-mark',
    caughtBy: 'store/snapshot/snapshot.long',
    foundAt: 21,
    module: 'src/store/snapshot/same-snapshot',
    edits: [
      { find: 'if (isSameMark(found, announced)) return', replace: 'if (found.index > 0) return' },
    ],
  },
  {
    name: 'leave-the-old-log-behind-a-snapshot',
    caughtBy: 'raft/log-writer',
    foundAt: 1,
    module: 'src/raft/log-writer',
    edits: [
      {
        find: 'await logStore.compact({ index, term, timeMs })',
        replace: 'void [index, term, timeMs]',
      },
    ],
  },
  {
    name: 'bring-a-snapshot-from-before-the-member',
    caughtBy: 'raft/snapshots/resuming',
    foundAt: 108,
    module: 'src/raft/snapshots/snapshot-traffic',
    edits: [
      {
        find: 'if (memberIds(membership).includes(to)) return source',
        replace: 'if (memberIds(membership).length > 0) return source',
      },
    ],
  },
  {
    name: 'promote-a-learner-that-is-behind',
    caughtBy: 'effects/cluster/member-job.long',
    foundAt: 4,
    module: 'src/effects/cluster/member-job',
    edits: [
      {
        find: 'canStore(peer) && match > 0 && lastIndex - match <= lagMax',
        replace: 'peer.active',
      },
    ],
  },
  {
    name: 'use-a-member-id-again',
    caughtBy: 'http/cluster/members',
    foundAt: 33,
    module: 'src/ledger/features/cluster/members',
    edits: [
      {
        find: "if (book.removed.includes(nodeId)) return refuse({ code: 'member-id-used', nodeId })",
        replace: '',
      },
    ],
  },
  {
    name: 'keep-the-address-of-an-expired-reservation',
    caughtBy: 'ledger/features/reservations/reservations',
    foundAt: 3,
    module: 'src/ledger/core/claims/reservation-life',
    edits: [
      {
        find: 'if (networkId === null) return',
        replace:
          'if (networkId === null || (reservation.expiresMs ?? Infinity) <= context.timeMs) return',
      },
    ],
  },
  {
    name: 'free-a-gateway-with-the-claim-on-it',
    caughtBy: 'ledger/features/networks/network-fields',
    foundAt: 8,
    module: 'src/ledger/space/networks/address-space',
    edits: [
      {
        find: 'releaseRest(node, claim)',
        replace: `{
          releaseRest(node, claim)
          this.undo.push(() => {
            takeFreeParts(node, claim)
            undoEnded?.()
          })
          return
        }`,
      },
    ],
  },
  {
    name: 'convert-and-keep-the-reservation',
    caughtBy: 'ledger/features/reservations/reservation-conversion',
    foundAt: 42,
    module: 'src/ledger/core/claims/reservation-life',
    edits: [
      {
        find: '...reservation, ...end, endedMs, revision',
        replace: `...reservation,
          ...(end.madeNetworkId === undefined ? end : { madeNetworkId: end.madeNetworkId }),
          endedMs,
          revision`,
      },
    ],
  },
  {
    name: 'forget-a-reserved-cidr-in-a-new-network',
    caughtBy: 'ledger/features/reservations/reservations',
    foundAt: 3,
    module: 'src/ledger/features/networks/adoption',
    edits: [
      {
        find: "...networkRange(reservation), state: 'reserved'",
        replace: "first: reservation.first, last: reservation.first, state: 'reserved'",
      },
    ],
  },
  {
    name: 'see-an-event-before-its-attempt-has-ended',
    caughtBy: 'effects/webhooks/webhook-queue',
    foundAt: 5,
    module: 'src/effects/webhooks/webhook-queue',
    edits: [
      {
        find: 'this.#queued.length === 0 && this.#runningFirstAttempt === null',
        replace: 'this.#queued.length === 0',
      },
    ],
  },
  {
    name: 'go-by-the-wall-clock',
    caughtBy: 'raft/elapsed-time',
    foundAt: 1,
    foundIn: 'wrong-clocks',
    module: 'src/raft/elapsed-time',
    edits: [
      {
        find: 'return this.#clock.monotonicMs() + this.#sleptMs',
        replace: 'return this.#clock.wallMs()',
      },
    ],
  },
  {
    name: 'set-the-time-and-move-no-ends',
    caughtBy: 'ledger/features/clock/clock',
    foundAt: 1,
    foundIn: 'wrong-clocks',
    module: 'src/ledger/features/clock/clock',
    edits: [{ find: "context.rows.ends.queueClaimsAndReservations('all')", replace: 'void 0' }],
  },
  {
    name: 'follow-the-fastest-clock',
    caughtBy: 'raft/time',
    foundAt: 3,
    foundIn: 'wrong-clocks',
    module: 'src/raft/entry-clock',
    edits: [{ find: 'clocks[Math.floor((clocks.length - 1) / 2)]', replace: 'clocks.at(-1)' }],
  },
  {
    name: 'forget-what-was-slept-through',
    caughtBy: 'raft/elapsed-time',
    foundAt: 1,
    foundIn: 'wrong-clocks',
    module: 'src/raft/elapsed-time',
    edits: [{ find: 'if (sleptMs > SLEEP_MIN_MS)', replace: 'if (sleptMs < 0)' }],
  },
  {
    name: 'take-standing-still-for-silence',
    caughtBy: 'raft/time',
    foundAt: 3,
    foundIn: 'wrong-clocks',
    module: 'src/raft/ticker',
    edits: [{ find: 'if (ticks > stallTicksMax)', replace: 'if (ticks < 0)' }],
  },
  {
    name: 'forget-what-others-have-told',
    caughtBy: 'raft/disk-rollback/put-back.long',
    foundAt: 5,
    foundIn: 'put-back',
    module: 'src/raft/disk-rollback/history-watch',
    edits: [
      {
        find: 'if (report.applied.index > peer.applied.index) peer.applied = report.applied',
        replace: '',
      },
      { find: 'peer.term = Math.max(peer.term, report.term)', replace: '' },
      {
        find: 'acknowledged: { index: match, term: core.termAt(match) ?? 0 }',
        replace: 'acknowledged: NO_ENTRY',
      },
    ],
  },
  {
    name: 'elect-who-lacks-what-is-committed',
    caughtBy: 'raft/core/election',
    foundAt: 3,
    foundIn: 'put-back',
    module: 'src/raft/core/node-state',
    edits: [{ find: 'lastTerm !== term ? lastTerm < term : lastIndex < index', replace: 'false' }],
  },
  {
    name: 'hold-an-old-history-against-nobody',
    caughtBy: 'raft/disk-rollback/check-report',
    foundAt: 4,
    foundIn: 'put-back',
    module: 'src/raft/disk-rollback/check-report',
    edits: [
      {
        find: "lacksCommitted(report, own) || historyDiffers(report, own) ? 'another-history' : 'sound'",
        replace: "'sound'",
      },
    ],
  },
  {
    name: 'lease-without-a-margin',
    caughtBy: 'ledger/features/dhcp/dhcp-leases.long',
    foundAt: 48,
    foundIn: 'dhcp',
    module: 'src/ledger/core/dhcp/scope',
    edits: [{ find: 'leaseSeconds * MARGIN.msPerSecond', replace: 'leaseSeconds * 1000 - 10000' }],
  },
  {
    name: 'heed-a-late-release',
    caughtBy: 'dhcp/protocol/declines',
    foundAt: 3,
    foundIn: 'dhcp',
    module: 'src/dhcp/protocol/release-and-decline',
    edits: [{ find: 'if (arrival.mayHaveWaited)', replace: 'if (false)' }],
  },
  {
    name: 'suspect-who-was-power-cut',
    caughtBy: 'raft/disk-rollback/reports',
    foundAt: 1,
    module: 'src/raft/disk-rollback/history-watch',
    edits: [{ find: 'term: core.durableTerm', replace: 'term: core.status().term + 1' }],
  },
  {
    name: 'trust-the-node-about-who-asks',
    caughtBy: 'ledger/core/permissions',
    foundAt: 17,
    module: 'src/ledger/check-principal',
    edits: [
      {
        find: 'if (principal === null) return null',
        replace: 'if (principal !== undefined) return null',
      },
    ],
  },
]
