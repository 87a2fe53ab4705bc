// How a cluster is judged: who answers, how many voters may fail, and what needs attention.

import type { LinkState } from '../../../src/gateway/index.js'
import {
  type ClusterIdentity,
  COMMAND_VERSION,
  unknownAddressOf,
} from '../../../src/ledger/index.js'
import { connectionErrorOf } from '../../../src/service/cluster/connection-error.js'
import { examineMembers } from '../../../src/service/cluster/examine.js'
import type { Examination, MemberReport } from '../../../src/service/cluster/health.js'
import type { Service } from '../../../src/service/index.js'
import { t } from '../../support/tap.js'
import { DAY_MS, type Day, facts, health, NOW_MS, software } from './examined-cluster.js'

t.test('the failures that a cluster bears count only voters that can store a write', async t => {
  const rows: readonly (readonly [Day, boolean, number])[] = [
    [{ voters: [1] }, true, 0],
    [{ voters: [1, 2] }, true, 0],
    [{ voters: [1, 2], learners: [3] }, true, 0],
    [{}, true, 1],
    [{ learners: [4], dead: [4] }, true, 1],
    [{ dead: [3] }, true, 0],
    [{ progress: { isDiskStuck: true } }, true, 0],
    [{ progress: { match: 4999, waitMs: 10_000 } }, true, 0],
    [{ progress: { match: 4999, waitMs: 6_000 } }, true, 1],
    [{ voters: [1, 2, 3, 4] }, true, 1],
    [{ voters: [1, 2, 3, 4, 5], dead: [5] }, true, 1],
    [{ leader: { votersOutgoing: [1] } }, true, 0],
    [{ dead: [2, 3], leader: null }, false, 0],
    [{ more: { isRemoved: true } }, false, 0],
  ]
  for (const [day, hasMajority, failuresTolerated] of rows)
    t.has(health(day), { hasMajority, failuresTolerated }, JSON.stringify(day))
})

