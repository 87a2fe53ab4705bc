// A simulated administrator. It sends membership requests ("wishes") to any node, as `ipam cluster` does, and the
// leader carries them out.
import type { Command } from '../../../src/ledger/index.js'
import { raftAddress } from '../world/jobs.js'
import type { World } from '../world/world.js'
import { RetriedRequest } from './retried-request.js'

/** The probability that an idle step starts a new request. */
const REQUEST_RATE = 0.08

export class Administrator {
  /** When set, no new requests are started. */
  isFinishing = false
  readonly counts = { wishes: 0, refused: 0 }
  readonly #world: World
  /** The request in progress. */
  #request: RetriedRequest | null = null

  constructor(world: World) {
    this.#world = world
  }

  get isIdle(): boolean {
    return this.#request === null
  }

  /** Adds the plan's non-voters before the faults begin. */
  async addNonVoters(): Promise<void> {
    const world = this.#world
    for (const nodeId of world.plan.nonVoterIds) {
      await world.node(nodeId).start()
      const leader = await world.leader()
      await world.runUntilSettled(leader.submit({ ...add(nodeId, null), voting: false }))
      await world.clock.runUntil(() => world.membershipIsSettled())
    }
  }

  async step(): Promise<void> {
    if (this.#request === null && !this.isFinishing && this.#world.random() < REQUEST_RATE)
      await this.#startRequest()
    const outcome = this.#request?.step() ?? null
    if (outcome === null || outcome === 'failed') return
    if (!outcome.ok) {
      this.counts.refused += 1
      this.#world.trace.add('admin', `is refused: ${outcome.refusal.code}`)
    }
    this.#request = null
  }

  async #startRequest(): Promise<void> {
    const { random, pick, trace, plan } = this.#world
    const isAboutVoting = plan.nonVoterIds.length > 0 && random() < 0.6
    const command = isAboutVoting ? this.#randomVotingCommand() : this.#randomCommand()
    if (command === null) return
    if (command.type === 'member.add') {
      const node = this.#world.node(command.nodeId)
      // A new node starts and waits for the cluster, as with --join. A removed node is not restarted.
      if (node.startCount === 0) await node.start()
    }
    this.counts.wishes += 1
    trace.add('admin', `wishes: ${JSON.stringify(command)}`)
    const pickLiveMember = () => pick(this.#world.members().filter(({ alive }) => alive))
    this.#request = new RetriedRequest({ command }, `wish-${this.counts.wishes}`, {
      random,
      pick: pickLiveMember,
    })
  }

  /** Adds a non-voter, or promotes or demotes any member, including the leader and the last voter. */
  #randomVotingCommand(): Command | null {
    const { random, pick, nodes, observer } = this.#world
    const neverStarted = nodes.find(node => node.startCount === 0)?.nodeId
    const member = pick(observer.ledger.clusterMembers)
    if (member === undefined) return null
    const { nodeId, nonVoting = false } = member
    if (neverStarted !== undefined && random() < 0.2)
      return { ...add(neverStarted, random() < 0.25 ? nodeId : null), voting: false }
    return { type: 'member.set-voting', nodeId, voting: nonVoting, forced: random() < 0.2 }
  }

  #randomCommand(): Command | null {
    const { random, pick, nodes, observer } = this.#world
    const { clusterMembers: memberList, removed } = observer.ledger
    const neverStarted = nodes.find(node => node.startCount === 0)?.nodeId
    const member = pick(memberList)?.nodeId
    // A member's `dataUuid` is null until it has connected for the first time.
    const newcomer = pick(memberList.filter(({ dataUuid }) => dataUuid === null))?.nodeId
    const leaving = pick(memberList.filter(each => each.leaving === true))?.nodeId
    const dice = random()
    if (dice < 0.35) return neverStarted === undefined ? null : add(neverStarted, null)
    if (dice < 0.5) return neverStarted === undefined ? null : add(neverStarted, member ?? null)
    if (dice < 0.6)
      return neverStarted === undefined || !member ? null : addInPlace(neverStarted, member)
    if (dice < 0.66) return newcomer === undefined ? null : remove(newcomer)
    if (dice < 0.72) return leaving === undefined ? null : { type: 'member.keep', nodeId: leaving }
    if (dice < 0.84) {
      // A node id that is or was in use, which must be refused.
      const known = pick([...removed]) ?? member
      return known === undefined ? null : add(known, null)
    }
    const stayingCount = memberList.filter(({ leaving }) => leaving !== true).length
    if (member === undefined || stayingCount < 3 || (stayingCount === 3 && dice < 0.95)) return null
    const forced = random() < 0.2 ? ({ forced: true } as const) : {}
    return { ...remove(member), ...forced }
  }
}

function add(nodeId: number, replaces: number | null): Command & { type: 'member.add' } {
  const address = raftAddress(nodeId)
  return { type: 'member.add', nodeId, raftAddress: address, apiAddress: '', replaces }
}

/** Adds a node at the address of the node it replaces, as after a lost disk. */
function addInPlace(nodeId: number, replaces: number): Command {
  const address = raftAddress(replaces)
  const placement = { raftAddress: address, apiAddress: '', replaces }
  return { type: 'member.add', nodeId, ...placement, inPlace: true }
}

function remove(nodeId: number) {
  return { type: 'member.remove', nodeId } as const
}
