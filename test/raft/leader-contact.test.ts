// Tests LeaderContact: which messages count as contact with the leader, how long ago that was, and how far the leader
// allows the log to be compacted.

import type { Message } from '../../src/raft/core/index.js'
import { LeaderContact } from '../../src/raft/leader-contact.js'
import { t } from '../support/tap.js'

/** @param compactable the index up to which every member has the log, so that it may be compacted */
function heartbeat(from: number, term: number, commit: number, compactable: number): Message {
  return { type: 'heartbeat', from, to: 9, term, commit, round: 0, compactable }
}

t.test('the time since the last contact is null until a leader is heard from', async t => {
  const contact = new LeaderContact()
  t.equal(contact.ageMs(100), null)
  contact.recordMessage({ type: 'timeout-now', from: 1, to: 9, term: 3 }, 10)
  t.equal(contact.ageMs(100), null, 'only appends and heartbeats count as contact')
  contact.recordMessage(heartbeat(1, 3, 7, 4), 40)
  t.equal(contact.ageMs(100), 60)
})

t.test('a deposed leader neither renews the contact nor sets the compactable index', async t => {
  const contact = new LeaderContact()
  contact.recordMessage(heartbeat(2, 5, 10, 6), 100)
  contact.recordMessage(heartbeat(1, 4, 90, 80), 500)
  t.equal(contact.ageMs(600), 500)
  t.equal(contact.commit, 10)
  // The arguments are the leader's id and its term.
  t.equal(contact.compactable(2, 5), 6)
  t.equal(contact.compactable(1, 4), 0)
})

t.test('a new leader resets the compactable index, even to a lower one', async t => {
  const contact = new LeaderContact()
  contact.recordMessage(heartbeat(1, 4, 90, 80), 100)
  const previous = { previousIndex: 90, previousTerm: 4 }
  const append = { ...previous, entries: [], commit: 90, quiet: true } as const
  contact.recordMessage({ type: 'append', from: 2, to: 9, term: 5, ...append }, 200)
  t.equal(contact.compactable(2, 5), 0, 'the new leader has sent no heartbeat yet')
  contact.recordMessage(heartbeat(2, 5, 91, 30), 300)
  t.equal(contact.compactable(2, 5), 30)
  t.equal(contact.compactable(2, 6), 0, 'the index does not carry over to another term')
  t.equal(contact.commit, 91)
})