t.test('each trouble is named once, with its node and its cure', async t => {
  const withFacts = (more: object): Day => ({ report: { facts: { ...facts, ...more } } })
  const withEnd = (more: object): Day => {
    const end = {
      kind: 'ca',
      file: 'ca.pem',
      endMs: NOW_MS - 3 * DAY_MS,
      isForPeers: true,
      ...more,
    }
    return withFacts({ certificateEndMs: end.endMs, certificateEnds: [end] })
  }
  const heldFor = (days: number): Day => ({
    ...withFacts({ heldSinceMs: NOW_MS - days * DAY_MS }),
    cluster: { commandVersion: COMMAND_VERSION - 1 },
    more: { upgradeHolders: [2] },
  })
  const alone = { leader: null, dead: [1, 3] }
  const missingAndEnded = [/^unreachable 1/, /^unreachable 3/, /^certificate 2/]
  const leaving = { nodeId: 2, leaving: true } as ClusterIdentity['members'][number]
  const invited = { nodeId: 4, invited: true, dataUuid: null } as ClusterIdentity['members'][number]
  const membership = { voters: [1, 2, 3], votersOutgoing: [] }
  const raft = { membership, conflicts: new Map([[2, 'forgot']]) } as unknown as Examination['raft']
  const rows: readonly (readonly [Day, ...RegExp[]])[] = [
    [{}],
    [{ dead: [2] }, /^unreachable 2 .*Start it.*invite --replace 2$/],
    [{ dead: [2], more: { canInvite: false } }, /ipam cluster replace 2 NEW-ID/],
    [{ progress: { active: false } }, /^unreachable 2 .*runs, but does not answer the leader/],
    [{ leader: null }, /^no-leader null .*election/],
    [{ leader: null, dead: [2, 3] }, /^no-leader .*recover/, /^unreachable 2/, /^unreachable 3/],
    [{ dead: [2], more: { raft } }, /^history-conflict 2 .*put back/],
    [{ progress: { match: 4990 } }],
    [
      { learners: [4], dead: [4], cluster: { members: [invited] } },
      /^change-held 4 .*not connected yet/,
    ],
    [withFacts({ canServe: false }), /^not-serving 2 .*readyz/],
    [{ progress: { cannotServe: true } }, /^not-serving 2 /],
    [{ progress: { match: 100 } }, /^lagging 2 .*4900 entries/],
    [{ dead: [3], cluster: { members: [leaving] } }, /^unreachable 3/, /^change-held 2 .*leave/],
    [{ report: { software: { ...software, commandVersion: 14 } } }, /^mixed-versions .*14\) on 2/],
    [{ report: { clockOffsetMs: 300 } }],
    [{ report: { clockOffsetMs: -5000 } }, /^clock 2 .*5 s behind/],
    [{ leader: { clocksAheadMs: 3 * DAY_MS } }, /^clock null .*3 d ahead/],
    [withFacts({ diskUsedBytes: 19e9 }), /^disk 2 .*95 % full/],
    [withFacts({ diskRoomBytes: 1e6 }), /^disk 2 .*room for 1 MB/],
    [withFacts({ diskUsedBytes: 900e9, diskTotalBytes: 1000e9 })],
    [withFacts({ comparisonFailures: 2 })],
    [withFacts({ comparisonFailures: 3 }), /^comparison-failing 2 3 attempts in a row/],
    [withFacts({ isHistoryDamaged: true }), /^damaged 2 The history of node 2/],
    [withFacts({ diskSlow: true }), /^slow-disk 2 .*is slow/],
    [withFacts({ diskSlow: false, fsyncMs: 300 })],
    [withFacts({ isStateDamaged: true }), /^damaged 2 .*acknowledged writes may be missing/],
    [withFacts({ certificateEndMs: NOW_MS + 30 * DAY_MS })],
    [withFacts({ certificateEndMs: NOW_MS + 3 * DAY_MS }), /^certificate 2 .*ends in 3 d/],
    [withFacts({ certificateEndMs: NOW_MS - 3 * DAY_MS }), /^certificate 2 .*ended 3 d ago/],
    [withEnd({ endMs: NOW_MS + 30 * DAY_MS })],
    [withEnd({}), /^certificate 2 The CA of node 2 \(ca\.pem\) ended 3 d ago.*on every node/],
    [withEnd({ kind: 'provider-ca' }), /^certificate 2 .*restart the node/],
    [{ ...withEnd({}), ...alone }, /^no-leader .*refuse each other/, ...missingAndEnded],
    [
      { ...withEnd({ isForPeers: false }), ...alone },
      /restore network connectivity/,
      ...missingAndEnded,
    ],
    [
      { ...withEnd({ endMs: NOW_MS + DAY_MS }), ...alone },
      /restore network connectivity/,
      ...missingAndEnded,
    ],
    [
      withFacts({ dnsWaiting: [['10.0.0.9:53', 'EADDRNOTAVAIL']] }),
      /^dns-address 2 .*10.0.0.9:53.*ipv4.ip_nonlocal_bind/,
    ],
    [withFacts({ dnsWaiting: [['[fd00::9]:53', 'EADDRNOTAVAIL']] }), /ipv6.ip_nonlocal_bind/],
    [withFacts({ dnsWaiting: [['10.0.0.9:53', 'EACCES']] }), /^dns-address 2 .*EACCES.*Its log/],
    [{ cluster: { isUnconfirmed: true } }, /^data-unconfirmed null .*ipam cluster confirm-data/],
    [{ cluster: { effects: 'off' } }, /^effects-off null .*ipam effects on/],
    [{ more: { setAside: [{ kind: 'number', id: 7, revision: 1 }] } }, /^rule-failed .*number 7/],
    [withFacts({ keyLifeMs: 480_000 })],
    [{ ...withFacts({ keyLifeMs: 3_600_000 }), leader: { leaderId: 2 } }],
    [
      { ...withFacts({ keyLifeMs: 480_000 }), leader: { leaderId: 2 } },
      /^keys-dropped null .*only 8 min.*idempotency.keys_max/,
    ],
    [heldFor(6)],
    [heldFor(8), /^upgrade-held null .*8 d by upgrade.hold on node 2/],
    [{ ...heldFor(8), cluster: { commandVersion: COMMAND_VERSION } }],
    [
      { ...withFacts({ tooOldIds: [3] }), leader: { leaderId: 2 } },
      /^too-old 3 .*1.0.0 cannot open. Upgrade it next/,
    ],
    [{ dead: [2], more: { isRemoved: true } }, /^removed null/],
  ]
  for (const [day, ...expected] of rows) {
    const found = health(day).attention.map(one => `${one.code} ${one.nodeId} ${one.message}`)
    t.equal(found.length, expected.length, JSON.stringify(day), { found })
    t.match(found, expected)
  }
})

