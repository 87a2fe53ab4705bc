// Tests what the Cluster page says about how many voters can fail, without a browser.
import { t } from '../support/tap.js'
import { importWebModule } from './module.js'

type Member = { readonly node_id: number; readonly role: string }
type Status = { readonly members: readonly Member[] }
type StatusModule = {
  canBecomeLeader(member: Member): boolean
  describeGain(status: Status, newcomers: number): string
  describeVotersAfterJoin(status: Status): string
  describeVotersWith(member: Member, status: Status): string
  describeVotersWithout(member: Member, status: Status): string
  healthHeadline(status: Status): string
}

const page = await importWebModule<StatusModule>('cluster/status.ts')

const UP = { role: 'follower', voting: true, reachable: true, can_store: true, replaces: null }
const DOWN = { ...UP, reachable: false, can_store: false }
const STUCK = { ...UP, can_store: false }
const NON_VOTER = { ...UP, role: 'learner', voting: false }

/** The members get the IDs 1, 2 and so on. */
function statusOf(kinds: readonly { role: string }[], failuresTolerated = 0): Status {
  const members = kinds.map((kind, index) => ({ ...kind, node_id: index + 1 }))
  const rest = { leader_id: 1, attention: [], failures_tolerated: failuresTolerated }
  return { ...rest, members }
}

const lastOf = ({ members }: Status): Member => members.at(-1) as Member
const withoutLast = (status: Status): string => page.describeVotersWithout(lastOf(status), status)
const withLast = (status: Status): string => page.describeVotersWith(lastOf(status), status)

t.test('a cluster whose voters all work tolerates the loss of a minority', async t => {
  t.equal(withoutLast(statusOf([UP, UP, UP, UP], 1)), '3 voters will remain; 1 can fail.')
  t.equal(withoutLast(statusOf([UP, UP, UP, NON_VOTER], 1)), '3 voters will remain; 1 can fail.')
  t.equal(withLast(statusOf([UP, UP, NON_VOTER])), 'Of 3 voters, 1 can fail.')
  t.equal(page.describeGain(statusOf([UP]), 2), 'Of 3 voters, 1 can fail.')
  t.equal(page.describeVotersAfterJoin(statusOf([UP, UP])), '3 voters; 1 can fail')
  t.ok(page.canBecomeLeader(lastOf(statusOf([UP, UP]))))
})

for (const [name, failed] of Object.entries({ down: DOWN, stuck: STUCK })) {
  t.test(`a voter that is ${name} counts as one that has failed`, async t => {
    const three = statusOf([UP, UP, failed])
    t.equal(page.healthHeadline(three), `Node 3 is ${name}; no redundancy.`)
    t.notOk(page.canBecomeLeader(lastOf(three)))
    t.equal(page.describeGain(three, 1), 'With 4 voters, there will be no redundancy.')
    t.equal(page.describeVotersAfterJoin(three), '4 voters; 0 can fail')
    const withNonVoter = statusOf([UP, UP, failed, NON_VOTER])
    t.equal(withoutLast(withNonVoter), '3 voters will remain, with no redundancy.')
    t.equal(withLast(withNonVoter), 'Of 4 voters, 0 can fail.')
    const rows: [Status, string][] = [
      [statusOf([UP, UP, UP, failed, UP], 1), '4 voters will remain, with no redundancy.'],
      [statusOf([UP, UP, UP, UP, failed], 1), '4 voters will remain; 1 can fail.'],
      [statusOf([UP, failed, UP]), 'Too few voters would be working for a quorum: 1 of 2.'],
    ]
    for (const [status, sentence] of rows) t.equal(withoutLast(status), sentence)
  })
}

t.test(
  'removing a non-voter promises no more than the headline, as with a broken link',
  async t => {
    t.equal(
      withoutLast(statusOf([UP, UP, UP, NON_VOTER], 0)),
      '3 voters will remain, with no redundancy.',
    )
  },
)
