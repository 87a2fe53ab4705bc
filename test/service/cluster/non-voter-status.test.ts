// The status reports non-voting nodes separately from the quorum.
import type { Member } from '../../../src/ledger/index.js'
import { examineMembers } from '../../../src/service/cluster/examine.js'
import type { MemberReport } from '../../../src/service/cluster/health.js'
import { attentionSeverities, type Service } from '../../../src/service/index.js'
import { t } from '../../support/tap.js'
import { type Day, facts, health, software } from './examined-cluster.js'

const IDS = [1, 2, 3, 4, 5]
const NON_VOTERS = [2, 5]
const members = IDS.map(
  (nodeId): Member => ({
    nodeId,
    raftAddress: `node${nodeId}:5001`,
    apiAddress: '',
    dataUuid: 'uuid',
    ...(NON_VOTERS.includes(nodeId) && { nonVoting: true }),
  }),
)

const judge = (day: Day) =>
  health({ voters: [1, 3, 4], learners: NON_VOTERS, ...day, cluster: { members, ...day.cluster } })
const codesOf = (day: Day): string[] =>
  judge(day).attention.map(({ code, nodeId }) => `${code} ${nodeId}`)

t.test(
  'an absent or lagging non-voter is a warning that leaves the tolerance unchanged',
  async t => {
    t.same(codesOf({}), [])
    const { failuresTolerated, attention } = judge({ dead: NON_VOTERS })
    t.equal(failuresTolerated, 1)
    t.same(
      attention.map(({ code }) => attentionSeverities[code]),
      ['medium', 'medium'],
    )
    t.match(attention[0]?.message, /^Non-voting node 2 .*does not affect the quorum/)
    t.same(codesOf({ progress: { match: 100 } }), ['non-voter-lagging 2'])
  },
)

t.test('a node counts as a voter until its demotion is complete', async t => {
  t.same(codesOf({ voters: [1, 2, 3], learners: [], dead: [2] }), ['unreachable 2'])
})

t.test('a non-voter needs links with the voters only', async t => {
  const cutOffFrom = (peerId: number): Day => {
    const link = { nodeId: peerId, outgoing: 'down', incoming: 'down', roundTripMs: null } as const
    return { report: { facts: { ...facts, links: [link] } } }
  }
  t.same(codesOf(cutOffFrom(5)), [])
  t.same(codesOf(cutOffFrom(3)).sort(), ['non-voter-link-down 2', 'non-voter-link-down 3'])
  t.equal(judge(cutOffFrom(3)).failuresTolerated, 1)
})

t.test('a partitioned non-voter does not conclude that the cluster is down', async t => {
  const day = { leader: null, dead: [1, 3, 4, 5], more: { nodeId: 2 } }
  t.match(judge(day).attention[0]?.message, /may be working normally/)
  t.same(codesOf(day), ['no-leader null', 'unreachable 1', 'unreachable 3', 'unreachable 4'])
})

t.test('a non-voter is named if an upgrade waits only for non-voters', async t => {
  const cluster = { commandVersion: software.commandVersion - 1 }
  const delays = (day: Day): string =>
    judge({ cluster, ...day })
      .attention.filter(({ code }) => code === 'non-voter-delays-upgrade')
      .map(({ message }) => message)
      .join()
  const old = { software: { ...software, ...cluster } }
  const unknown = { software: null }
  t.match(delays({ report: old }), /node 2 .*Upgrade it, .*remove 2$/)
  t.match(delays({ report: unknown, dead: [2] }), /node 2 .*Reconnect it/)
  t.match(delays({ more: { upgradeHolders: [2] } }), /node 2 .*without upgrade.hold/)
  t.equal(delays({ report: old, more: { upgradeHolders: [1] } }), '', 'a voter holds it too')
  t.equal(delays({ report: unknown, more: { nodeId: 5 } }), '', 'seen from another branch')
  t.equal(delays({ report: unknown, dead: [2], cluster: software }), '', 'already finalised')
})

t.test('an absent non-voter is named while a secret rotation waits for it', async t => {
  const swapped = { main: 'B', also: 'A', inUse: 'A' }
  for (const [report, dead, isNamed] of [
    [swapped, [2], true],
    [swapped, [], false],
    [{ main: 'A', inUse: 'A' }, [2], false],
    [{ ...swapped, inUse: 'B', retired: 'A' }, [2], false],
  ] as const) {
    const secrets = IDS.map(nodeId => ({
      nodeId,
      isConnected: nodeId !== 2,
      report: nodeId === 2 ? null : report,
    }))
    t.equal(codesOf({ dead, more: { secrets } }).includes('non-voter-delays-secret 2'), isNamed)
  }
})

/** Node 1 examines these nodes. The non-voters' clocks are an hour behind. */
function examine(nodeIds: readonly number[], outgoing: string): Promise<MemberReport[]> {
  const links = nodeIds.slice(1).map(nodeId => ({ nodeId, outgoing, incoming: 'up' }))
  const service = {
    cluster: { nodeId: 1, msSinceHeardFrom: () => 2_000, softwareVersionOf: () => software },
    internal: { gateway: { peerLinks: () => links } },
    memberFacts: async (ids: readonly number[]) =>
      new Map(ids.map(id => [id, { clockAheadMs: NON_VOTERS.includes(id) ? -3_600_000 : 0 }])),
  } as unknown as Service
  return examineMembers(service, nodeIds, NON_VOTERS)
}

t.test("the non-voters' clocks do not outvote a voter's", async t => {
  const reports = await examine([1, 2, 5], 'up')
  t.same(
    reports.map(({ clockOffsetMs }) => clockOffsetMs),
    [0, -3_600_000, -3_600_000],
  )
})

t.test('a voter whose link has just failed is still asked, but a non-voter is not', async t => {
  const reports = await examine([1, 2, 3], 'unknown')
  t.same(
    reports.map(report => report.facts !== undefined),
    [true, false, true],
  )
})
