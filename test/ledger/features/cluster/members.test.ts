// The replicated list of cluster members: adding, removing and replacing nodes, one change at a time. `member.remove`
// marks a node as leaving, `member.keep` cancels that, and the leader's `member.forget` completes the removal.
// A `World` is an in-memory ledger whose cluster starts with node 1 as its only member.

import { COMMAND_VERSION, type Command, MEMBERS_MAX } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { World } from '../../world.js'

const add = (
  nodeId: number,
  replaces: number | null = null,
  raftAddress = `n${nodeId}:5001`,
): Command => ({
  type: 'member.add',
  nodeId,
  raftAddress,
  apiAddress: '',
  replaces,
})
const remove = (nodeId: number): Command => ({ type: 'member.remove', nodeId })
const keep = (nodeId: number): Command => ({ type: 'member.keep', nodeId })
const forget = (nodeId: number): Command => ({ type: 'member.forget', nodeId })
/** Reports the UUID of the node's data directory. */
const bind = (nodeId: number, dataUuid: string): Command => ({
  type: 'member.update',
  nodeId,
  set: { dataUuid },
})

/** One string per member: '2', '2 leaving', or '3 for 2' if node 3 is replacing node 2. */
const memberList = (world: World) =>
  (world.ledger.cluster()?.members ?? []).map(({ nodeId, leaving, replaces }) =>
    [nodeId, leaving && 'leaving', replaces && `for ${replaces}`].filter(Boolean).join(' '),
  )

t.test('a new member is bound to the first data directory UUID reported for it', async t => {
  const world = new World()
  world.result(add(2))
  t.strictSame(world.ledger.cluster()?.members[1], {
    nodeId: 2,
    raftAddress: 'n2:5001',
    apiAddress: '',
    dataUuid: null,
  })
  t.match(world.lastChanges(), [
    { action: 'member.added', entity: 'cluster', before: null, after: { node_id: 2 } },
  ])
  world.result(bind(2, 'd-2'))
  t.strictSame(world.ledger.cluster()?.members[1]?.dataUuid, 'd-2')
  world.result(bind(2, 'd-2'))
  t.strictSame(world.lastChanges(), [], 'repeating it changes nothing')
  t.match(world.refusal(bind(2, 'd-x')), { code: 'member-other-data', nodeId: 2 })
  t.match(world.refusal(bind(9, 'd-9')), { code: 'member-not-found', nodeId: 9 })
})

t.test('ids and addresses are unique, and an id is never used again', async t => {
  const world = new World()
  t.match(world.refusal(add(1)), { code: 'member-exists', raftAddress: 'n1:5001' })
  t.match(world.refusal(add(2, null, 'n1:5001')), { code: 'member-address-taken', nodeId: 1 })
  t.match(world.refusal(add(2, null, '')), { code: 'invalid', field: 'addr' })
  world.result(add(2))
  t.match(world.refusal(forget(2)), { code: 'member-not-leaving' })
  world.result(remove(2))
  world.result(remove(2))
  t.strictSame(world.lastChanges(), [], 'repeating the removal changes nothing')
  t.strictSame(memberList(world), ['1', '2 leaving'])
  world.result(forget(2))
  t.strictSame(memberList(world), ['1'])
  t.strictSame(world.ledger.cluster()?.removed, [2])
  t.match(world.refusal(add(2)), { code: 'member-id-used', nodeId: 2 })
  t.match(world.refusal(remove(2)), { code: 'member-not-found' })
  t.strictSame(world.result(forget(2)), { type: 'none' })
  t.strictSame(world.reopened().cluster(), world.ledger.cluster())
})

t.test('one change at a time, and the last member stays', async t => {
  const world = new World()
  t.match(world.refusal(remove(1)), { code: 'last-member', nodeId: 1 })
  world.result(add(2))
  world.result(add(3))
  world.result(remove(2))
  for (const command of [remove(3), add(4), add(4, 1)])
    t.match(world.refusal(command), { code: 'member-change-under-way', nodeId: 2 })
  world.result(forget(2))
  world.result(remove(3))
})

t.test('a replacement is one change, and removing the new node cancels it', async t => {
  const world = new World()
  world.result(add(2))
  t.match(world.refusal(add(3, 9)), { code: 'member-not-found', nodeId: 9 })
  t.strictSame(memberList(world), ['1', '2'])
  world.result(add(3, 2))
  t.strictSame(memberList(world), ['1', '2 leaving', '3 for 2'])
  t.same(world.refusal(add(4, 2)), { code: 'member-change-under-way', nodeId: 2, replacedBy: 3 })
  world.result(remove(3))
  t.strictSame(memberList(world), ['1', '2', '3 leaving'])
  t.match(
    world.refusal(forget(2)),
    { code: 'member-not-leaving' },
    'a delayed member.forget from the leader is refused',
  )
  world.result(forget(3))

  world.result(add(4, 2))
  world.result(forget(2))
  t.strictSame(memberList(world), ['1', '4'])
  t.strictSame(world.ledger.cluster()?.removed, [2, 3])
})

