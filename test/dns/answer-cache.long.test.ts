// A kept answer equals a new one byte for byte, whatever is applied meanwhile, and a change forgets few others.
import dnsPacket, { type Packet } from 'dns-packet'
import type { Test } from 'tap'
import { AnswerCache } from '../../src/dns/answer-cache.js'
import { resolve } from '../../src/dns/resolve.js'
import { encodeReply, readAnyQuery, readQuery, udpBytesMax } from '../../src/dns/wire.js'
import { COMMAND_VERSION, type Command, DEFAULT_DHCP_SCOPE } from '../../src/ledger/index.js'
import type { Store } from '../../src/store/index.js'
import { lease } from '../ledger/dhcp-commands.js'
import { merge, move, split, vrf } from '../ledger/reshaping.js'
import { allocate, expire, network, release, restore } from '../ledger/world.js'
import {
  deleteRecord,
  deleteZone,
  editZone,
  record,
  rename,
  zone,
} from '../ledger/zone-commands.js'
import { EntryMaker, genesis, openStore, temporaryDirectory } from '../store/support.js'
import { cases, isDeep } from '../support/depth.js'
import { plantBugFor } from '../support/planted-bug.js'
import { seededRandom } from '../support/seeded-random.js'
import { t } from '../support/tap.js'

const SEEDS = Number(process.env.IPAM_CACHE_SEEDS ?? cases(2))
const ROUNDS = cases(250)
const REFUSED = { rcode: 'REFUSED' } as const
const START: readonly Command[] = [
  genesis,
  network('10.0.0.0/24'),
  network('2001:db8::/120'),
  vrf('blue'),
  zone('corp.example', { networks: ['10.0.0.0/8', '2001:db8::/64'] }),
  zone('10.in-addr.arpa'),
  record('alias', 'CNAME', 'next'),
  record('next', 'CNAME', 'a'),
  record('*.w', 'CNAME', 'b'),
]
const named = (hostname: string | null, networkId = 1, ttlMs: number | null = null) =>
  allocate(networkId, { count: 1 }, { hostname, ttlMs })
const prune = (changesMax: number): Command => {
  const idempotency = { idempotencyBeforeMs: 0, idempotencyMax: null }
  return { type: 'prune', changesBeforeMs: 0, changesMax, ...idempotency, rowsMax: 1000 }
}

async function start(t: Test, { cache = new AnswerCache(), isOnDisk = false } = {}) {
  const log = new EntryMaker()
  const directories = [1, 2].map(() => (isOnDisk ? temporaryDirectory(t) : ':memory:'))
  const [store, leader] = (await Promise.all(directories.map(at => openStore(t, at)))) as [
    Store,
    Store,
  ]
  const succeeded = new Set<string>()
  let areOk: boolean[] = []
  leader.onApplied(requests => areOk.push(...requests.map(({ outcome }) => outcome.ok)))
  const apply = async (commands: readonly Command[], bySnapshot = false): Promise<void> => {
    const entries = commands.map(command => log.command(command, { version: COMMAND_VERSION }))
    areOk = []
    await leader.apply(entries)
    for (const [n, { type }] of commands.entries()) if (areOk[n]) succeeded.add(type)
    if (!bySnapshot) return store.apply(entries)
    const source = await leader.take(leader.appliedIndex())
    const sink = await store.receive(source.header)
    await sink.write(await source.read(0, source.header.bytes))
    await sink.finish()
    source.release()
    await store.install(source.header.mark)
  }
  /** @throws if a kept answer is not what the library's reading and the state give now */
  const isKept = (name: string, type = 'A', more: object = {}): boolean => {
    const bytes = dnsPacket.encode({ questions: [{ name, type }], ...more } as Packet)
    const [query, slow, { reads }] = [readQuery(bytes), readAnyQuery(bytes), store]
    const kept = cache.get(query, store)
    const found = reads.zones().longestFor(slow.name)
    const reply = found ? resolve(slow, { reads, zone: found, isStale: false }) : REFUSED
    const message = encodeReply(slow, reply, udpBytesMax(slow))
    if (kept === null) cache.put(query, reply, message)
    else if (!kept.equals(message))
      throw new Error(
        `${name} ${type}: ${JSON.stringify([kept, message].map(each => dnsPacket.decode(each)))}`,
      )
    return kept !== null
  }
  await apply(START)
  return { apply, isKept, succeeded }
}

