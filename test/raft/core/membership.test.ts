// Property tests of membership changes, modeled on etcd-io/raft's, and tests of their encoding in the log.
// `simple` applies changes directly, without a joint configuration; it allows at most one voter to change.
import * as fc from 'fast-check'
import {
  changeMembership,
  emptyMembership,
  enterJoint,
  isJoint,
  isVoter,
  leaveJoint,
  memberIds,
  membershipFault,
  simple,
  voterIds,
} from '../../../src/raft/core/membership.js'
import {
  decodeMembershipChange,
  encodeMembershipChange,
} from '../../../src/raft/core/membership-codec.js'
import type { MemberChange, Membership } from '../../../src/raft/core/types.js'
import { runs } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import { membershipOf } from './core-node.js'

const changeArb: fc.Arbitrary<MemberChange> = fc.record({
  type: fc.constantFrom('voter', 'learner', 'remove', 'update'),
  nodeId: fc.integer({ min: 1, max: 9 }),
})
const changesArb = fc.array(changeArb, { maxLength: 6 })

/** A membership produced by a random sequence of simple changes. */
const membershipArb = fc.array(changesArb, { maxLength: 8 }).map(past =>
  past.reduce<Membership>(
    (membership, changes) => {
      const result = simple(membership, changes)
      return result.ok ? result.membership : membership
    },
    membershipOf([1]),
  ),
)

t.test(
  'entering and leaving a joint configuration gives the same result as a simple change',
  async () => {
    await fc.assert(
      fc.property(membershipArb, changesArb, fc.boolean(), (membership, changes, autoLeave) => {
        const direct = simple(membership, changes)
        if (!direct.ok) return true
        const joint = enterJoint(membership, autoLeave, changes)
        const left = joint.ok ? leaveJoint(joint.membership) : joint
        return left.ok && JSON.stringify(left.membership) === JSON.stringify(direct.membership)
      }),
      runs(),
    )
  },
)

t.test(
  'a joint configuration is valid, has a voter, and keeps the previous voters as outgoing',
  async () => {
    await fc.assert(
      fc.property(membershipArb, changesArb, (membership, changes) => {
        const result = enterJoint(membership, true, changes)
        if (!result.ok) return true
        const { voters, votersOutgoing } = result.membership
        return (
          membershipFault(result.membership) === null &&
          voters.length > 0 &&
          votersOutgoing.join() === membership.voters.join()
        )
      }),
      runs(),
    )
  },
)

t.test('a change never mutates the membership passed in', async () => {
  await fc.assert(
    fc.property(membershipArb, changesArb, (membership, changes) => {
      const before = JSON.stringify(membership)
      simple(membership, changes)
      enterJoint(membership, true, changes)
      return JSON.stringify(membership) === before
    }),
    runs(),
  )
})

t.test(
  'the auto transition uses a joint configuration only if more than one voter changes',
  async t => {
    const voter = (nodeId: number): MemberChange => ({ type: 'voter', nodeId })
    const learner = (nodeId: number): MemberChange => ({ type: 'learner', nodeId })
    const context = new Uint8Array()
    const rows = [
      { changes: [voter(4), learner(5), learner(6)], outgoing: [] },
      { changes: [voter(4), voter(5)], outgoing: [1, 2, 3] },
    ]
    for (const { changes, outgoing } of rows) {
      const result = changeMembership(membershipOf([1, 2, 3]), {
        transition: 'auto',
        changes,
        context,
      })
      t.match(result, {
        ok: true,
        membership: { votersOutgoing: outgoing, autoLeave: outgoing.length > 0 },
      })
    }
    // An empty list of changes means "leave the joint configuration".
    const noChanges = { transition: 'explicit', changes: [], context } as const
    t.match(changeMembership(membershipOf([1]), noChanges), {
      error: "can't leave a non-joint config",
    })
  },
)

t.test('an update changes no role, not even of a learner', async t => {
  const membership = membershipOf([1, 2], { learners: [3] })
  for (const nodeId of [1, 3, 9]) {
    const result = simple(membership, [{ type: 'update', nodeId }])
    t.same(result, { ok: true, membership }, `node ${nodeId}`)
  }
})

t.test('members, voters and joint configurations are told apart', async t => {
  const joint = membershipOf([3, 4], { votersOutgoing: [1, 3], learners: [2], learnersNext: [1] })
  t.same(memberIds(joint), [1, 2, 3, 4])
  t.same(voterIds(joint), [1, 3, 4])
  t.ok(isJoint(joint) && isVoter(joint, 1) && !isVoter(joint, 2))
  t.notOk(isJoint(emptyMembership))
})

t.test('a change is the same after encoding and decoding', async () => {
  const encodableChangeArb = fc.record({
    transition: fc.constantFrom('auto', 'implicit', 'explicit'),
    changes: fc.array(
      fc.record({
        type: fc.constantFrom('voter', 'learner', 'remove', 'update'),
        nodeId: fc.maxSafeNat(),
      }),
      { maxLength: 10 },
    ),
    context: fc.uint8Array({ maxLength: 50 }),
  })
  await fc.assert(
    fc.property(encodableChangeArb, change => {
      const decoded = decodeMembershipChange(encodeMembershipChange(change))
      const text = (each: typeof decoded): string =>
        JSON.stringify([each.transition, each.changes, [...each.context]])
      return text(decoded) === text(change)
    }),
    runs(),
  )
})

t.test('the encoding of a change is stable', async t => {
  const bytes = encodeMembershipChange({
    transition: 'implicit',
    changes: [
      { type: 'learner', nodeId: 4 },
      { type: 'remove', nodeId: 1 },
    ],
    context: new Uint8Array([7, 8]),
  })
  t.equal(
    Buffer.from(bytes).toString('hex'),
    '010100000002' + '014010000000000000' + '023ff0000000000000' + '0708',
  )
})

t.test('decoding a malformed change throws', async t => {
  const good = encodeMembershipChange({
    transition: 'auto',
    changes: [{ type: 'voter', nodeId: 4 }],
    context: new Uint8Array(),
  })
  const broken = [
    { bytes: good.slice(0, 5), why: 'header' },
    { bytes: good.slice(0, 10), why: 'changes' },
    { bytes: good.with(0, 2), why: 'format' },
    { bytes: good.with(1, 3), why: 'transition' },
    { bytes: good.with(6, 4), why: 'types' },
    { bytes: good.with(7, 0xff), why: 'node ids' },
  ]
  for (const { bytes, why } of broken) {
    t.throws(() => decodeMembershipChange(bytes), new RegExp(why), why)
  }
})