t.test('only the replacement of a node may take over its address', async t => {
  const world = new World()
  world.result(add(2))
  world.result(add(3))
  // `inPlace` asks to reuse the address of the replaced node.
  const addInPlace = (nodeId: number, replaces: number | null, address: string): Command => {
    return { ...add(nodeId, replaces, address), inPlace: true } as Command
  }
  t.match(world.refusal(add(4, 2, 'n2:5001')), { code: 'member-address-taken', nodeId: 2 })
  t.match(world.refusal(addInPlace(4, 2, 'n3:5001')), { code: 'member-address-taken', nodeId: 3 })
  t.match(world.refusal(addInPlace(4, null, 'n2:5001')), {
    code: 'member-address-taken',
    nodeId: 2,
  })
  world.result(addInPlace(4, 2, 'n2:5001'))
  t.equal(world.ledger.cluster()?.commandVersion, COMMAND_VERSION)
  const move = (raftAddress: string): Command => {
    return { type: 'member.update', nodeId: 4, set: { raftAddress } }
  }
  world.result(move('n4:5001'))
  world.result(move('n2:5001'))
  t.match(world.refusal(move('n3:5001')), { code: 'member-address-taken', nodeId: 3 })
  world.result(remove(4))
  t.strictSame(memberList(world), ['1', '2', '3', '4 leaving'], 'cancelled, so the old node stays')
  world.result(forget(4))
  world.result(addInPlace(5, 2, 'n2:5001'))
  world.result(forget(2))
  t.strictSame(memberList(world), ['1', '3', '5'])
  t.strictSame(world.reopened().cluster(), world.ledger.cluster())
})

t.test('a removal can be cancelled until it is completed', async t => {
  const world = new World()
  world.result(add(2))
  t.match(world.refusal(keep(2)), { code: 'member-not-leaving', nodeId: 2 })
  t.match(world.refusal(keep(9)), { code: 'member-not-found', nodeId: 9 })
  world.result(remove(2))
  world.result(keep(2))
  t.match(world.lastChanges(), [{ action: 'member.changed', after: { leaving: false } }])
  t.strictSame(memberList(world), ['1', '2'])
  t.match(
    world.refusal(forget(2)),
    { code: 'member-not-leaving' },
    'a delayed member.forget from the leader is refused',
  )
  world.result(add(3, 2))
  world.result(keep(2))
  t.strictSame(memberList(world), ['1', '2', '3 leaving'], 'its replacement leaves instead')
  world.result(forget(3))
  t.match(world.refusal(keep(3)), { code: 'member-not-found', nodeId: 3 })
  t.strictSame(world.reopened().cluster(), world.ledger.cluster())
})

t.test('a removal under way can be changed to a forced one', async t => {
  const world = new World()
  world.result(add(2))
  world.result(remove(2))
  t.equal(world.ledger.cluster()?.members[1]?.forced, undefined)
  const forced: Command = { type: 'member.remove', nodeId: 2, forced: true }
  world.result(forced)
  t.match(world.lastChanges(), [{ action: 'member.leaving', after: { forced: true } }])
  world.result(forced)
  world.result(remove(2))
  t.strictSame(world.lastChanges(), [], 'repeating it changes nothing')
  t.match(world.ledger.cluster()?.members[1], { leaving: true, forced: true })
  t.strictSame(world.reopened().cluster(), world.ledger.cluster())
  world.result(keep(2))
  t.strictSame(Object.keys(world.ledger.cluster()?.members[1] ?? {}), [
    'nodeId',
    'raftAddress',
    'apiAddress',
    'dataUuid',
  ])
})

t.test('the state records the highest command version applied', async t => {
  // The cluster is founded at command version 1. `member.keep` needs version 2.
  const world = new World(true, 1)
  world.result(add(2))
  world.result(remove(2))
  t.equal(world.ledger.cluster()?.commandVersion, undefined, 'absent means version 1')
  world.refusal(keep(9))
  t.equal(world.ledger.cluster()?.commandVersion, undefined, 'a refused command does not raise it')
  world.result(keep(2))
  t.equal(world.ledger.cluster()?.commandVersion, 2)
  world.result(remove(2))
  t.equal(world.ledger.cluster()?.commandVersion, 2, 'it never goes down')
  t.strictSame(world.reopened().cluster(), world.ledger.cluster())
  const newer = world.request(keep(2), { version: COMMAND_VERSION + 1 })
  t.throws(() => world.apply(newer), /knows versions up to/)
})

t.test('the only member of a cluster can be replaced', async t => {
  const world = new World()
  world.result(add(2, 1))
  t.strictSame(memberList(world), ['1 leaving', '2 for 1'])
})

t.test('addresses can be updated alone, and the number of members is limited', async t => {
  const world = new World()
  world.result({
    type: 'member.update',
    nodeId: 1,
    set: { raftAddress: 'moved:1', apiAddress: 'a:2' },
  })
  t.match(world.ledger.cluster()?.members, [{ raftAddress: 'moved:1', dataUuid: 'd-1' }])
  for (let nodeId = 2; nodeId <= MEMBERS_MAX; nodeId++) world.result(add(nodeId))
  t.match(world.refusal(add(MEMBERS_MAX + 1)), { code: 'too-many-members', what: 'members' })
  t.match(new World(false).refusal(add(2)), { code: 'invalid' }, 'before the cluster is founded')
})
