// Invitations in the ledger: one use, an hour, and what becomes of the member that one let in.

import { type Command, INVITATIONS_MAX, invitationId } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { HOUR_MS, World } from '../../world.js'

const create = (hashes: string[], replaces: number | null = null): Command => ({
  type: 'invitation.create',
  hashes,
  replaces,
})
const use = (hash: string, nonceHash = 'nonce', raftAddress = `${hash}:5001`): Command => ({
  type: 'invitation.use',
  hash,
  nonceHash,
  raftAddress,
  apiAddress: `${hash}:8080`,
})
const revoke = (hash: string): Command => ({
  type: 'invitation.revoke',
  id: invitationId({ hash }),
})
const connect = (nodeId: number): Command => ({
  type: 'member.update',
  nodeId,
  set: { dataUuid: `d-${nodeId}` },
})
const end: Command = { type: 'invitation.end' }

function worldAfter(...commands: Command[]): World {
  const world = new World()
  for (const command of commands) world.result(command)
  return world
}

/** One string per member: '2', '2 leaving', or '3 for 2' if node 3 is replacing node 2. */
const memberList = (world: World) =>
  (world.ledger.cluster()?.members ?? []).map(({ nodeId, leaving, replaces }) =>
    [nodeId, leaving && 'leaving', replaces && `for ${replaces}`].filter(Boolean).join(' '),
  )

t.test('an invitation gives the next id that was never used, to one nonce', async t => {
  const world = worldAfter(create(['a', 'b']), use('a'))
  t.match(world.lastChanges(), [
    { action: 'invitation.used', before: { node_id: null }, after: { node_id: 2 } },
    { action: 'member.added', after: { node_id: 2, addr: 'a:5001' } },
  ])
  world.result(use('a'))
  t.strictSame(world.lastChanges(), [], 'the same newcomer may ask again')
  t.strictSame(world.refusal(use('a', 'other')), {
    code: 'invitation-used',
    id: 'inv_a',
    nodeId: 2,
  })
  t.strictSame(world.refusal(use('c')), { code: 'invitation-unknown' })
  world.result({ type: 'member.remove', nodeId: 2 })
  t.match(world.refusal(use('a')), { code: 'invitation-used' }, 'not once it is being removed')
  world.result({ type: 'member.forget', nodeId: 2 })
  t.match(world.refusal(use('a')), { code: 'invitation-used' })
  world.result(use('b'))
  t.strictSame(memberList(world), ['1', '3'])
  t.strictSame(world.reopened().cluster(), world.ledger.cluster())
})

t.test('a newcomer can correct its address until it has connected', async t => {
  const world = worldAfter(create(['a', 'b']), use('a'), use('a', 'nonce', 'right:5001'))
  t.equal(world.ledger.cluster()?.members[1]?.raftAddress, 'right:5001')
  t.match(world.refusal(use('b', 'nonce', 'right:5001')), { code: 'member-address-taken' })
  world.result(use('b'))
  t.match(world.refusal(use('a', 'nonce', 'b:5001')), { code: 'member-address-taken' })
  world.result(connect(2))
  world.result(use('a', 'nonce', 'right:5001'))
  t.match(world.refusal(use('a', 'nonce', 'elsewhere:5001')), { code: 'invitation-used' })
})

t.test('after its hour it lets nobody in, and those who never connected are cancelled', async t => {
  const world = worldAfter(create(['a', 'b', 'c', 'd']), use('a'), use('b'), use('c'), connect(3))
  world.timeMs += HOUR_MS - 1
  world.result(end)
  t.strictSame(memberList(world), ['1', '2', '3', '4'])
  world.timeMs += 1
  t.match(world.refusal(use('d')), { code: 'invitation-expired' }, 'before the leader has ended it')
  t.match(world.refusal(use('b')), { code: 'invitation-expired' })
  world.result(end)
  t.strictSame(memberList(world), ['1', '2 leaving', '3', '4 leaving'])
  t.match(world.refusal(use('d')), { code: 'invitation-expired' })
  world.timeMs += 24 * HOUR_MS
  world.result(end)
  t.equal(world.ledger.cluster()?.invitations, undefined)
})

t.test('one made under a clock that was far ahead does not outlast the correction', async t => {
  const world = worldAfter(create(['a']))
  world.result({ type: 'clock.set', how: 'clocks', byMs: -24 * HOUR_MS, corrections: 0 })
  t.match(world.refusal(use('a')), { code: 'invitation-expired' })
})

t.test('revoking cancels a member that never connected, and no other', async t => {
  const world = worldAfter(create(['a', 'b', 'c']), use('a'), use('b'), connect(2))
  for (const hash of ['a', 'b', 'c']) {
    world.result(revoke(hash))
    t.match(world.refusal(use(hash)), { code: 'invitation-revoked' }, hash)
  }
  t.strictSame(memberList(world), ['1', '2', '3 leaving'])
  world.result(revoke('c'))
  t.strictSame(world.lastChanges(), [])
  t.strictSame(world.refusal(revoke('d')), { code: 'invitation-not-found', id: 'inv_d' })
})

t.test(
  'a replacement may take the old address, and if it is cancelled the old node stays',
  async t => {
    const world = worldAfter(
      create(['a']),
      use('a'),
      connect(2),
      create(['b'], 2),
      create(['c'], 2),
    )
    t.strictSame(memberList(world), ['1', '2'], 'inviting changes no member')
    world.result(use('b', 'nonce', 'a:5001'))
    world.result(use('b', 'nonce', 'a:5001'))
    t.strictSame(memberList(world), ['1', '2 leaving', '3 for 2'])
    t.match(world.refusal(use('c')), { code: 'member-change-under-way' })
    world.result(revoke('b'))
    t.strictSame(memberList(world), ['1', '2', '3 leaving'])
    t.match(world.refusal(create(['d'], 9)), { code: 'member-not-found' })
    t.match(world.refusal(create(['d', 'e'], 1)), { field: 'count' })
  },
)

t.test('only an invitation that is spent makes room for a new one', async t => {
  const hashes = Array.from({ length: INVITATIONS_MAX }, (_, index) => `h${index}`)
  const world = worldAfter(create(hashes), use('h3'))
  t.match(world.refusal(create(['a'])), { code: 'too-many-invitations' })
  world.result(connect(2))
  world.result(revoke('h5'))
  world.result(create(['a', 'b']))
  t.strictSame(
    world.ledger.cluster()?.invitations?.map(({ hash }) => hash),
    [...hashes.filter(hash => hash !== 'h3' && hash !== 'h5'), 'a', 'b'],
  )
})