t.test('a node whose main thread is stalled is named, and is not blamed for its lag', async t => {
  const notice = { cannotServe: true, isStalled: true }
  const stalled = { report: { facts: undefined }, progress: notice }
  const named = /^not-serving Node 2 .*main thread is stalled.*this process stalled/
  const cluster = { members: [{ nodeId: 2, nonVoting: true }] as never }
  const rows: readonly (readonly [Day, boolean | null, ...RegExp[]])[] = [
    [stalled, true, named],
    [{ ...stalled, progress: { ...notice, match: 100, waitMs: 20_000 } }, true, named],
    [{ ...stalled, voters: [1], learners: [2], cluster }, true, /^non-voter-not-serving .*stalled/],
    [{ ...stalled, dead: [2] }, null, /^unreachable/],
    [{ progress: notice, report: { facts: { ...facts, canServe: true } } }, false],
    [{ report: { facts: undefined } }, null],
  ]
  for (const [day, isStalled, ...expected] of rows) {
    const judged = health(day)
    const found = judged.attention.map(({ code, message }) => `${code} ${message}`)
    t.same([judged.stalled.get(2), found.length], [isStalled, expected.length], JSON.stringify(day))
    t.match(found, expected)
  }
})

t.test('a follower that was last heard at its ping is asked; one long silent is not', async t => {
  const silentMs = new Map([
    [2, 4_900],
    [3, 4_900],
    [4, 60_000],
  ])
  let asked: readonly number[] = []
  const service = {
    cluster: {
      nodeId: 1,
      msSinceHeardFrom: (nodeId: number) => silentMs.get(nodeId) ?? null,
      softwareVersionOf: () => software,
    },
    internal: { gateway: {} },
    memberFacts: async (nodeIds: readonly number[]) => {
      asked = nodeIds
      return new Map([1, 2].map(nodeId => [nodeId, facts]))
    },
  } as unknown as Service
  const reports = await examineMembers(service, [1, 2, 3, 4, 5])
  t.same(asked, [1, 2, 3])
  t.same(
    reports.map(({ answers }) => answers),
    [true, true, false, false, false],
  )
})

t.test('without a majority, the status says what to write if the nodes have moved', async t => {
  const [first] = health({ dead: [2, 3], leader: null }).attention
  t.match(first, { code: 'no-leader', message: /moved, list all members .* every cluster\.yaml/ })
})

t.test('members that disagree on sign-in need attention; an older one does not', async t => {
  const attentionWith = (...modes: (string | null)[]) => {
    const reports = modes.map((mode, at) => ({
      nodeId: at + 1,
      answers: true,
      facts: { ...facts, ...(mode !== null && { signIn: [['auth.core', mode] as const] }) },
      clockOffsetMs: 0,
      software,
    }))
    return health({ more: { reports } }).attention
  }
  t.same(attentionWith('open', null, 'open'), [])
  t.match(attentionWith('open', 'required', 'open'), [
    { code: 'sign-in', message: 'auth.core (open on 1, 3; required on 2)' },
  ])
})

type Network = Day & {
  /** Such as `2>3`, for the link from node 2 to node 3. */
  readonly down: readonly string[]
  /** Nodes whose release reports no links. */
  readonly old?: readonly number[]
  readonly justStarted?: number
}

