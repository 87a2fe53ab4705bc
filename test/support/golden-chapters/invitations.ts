// Part of the script for the golden log: machines join by invitation (command version 15).
import { type Command, INVITATION_TTL_MS, INVITATIONS_MAX } from '../../../src/ledger/index.js'
import type { GoldenScript } from '../golden-script.js'
import type { ScriptUsers } from './identities.js'

const DAY_MS = 24 * 3_600_000

const hashOf = (invitation: number): string => invitation.toString(16).padStart(8, '0').repeat(8)

function create(invitations: readonly number[], replaces: number | null = null): Command {
  return { type: 'invitation.create', hashes: invitations.map(hashOf), replaces }
}

/** @param machine decides the nonce, and the addresses unless `at` does */
function use(invitation: number, machine: number, at = machine): Command {
  return {
    type: 'invitation.use',
    hash: hashOf(invitation),
    nonceHash: `nonce of ${machine}`,
    raftAddress: `[::1]:${5000 + at}`,
    apiAddress: `[::1]:${8080 + at}`,
  }
}

function revoke(invitation: number): Command {
  return { type: 'invitation.revoke', id: `inv_${hashOf(invitation).slice(0, 8)}` }
}

function connect(nodeId: number): Command {
  return { type: 'member.update', nodeId, set: { dataUuid: `d-${nodeId}` } }
}

const forget = (nodeId: number): Command => ({ type: 'member.forget', nodeId })
const end: Command = { type: 'invitation.end' }

/** Expects the members 1 to 3. Leaves open, used and revoked invitations, so that the state hash covers them. */
export function invitations(script: GoldenScript, users: ScriptUsers): void {
  script.run(end)
  joining(script)
  revoking(script)
  replacing(script)
  demoting(script, users.manager)
  expiring(script)
  tooMany(script)
}

function joining(script: GoldenScript): void {
  script.expectRefusal('invalid', create([]))
  script.expectRefusal('invalid', create([1, 1]))
  script.run(create([1, 2, 3]), { actor: 'root' })
  script.expectRefusal('invitation-unknown', use(99, 4))
  script.expectRefusal('member-address-taken', use(1, 4, 3))
  script.run(use(1, 4, 44))
  script.expectRefusal('invitation-used', use(1, 5))
  // Until it has connected, the newcomer may correct its addresses.
  script.run(use(1, 4))
  script.restart()
  script.run(connect(4))
  script.run(use(1, 4))
  script.expectRefusal('invitation-used', use(1, 4, 44))
}

function revoking(script: GoldenScript): void {
  script.expectRefusal('invitation-not-found', revoke(99))
  script.run(revoke(2))
  script.run(revoke(2))
  script.expectRefusal('invitation-revoked', use(2, 5))
  // Node 4 has connected, and stays. Node 5 has not.
  script.run(revoke(1))
  script.expectRefusal('member-not-leaving', forget(4))
  script.run(use(3, 5))
  script.run(revoke(3))
  script.run(forget(5))
}

function replacing(script: GoldenScript): void {
  script.expectRefusal('member-not-found', create([4], 9))
  script.expectRefusal('invalid', create([4, 5], 2))
  script.run(create([4], 2))
  script.run(create([5]))
  // At the address of the node that it replaces.
  script.run(use(4, 6, 2))
  script.expectRefusal('member-change-under-way', use(5, 7))
  script.run(connect(6))
  script.run(forget(2))
}

function demoting(script: GoldenScript, id: number): void {
  script.run({ type: 'user.update', id, ifRevision: null, set: { role: 'admin' } })
  script.run(create([8]), script.signedIn(id, 'admin'))
  script.run({ type: 'user.update', id, ifRevision: null, set: { role: 'manager' } })
  script.expectRefusal('invitation-revoked', use(8, 7))
}

function expiring(script: GoldenScript): void {
  const endMs = script.timeMs + INVITATION_TTL_MS
  script.run(create([6], 3))
  script.until(endMs - 1)
  script.run(use(6, 7))
  script.until(endMs)
  script.expectRefusal('invitation-expired', use(6, 7))
  script.expectRefusal('invitation-expired', use(5, 8))
  // Node 7 never connected, so node 3 stays.
  script.run(end)
  script.expectRefusal('member-not-leaving', forget(3))
  script.run(forget(7))
  script.wait(DAY_MS)
  script.run(end)
  script.expectRefusal('invitation-unknown', use(5, 8))
}

function tooMany(script: GoldenScript): void {
  script.run(create(Array.from({ length: INVITATIONS_MAX }, (_, at) => 100 + at)))
  script.expectRefusal('too-many-invitations', create([7]))
  // One that can let nobody in makes room.
  script.run(revoke(100))
  script.run(create([7]))
  script.expectRefusal('invitation-not-found', revoke(100))
  script.run(use(7, 8))
  script.run(connect(8))
  script.run(revoke(101))
}
