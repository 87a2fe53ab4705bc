// Plays a random history: turns its steps into requests that refer to entities the ledger holds at that moment.

import { addressBits, type Command, formatCidr, type Request } from '../../src/ledger/index.js'
import { grant } from './granted.js'
import { isForMember, MEMBER_ID } from './model-grants.js'
import { aimed, type Step } from './model-requests.js'
import { isLive } from './model-space.js'
import { vrf } from './reshaping.js'
import { HOUR_MS, network, numberPool, pool, type World } from './world.js'

const STARTING_POOLS: readonly Command[] = [
  pool('a', '10.0.0.0/26'),
  pool('b', '2001:db8::/124'),
  numberPool('n', { rangeStart: 1, rangeEnd: 12 }),
  numberPool('o', { rangeStart: 2, rangeEnd: 20 }),
]

/** The scopes lie at and inside the starting networks, so that reshaping moves networks in and out of them. */
export const MEMBER: readonly Command[] = [
  {
    type: 'user.create',
    username: 'mia',
    email: 'm@x.y',
    passwordHash: 'h',
    role: 'member',
    theme: 'light',
  },
  grant(MEMBER_ID, 'allocate', '10.0.0.0/26', {
    ownOnly: true,
    addressesMax: 6,
    prefixLengthMin: 30,
  }),
  grant(MEMBER_ID, 'allocate', '10.0.0.0/28'),
  grant(MEMBER_ID, 'view', '2001:db8::/120'),
]
const AS_MEMBER = {
  kind: 'access',
  userId: MEMBER_ID,
  permission: 'read',
  tokenId: 't',
  epoch: 1,
} as const

export class History {
  private hasMember = false
  private readonly requests: Request[] = []
  /** How often the sending node has started. Each start begins a new session. */
  private startCount = 1
  private sequence = 0
  /** The lowest sequence number whose outcome the sender still waits for. */
  private awaitedFrom = 0

  /** @param send applies a request to the world; called once for each step that produces a request. */
  constructor(
    private readonly world: World,
    private readonly send: (request: Request) => void,
  ) {}

  /** Creates a second VRF and either one network or a few pools, and sometimes a member; then plays the steps. */
  play(steps: readonly Step[]): void {
    const setup = steps.length % 2 === 0 ? [network('10.0.0.0/26')] : STARTING_POOLS
    this.hasMember = steps.length % 3 === 0
    for (const command of [vrf('red'), ...setup, ...(this.hasMember ? MEMBER : [])])
      this.playStep({ do: 'request', command, key: null })
    for (const step of steps) this.playStep(step)
  }

  private playStep(step: Step): void {
    switch (step.do) {
      case 'request':
        this.request(this.aim(step.command), step.key)
        break
      case 'delegate':
        this.createNetworkInBlock(step.pick, step.longer)
        break
      // A retry resends the identical request. A replay sends its command and idempotency key as a new request.
      case 'retry':
        this.resend(step.pick, request => request)
        break
      case 'replay':
        this.resend(step.pick, request => ({ ...request, ...this.nextSessionFields() }))
        break
      case 'settle':
        this.awaitedFrom = this.sequence + 1
        break
      case 'start':
        this.startCount += 1
        this.sequence = 0
        this.awaitedFrom = 0
        break
      case 'reopen':
        this.world.ledger = this.world.reopened()
        break
      case 'wait':
        this.world.timeMs += (step.halfHours * HOUR_MS) / 2
    }
  }

  /** Points the command at existing entities: live allocations, or ended ones to restore; one time in eight any. */
  private aim(command: Command): Command {
    const { rows } = this.world
    const allocations = rows.allocations()
    const fit = allocations.filter(one => isLive(one) !== (command.type === 'allocation.restore'))
    const targets = this.sequence % 8 === 0 || fit.length === 0 ? allocations : fit
    const { networks, numberPools, ranges } = rows.image()
    const [numbers, reservations] = [rows.numbers(), rows.reservations()]
    return aimed(command, {
      networks,
      allocations: targets,
      numberPools,
      numbers,
      reservations,
      ranges,
    })
  }

  /** Creates a network at the start of a live block, with a prefix `longer` bits longer than the block's. */
  private createNetworkInBlock(pick: number, longer: number): void {
    const blocks = this.world.rows
      .allocations()
      .filter(claim => isLive(claim) && claim.kind === 'block')
    const block = blocks[pick % Math.max(blocks.length, 1)]
    if (block === undefined) return
    const { family, first } = block
    const prefixLength = Math.min((block.prefixLength ?? 0) + longer, addressBits(family))
    const name = this.world.ledger.vrf(block.vrfId)?.name ?? ''
    this.request(network(formatCidr({ family, first, prefixLength }), { vrf: name }), null)
  }

  private request(command: Command, key: number | null): void {
    const requestHash = JSON.stringify(command)
    const idempotency = key === null ? null : { scopeHash: `key ${key}`, requestHash }
    const actor = this.sequence % 3 === 0 ? 'bob' : 'alice'
    // Bulk tagging needs a signed-in user; one request in four has none, to test the refusal.
    const isUser = command.type === 'tags.apply' && this.sequence % 4 > 0
    const origin = { actor, clientAddress: null, userAgent: null, ...(isUser ? { userId: 7 } : {}) }
    const isMembers =
      this.hasMember && key === null && this.sequence % 2 === 0 && isForMember(command)
    const principal = isMembers ? AS_MEMBER : null
    this.recordAndSend(
      this.world.request(command, { ...this.nextSessionFields(), origin, principal, idempotency }),
    )
  }

  /** Resends the earlier request number `pick` (modulo their count), after passing it through `change`. */
  private resend(pick: number, change: (request: Request) => Request): void {
    const request = this.requests[pick % Math.max(this.requests.length, 1)]
    if (request !== undefined) this.recordAndSend(change(request))
  }

  private recordAndSend(request: Request): void {
    this.requests.push(request)
    this.send(request)
  }

  /** Session fields for the next request. The ledger uses them to detect retries. */
  private nextSessionFields() {
    this.sequence += 1
    const { startCount, sequence, awaitedFrom } = this
    return { session: { nodeId: 2, start: startCount }, sequence, awaitedFrom }
  }
}