function healthOfNetwork({ down, old = [], justStarted, ...day }: Network) {
  const ids = [...(day.voters ?? [1, 2, 3]), ...(day.learners ?? [])]
  const reports = ids.map(own => {
    const broken = own === justStarted ? 'unknown' : 'down'
    const state = (link: string): LinkState => (down.includes(link) ? broken : 'up')
    const links = ids
      .filter(id => id !== own)
      .map(nodeId => ({
        nodeId,
        outgoing: state(`${own}>${nodeId}`),
        incoming: state(`${nodeId}>${own}`),
        roundTripMs: 20,
      }))
    const answers = !day.dead?.includes(own)
    const told = old.includes(own) ? facts : { ...facts, links }
    return { nodeId: own, answers, facts: answers ? told : undefined, clockOffsetMs: 0, software }
  })
  return health({ ...day, more: { reports } })
}

t.test('a broken link is named and lowers the tolerance; an unknown one does neither', async t => {
  const leaving = { nodeId: 3, leaving: true } as ClusterIdentity['members'][number]
  const rows: readonly (readonly [Network, number, ...string[]])[] = [
    [{ down: [] }, 1],
    [{ down: ['2>3'] }, 0, 'link-down 2'],
    [{ down: ['2>3', '3>2'] }, 0, 'link-down 2', 'link-down 3'],
    [{ down: ['2>3'], old: [2] }, 0, 'link-down 2'],
    [{ down: ['2>3'], old: [2, 3] }, 1],
    [{ down: ['2>3', '3>2'], justStarted: 3 }, 1],
    [{ down: ['4>3'], learners: [4] }, 1, 'link-down 4'],
    [{ down: ['2>3'], cluster: { members: [leaving] } }, 0],
    [{ down: ['1>3', '3>1', '2>3', '3>2'], dead: [3] }, 0, 'unreachable 3'],
    [{ down: ['1>3', '3>1'], dead: [3] }, 0, 'unreachable 3'],
    [{ down: ['3>1', '3>2'], dead: [3] }, 0, 'unreachable 3', 'link-down 3'],
  ]
  for (const [network, ...expected] of rows) {
    const { hasMajority, failuresTolerated, attention } = healthOfNetwork(network)
    const items = attention.map(({ code, nodeId }) => `${code} ${nodeId}`)
    t.same([hasMajority, failuresTolerated, ...items], [true, ...expected], JSON.stringify(network))
  }
  t.same(
    healthOfNetwork({ down: [], old: [2, 3] }).links.filter(({ from }) => from === 2),
    [
      { from: 2, to: 1, state: 'up', roundTripMs: 20 },
      { from: 2, to: 3, state: 'unknown', roundTripMs: null },
    ],
  )
})

t.test(
  'in every network of five voters, the tolerance equals that found by trying all failures',
  async t => {
    const subsets = <T>(items: readonly T[]): T[][] =>
      Array.from({ length: 2 ** items.length }, (_, bits) =>
        items.filter((_, at) => (bits >> at) & 1),
      )
    const voters = [1, 2, 3, 4, 5]
    const groups = subsets(voters)
    const wrong = subsets(groups.filter(group => group.length === 2)).filter(pairs => {
      const quorums = groups.filter(
        group => group.length === 3 && !pairs.some(pair => pair.every(id => group.includes(id))),
      )
      const fatal = groups.filter(failed =>
        quorums.every(ids => ids.some(id => failed.includes(id))),
      )
      const expected = Math.max(0, Math.min(...fatal.map(failed => failed.length)) - 1)
      const down = pairs.map(pair => pair.join('>'))
      return healthOfNetwork({ voters, down }).failuresTolerated !== expected
    })
    t.same(wrong, [])
  },
)

t.test('a pause in its heartbeats does not make a serving, connected node unreachable', async t => {
  const isReachable = (canServe: boolean, outgoing: LinkState) => {
    const links = [{ nodeId: 1, outgoing, incoming: 'up', roundTripMs: 600 }] as const
    const report = { facts: { ...facts, canServe, links } }
    return health({ progress: { active: false }, report }).reachable.has(2)
  }
  t.equal(isReachable(true, 'up'), true)
  t.equal(isReachable(false, 'up'), false)
  t.equal(isReachable(true, 'unknown'), false)
})