for (let seed = 1; seed <= SEEDS; seed++)
  t.test(`kept answers equal new ones while random commands run: seed ${seed}`, async t => {
    plantBugFor(t, 'boom')
    const { apply, isKept, succeeded } = await start(t)
    const [range, scope] = [
      { first: '10.0.1.1', last: '10.0.1.9' },
      { ...DEFAULT_DHCP_SCOPE, rangeIds: [1] },
    ]
    await apply([
      network('10.0.1.0/24'),
      { type: 'range.create', networkId: 3, vrf: '', outside: false, ...range, details: {} },
      { type: 'dhcp.set', networkId: 3, scope, takeOver: false },
    ])
    const random = seededRandom(seed)
    const below = (limit: number) => Math.floor(random() * limit)
    const pick = <T>(items: readonly T[]) => items[below(items.length)] as T
    const labels = ['a', 'b', 'c', 'eu', 'x.eu', 'x.w', 'y.x.w', 'z.y.x.w', 'p.q', 'q']
    const host = () => pick([null, 'a', 'b', 'C', ...labels.map(label => `${label}.corp.example`)])
    let count = 0
    const id = () => Math.max(1, count - below(8))
    const counted = (command: Command) => {
      count += 1
      return command
    }
    const often: (() => Command)[] = [
      () => counted(named(host(), pick([1, 1, 2]), pick([null, 1000]))),
      () => ({ ...named(host()), facts: { unpublished: true } }),
      () =>
        lease(below(3), `10.0.1.${1 + below(3)}`, {
          networkId: 3,
          hostname: pick(['a', 'b', 'c']),
        }),
      ...Array(3).fill(() => release(1 + below(count + 1))),
      ...Array(2).fill(() => rename(1 + below(count + 1), pick([host(), null]))),
      () => restore(id()),
      () => expire(),
      () => ({ type: 'bulk', steps: [named(host()), release(99_999)] }) as Command,
    ]
    const seldom: (() => Command)[] = [
      () => record(pick([...labels, '*', '*.q']), 'A', '192.0.2.1'),
      () => record(pick(labels), 'CNAME', `${pick(labels)}.corp.example`),
      () => record(pick([...labels, 'p.q']), pick(['TXT', 'NS']), 'ns.example.'),
      () => deleteRecord(4 + below(6)),
      () => deleteRecord(4 + below(6)),
      () => editZone('corp.example', pick([{ ttl: 1 + below(99) }, { serial: below(99) }])),
      () => zone('eu.corp.example', { networks: ['10.0.0.0/29'] }),
      () => deleteZone('eu.corp.example'),
      () => move(pick([1, 2]), pick(['blue', 'default', 'default'])),
      () => pick([network('10.0.0.0/29'), split(4, 30), merge(5, 6)]),
      () => named('boom'),
      () => prune(1),
    ]
    const questions = [
      ...[...labels, 'alias', 'w', 'n.w', 'n.x.w', 'n.q'].map(label => `${label}.corp.example`),
      'corp.example',
    ].flatMap(name => ['A', 'AAAA'].map(type => [name, type] as const))
    for (const last of ['1.0', '2.0', '3.0', '4.0', '7.0', '8.0', '9.0', '1.1', '2.1'])
      questions.push([`${last}.0.10.in-addr.arpa`, 'PTR'])
    const forms = [null, 0, 0x8000].map(flags => ({
      additionals: flags === null ? [] : [{ type: 'OPT', name: '.', flags }],
    }))
    let [keptCount, askedCount] = [0, 0]
    for (let round = 1; round <= ROUNDS; round++) {
      const commands = Array.from({ length: 1 + below(3) }, () =>
        pick(below(12) ? often : seldom)(),
      )
      await apply(commands, round % 100 === 0)
      for (const [name, type] of questions) {
        const more = {
          id: below(65_536),
          flags: below(8) ? 0x100 : 0,
          ...(below(4) ? forms[1] : pick(forms)),
        }
        keptCount += Number(isKept(pick([name, name.toUpperCase()]), type, more))
        askedCount += 1
      }
    }
    t.ok(keptCount > 0)
    if (!isDeep) return
    t.ok(keptCount > askedCount / 3, `${keptCount} of ${askedCount} were kept`)
    t.ok(succeeded.size >= 12, [...succeeded].join(' '))
  })

