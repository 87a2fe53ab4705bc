// Non-voting members in the address book. A `World` starts with node 1 as its only member.

import { type Command, commandVersionOf, NON_VOTER_VERSION } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { World } from '../../world.js'

function add(nodeId: number, set: Partial<Command<'member.add'>> = {}): Command {
  return {
    type: 'member.add',
    nodeId,
    raftAddress: `n${nodeId}:1`,
    apiAddress: '',
    replaces: null,
    ...set,
  }
}

function invite(set: Partial<Command<'invitation.create'>>): Command {
  return { type: 'invitation.create', hashes: ['a'], replaces: null, ...set }
}

function setVoting(nodeId: number, voting: boolean, forced = false): Command {
  return { type: 'member.set-voting', nodeId, voting, forced }
}

const join: Command = {
  type: 'invitation.use',
  hash: 'a',
  nonceHash: 'n',
  raftAddress: 'new:1',
  apiAddress: '',
}

/** Node 1 votes and node 2 does not. */
function worldAfter(...commands: Command[]): World {
  const world = new World()
  for (const command of [add(2, { voting: false }), ...commands]) world.result(command)
  return world
}

const memberOf = (world: World, id: number) =>
  world.ledger.cluster()?.members.find(({ nodeId }) => nodeId === id)

t.test('only commands that state the setting need the new version', async t => {
  for (const command of [add(2, { voting: false }), invite({ voting: false }), setVoting(2, false)])
    t.equal(commandVersionOf(command), NON_VOTER_VERSION)
  t.same([commandVersionOf(add(2)), commandVersionOf(invite({}))], [1, 15])
})

t.test('a replacement inherits the setting unless the request states one', async t => {
  const votesAfter = (...commands: Command[]) => !memberOf(worldAfter(...commands), 3)?.nonVoting
  t.notOk(votesAfter(add(3, { replaces: 2, raftAddress: 'n2:1', inPlace: true })))
  t.notOk(votesAfter(invite({ replaces: 2 }), join))
  t.notOk(votesAfter(invite({ voting: false }), join))
  t.ok(votesAfter(add(3, { replaces: 2, voting: true })))
  t.ok(
    votesAfter(invite({ replaces: 2 }), setVoting(2, true), join),
    'as it is when the node joins',
  )
})

t.test('the last voter can only be replaced by another voter', async t => {
  const world = worldAfter()
  const byNonVoter = { replaces: 1, voting: false }
  const remove: Command = { type: 'member.remove', nodeId: 1, forced: true }
  for (const command of [setVoting(1, false, true), remove, add(3, byNonVoter), invite(byNonVoter)])
    t.same(world.refusal(command), { code: 'no-voter-left', nodeId: 1 })
  world.result(add(3, { replaces: 1 }))
  t.same(world.refusal(setVoting(3, false)), { code: 'no-voter-left', nodeId: 3 })
})

t.test('the replacement of a non-voter blocks only changes to the two nodes', async t => {
  const world = worldAfter(add(3, { replaces: 2 }))
  for (const command of [setVoting(2, true), add(4, { replaces: 2 }), add(4, { replaces: 3 })])
    t.same(world.refusal(command), { code: 'member-change-under-way', nodeId: 2, replacedBy: 3 })
  t.ok(world.run(add(4, { replaces: 1 })).ok)
  world.result({ type: 'member.keep', nodeId: 2 })
  t.strictSame(memberOf(world, 2), memberOf(worldAfter(), 2))
})

t.test('a promotion clears a forced demotion, and does not wait for a third voter', async t => {
  const connect: Command = { type: 'member.update', nodeId: 3, set: { dataUuid: 'd' } }
  const world = worldAfter(invite({}), join, connect, setVoting(3, false, true))
  t.match(world.lastChanges(), [{ after: { voting: false, forced_demotion: true } }])
  world.result(setVoting(3, true))
  t.strictSame(memberOf(world, 3), {
    nodeId: 3,
    raftAddress: 'new:1',
    apiAddress: '',
    dataUuid: 'd',
  })
})