t.test('a leader that is heard, but answers late, is reported as a slow link', async t => {
  const firstCode = (leader: Pick<MemberReport, 'answers' | 'facts'>) => {
    const membership = { voters: [1, 2], votersOutgoing: [] }
    const raft = { leaderId: 1, membership } as unknown as Examination['raft']
    const links = [{ nodeId: 1, outgoing: 'up', incoming: 'up', roundTripMs: 600 }] as const
    const own = { nodeId: 2, answers: true, facts: { ...facts, links }, clockOffsetMs: 0, software }
    const reports = [{ ...own, nodeId: 1, ...leader }, own]
    return health({ leader: null, more: { nodeId: 2, raft, reports } }).attention[0]?.code
  }
  t.equal(firstCode({ answers: true, facts: undefined }), 'slow-link')
  t.equal(firstCode({ answers: false, facts: undefined }), 'no-leader')
  t.equal(firstCode({ answers: true, facts }), 'no-leader')
})

t.test('a missing member whose address was taken needs a new one', async t => {
  const members = [{ nodeId: 2, raftAddress: unknownAddressOf(2), apiAddress: '', dataUuid: 'd' }]
  t.match(health({ dead: [2], cluster: { members } }).attention, [
    { code: 'unreachable', message: /has taken its address/ },
  ])
})

t.test('two serving followers that have no address for each other need attention', async t => {
  const up = { outgoing: 'up', incoming: 'up', roundTripMs: 1 } as const
  const reports = [[2, 3], [1], [1]].map((peers, index) => ({
    nodeId: index + 1,
    answers: true,
    facts: { ...facts, canServe: true, links: peers.map(nodeId => ({ ...up, nodeId })) },
    clockOffsetMs: 0,
    software,
  }))
  t.match(health({ more: { reports } }), {
    failuresTolerated: 0,
    attention: [{ code: 'link-down' }, { code: 'link-down' }],
  })
})

t.test('a link that is down for its host name does not blame a firewall', async t => {
  const messageFor = (code: string): string | undefined => {
    const up = { outgoing: 'up', incoming: 'up', roundTripMs: 1 } as const
    const failure = { code, address: 'ipam-3:5001', reason: 'the reason' }
    const down = { ...up, outgoing: 'down', failure } as const
    const reports = [1, 2, 3].map(from => {
      const peers = [1, 2, 3].filter(to => to !== from)
      const stateOf = (to: number) => {
        if (from === 2 && to === 3) return down
        return from === 3 && to === 2 ? ({ ...up, incoming: 'down' } as const) : up
      }
      const links = peers.map(to => ({ ...stateOf(to), nodeId: to }))
      const ownFacts = { ...facts, canServe: true, links }
      return { nodeId: from, answers: true, facts: ownFacts, clockOffsetMs: 0, software }
    })
    return health({ more: { reports } }).attention[0]?.message
  }
  t.match(messageFor('unknown-name'), /check name resolution, .*ipam-3:5001: the reason/)
  t.match(messageFor('timeout'), /check the firewalls/)
})

t.test('a follower’s refusal of an outdated node outranks the leader’s closed port', async t => {
  const reports = ['refused', 'program-too-old'].map((code, index) => {
    const failure = { code, address: 'ipam-3:5001', reason: 'the reason' }
    const down = { outgoing: 'down', incoming: 'down', roundTripMs: null } as const
    const ownFacts = { ...facts, links: [{ ...down, nodeId: 3, failure }] }
    return { nodeId: index + 1, answers: true, facts: ownFacts, clockOffsetMs: 0, software }
  })
  t.match(connectionErrorOf(3, reports, 1), { code: 'program-too-old', from: 2 })
})

t.test('a node that answers but does not keep up needs attention', async t => {
  t.match(health({ progress: { isDiskStuck: true } }).attention, [
    { code: 'stuck', nodeId: 2, message: /its disk hangs/ },
  ])
  t.match(health({ progress: { match: 4999, waitMs: 30_000 } }).attention, [
    { code: 'lagging', nodeId: 2, message: /1 entry behind.* waiting for 30 s/ },
  ])
  t.same(health({ progress: { match: 4999, waitMs: 6_000 } }).attention, [])
})
