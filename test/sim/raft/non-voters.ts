// Promotes and demotes the nodes of a Raft simulation, and checks that only the voters decide.
import type { Membership } from '../../../src/raft/core/index.js'
import { RaftError } from '../../../src/raft/index.js'
import type { ClusterNode, RaftCluster } from '../../support/raft-cluster.js'
import type { Findings } from '../watch/findings.js'
import { checkNonVoterFollows, type DurableLog, MembersWatch } from '../watch/members-watch.js'
import { setVoting } from '../world/membership.js'

/** Long enough for a leader without a quorum to step down, and for several elections after that. */
const PARTITION_MS = 5_000

export class NonVoters {
  readonly #cluster: RaftCluster
  readonly #findings: Findings
  readonly #members: MembersWatch

  /** Call this before the cluster starts, so that every applied entry is checked. */
  constructor(cluster: RaftCluster, findings: Findings) {
    this.#cluster = cluster
    this.#findings = findings
    const logs = new Map(cluster.nodes.map(node => [node.nodeId, durableLogOf(node)]))
    this.#members = new MembersWatch(cluster.node(1).state.applied.membership, logs, null)
    for (const { nodeId, state } of cluster.nodes) {
      const apply = state.apply.bind(state)
      state.apply = entries => {
        for (const entry of entries) findings.guard(() => this.#members.applied(nodeId, entry))
        return apply(entries)
      }
    }
  }

  get #membership(): Membership {
    return this.#members.membership
  }

  /** The number of promotions and demotions that have taken effect. */
  get changes(): number {
    return this.#members.changes
  }

  /** Asks every node that believes it leads, including outdated leaders. @returns what was requested */
  toggle({ nodeId }: ClusterNode): string {
    const voting = !this.#membership.voters.includes(nodeId)
    for (const leader of this.#leaders())
      setVoting(leader, nodeId, voting).catch(error => {
        if (!(error instanceof RaftError)) this.#findings.report(String(error))
      })
    return voting ? 'promotion' : 'demotion'
  }

  checkRoles(): void {
    for (const { alive, core } of this.#cluster.nodes)
      if (alive) this.#findings.guard(() => checkNonVoterFollows(core.status()))
  }

  /**
   * Splits a healthy cluster so that the smallest quorum of voters is on one side. All non-voters are on the other side,
   * with the leader if the quorum can spare it. Only the first side may write and read, even if it has fewer nodes.
   */
  async checkPartition(): Promise<void> {
    const cluster = this.#cluster
    const leader = await cluster.leader()
    const { voters } = this.#membership
    const quorum = [...voters.filter(nodeId => nodeId !== leader.nodeId), leader.nodeId]
      .slice(0, Math.floor(voters.length / 2) + 1)
      .map(nodeId => cluster.node(nodeId))
    const rest = cluster.nodes.filter(node => !quorum.includes(node))
    // A read may outlast its deadline by one tick of the main thread, and rightly succeeds once the network has healed.
    let isPartitioned = true
    for (const node of rest) {
      for (const { nodeId } of quorum) {
        cluster.network.cut(node.nodeId, nodeId)
        cluster.network.cut(nodeId, node.nodeId)
      }
      node.propose('without a quorum')
      node.readIndex(PARTITION_MS).then(
        () => {
          if (isPartitioned)
            this.#findings.report(`node ${node.nodeId} reads without a quorum of voters`)
        },
        () => {},
      )
    }
    await cluster.clock.run(PARTITION_MS)
    for (const node of this.#leaders()) {
      if (quorum.includes(node)) node.propose('without the non-voters')
      else this.#findings.report(`node ${node.nodeId} leads without a quorum of voters`)
    }
    await cluster.waitUntilApplied('without the non-voters', quorum)
    isPartitioned = false
    cluster.network.heal()
    await cluster.waitUntilApplied('without the non-voters')
  }

  #leaders(): ClusterNode[] {
    return this.#cluster.nodes.filter(
      ({ alive, driver }) => alive && driver.roleStatus().role === 'leader',
    )
  }
}

function durableLogOf({ disk }: ClusterNode): DurableLog {
  return {
    get disk() {
      return disk.synced
    },
    get lastDurable() {
      return disk.synced.compacted.index + disk.synced.entries.length
    },
    durableTermAt: index => disk.syncedTermAt(index),
  }
}
