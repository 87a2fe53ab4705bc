// Part of the script for the golden log: non-voting members (command version 19).
import type { Command } from '../../../src/ledger/index.js'
import type { GoldenScript } from '../golden-script.js'

function setVoting(nodeId: number, voting: boolean, forced = false): Command {
  return { type: 'member.set-voting', nodeId, voting, forced }
}

function add(nodeId: number, replaces: number | null = null): Command<'member.add'> {
  return { type: 'member.add', nodeId, raftAddress: `n${nodeId}:5001`, apiAddress: '', replaces }
}

/** Expects the members 1, 3, 4, 6 and 8. Leaves non-voters behind, so that the state hash covers them. */
export function nonVoters(script: GoldenScript): void {
  const hash = 'ab'.repeat(32)
  script.run({ type: 'invitation.create', hashes: [hash], replaces: null, voting: false })
  script.restart()
  script.run({
    type: 'invitation.use',
    hash,
    nonceHash: 'n',
    raftAddress: 'n9:5001',
    apiAddress: '',
  })
  script.run({ ...add(10), voting: false })
  script.run(add(11, 10))
  script.expectRefusal('member-change-under-way', setVoting(10, true))
  script.expectRefusal('member-change-under-way', add(12, 11))
  script.run({ type: 'member.remove', nodeId: 8 })
  for (const nodeId of [8, 10]) script.run({ type: 'member.forget', nodeId })
  for (const nodeId of [3, 4, 6]) script.run(setVoting(nodeId, false, true))
  script.restart()
  script.expectRefusal('no-voter-left', setVoting(1, false))
  script.expectRefusal('no-voter-left', { type: 'member.remove', nodeId: 1 })
  script.expectRefusal('no-voter-left', { ...add(12, 1), voting: false })
  script.run(setVoting(4, true))
  script.run({ ...add(12, 11), voting: true })
}