t.test('what a change forgets', async t => {
  const { apply, isKept } = await start(t, { isOnDisk: true })
  const names = ['a', 'alias', 'b', 'n.w', 'n.x.w', 'q', 'none'].map(
    label => `${label}.corp.example`,
  )
  const forgotten = () => [
    ...names.filter(name => !isKept(name)).map(name => name.replace('.corp.example', '')),
    ...[1, 2].filter(last => !isKept(`${last}.0.0.10.in-addr.arpa`, 'PTR')),
  ]
  const all = forgotten()
  const forward = all.slice(0, -2)
  t.equal(all.length, 9)
  plantBugFor(t, 'boom')
  const many = (hostname: string | null) => Array(1001).fill(named(hostname, 3))
  const steps: [string, Command[], (string | number)[]][] = [
    ['a name, its aliases and its PTR', [named('a')], ['a', 'alias', 1]],
    ['the target of a wildcard', [named('b')], ['b', 'n.w', 'n.x.w', 2]],
    ['a name that hides a wildcard', [named('y.x.w.corp.example')], ['n.w', 'n.x.w']],
    ['a name above the new one', [named('p.q.corp.example')], ['q']],
    ['no denial, although the serial rises', [named('other')], []],
    ['nothing for an unpublished name', [{ ...named('none'), facts: { unpublished: true } }], []],
    ['the old name and the new', [rename(1, 'none')], ['a', 'alias', 'none', 1]],
    ['nothing for the record of another name', [record('t', 'TXT', 'x')], []],
    ['the name of a record, and its aliases', [record('a', 'TXT', 'x')], ['a', 'alias']],
    ['a name above a record', [record('p.q', 'TXT', 'x')], ['q']],
    ['the zone of a delegation', [record('t', 'NS', 'ns.example.')], forward],
    ['reverse zones for a network', [network('10.1.0.0/16')], [1, 2]],
    ['nothing for many changes without names', many(null), []],
    ['the zones of too many changes', [rename(1, 'a'), ...many(null)], all],
    [
      'the zones whose history is gone',
      [rename(1, 'b'), named(null), prune(1), prune(1), prune(1)],
      all,
    ],
    ['everything after a throw', [named('boom')], all],
  ]
  for (const [what, commands, expected] of steps) {
    await apply(commands)
    t.strictSame(forgotten(), expected, what)
  }
  await apply([named(null)], true)
  t.strictSame(forgotten(), all, 'everything after a snapshot')
})

t.test('the oldest answers make room, and long ones are not kept', async t => {
  const { apply, isKept } = await start(t, { cache: new AnswerCache(2000) })
  for (let n = 0; n < 100; n++) isKept(`h${n}.corp.example`)
  t.strictSame(
    [99, 95, 80, 0].map(n => isKept(`h${n}.corp.example`)),
    [true, true, false, false],
  )
  await apply(Array(40).fill(named('many')))
  const large = { additionals: [{ type: 'OPT', name: '.', udpPayloadSize: 1232 }] }
  for (const more of [{}, {}, large, large]) t.notOk(isKept('many.corp.example', 'A', more))
})
