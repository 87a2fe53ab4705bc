// Reshaping a full network: it reads whole only the allocations that move, and its dry run leaves the main thread.

import { type Command, Ledger, type NetworkCommand } from '../../../src/ledger/index.js'
import type { PreviewQuestion } from '../../../src/store/dry-run/preview.js'
import { openSqliteRows } from '../../ledger/open-sqlite-rows.js'
import { allocate, network, World } from '../../ledger/world.js'
import { zone } from '../../ledger/zone-commands.js'
import { t } from '../../support/tap.js'
import { EntryMaker, genesis, openStore, START_MS, temporaryDirectory } from '../support.js'

t.setTimeout(300_000)

const HOSTS = 1200
const hosts = (from: number): Command => ({
  type: 'transaction',
  steps: Array.from({ length: 400 }, (_, n) =>
    allocate(1, { count: 1 }, { hostname: `h-${from + n}` }),
  ),
})
const SETUP: readonly Command[] = [
  network('10.0.0.0/20'),
  zone('corp.example', { networks: ['10.0.0.0/20'] }),
  ...[0, 400, 800].map(hosts),
  network('10.0.16.0/20'),
  allocate(2, { count: 1 }, { hostname: 'beside' }),
  network('10.0.15.0/24'),
  allocate(3, { count: 1 }, { hostname: 'inside' }),
  network('10.9.0.0/24'),
  { type: 'vrf.create', name: 'guest', description: null },
]
const target = { id: 1, ifRevision: null }
const GROW: NetworkCommand = {
  type: 'network.resize',
  ...target,
  cidr: '10.0.0.0/18',
  carry: ['zones'],
}
const SHRINK: NetworkCommand = { type: 'network.resize', ...target, cidr: '10.0.0.0/22' }
const SPLIT: NetworkCommand = { type: 'network.split', ...target, prefixLength: 21 }
const MERGE: NetworkCommand = { type: 'network.merge', ...target, others: [2] }
const MOVE: NetworkCommand = { type: 'network.move', ...target, vrf: 'guest' }
const HAND_OVER: NetworkCommand = {
  type: 'network.delete',
  id: 3,
  ifRevision: null,
  toParent: true,
}

t.test('only the allocations that move, or that a refusal names, are read whole', async t => {
  const table = [
    [GROW, true, 0],
    [SHRINK, false, 1],
    [SPLIT, true, 0],
    [MERGE, true, 1],
    [HAND_OVER, true, 1],
  ] as const
  for (const [command, isAccepted, wholeCount] of table) {
    const world = new World(false)
    const { rows, close } = openSqliteRows()
    const ledger = new Ledger(rows)
    const run = (command: Command) => {
      const request = world.request(command)
      return [world.apply(request), ledger.execute(request, world)] as const
    }
    for (const step of [genesis, ...SETUP]) run(step)
    const claimsIn = rows.claimsIn.bind(rows)
    const readIds = new Set<number>()
    rows.claimsIn = (...query) => {
      const claims = claimsIn(...query)
      for (const { id } of claims) readIds.add(id)
      return claims
    }
    const [oneByOne, inStretches] = run(command)
    t.strictSame(inStretches, oneByOne, command.type)
    t.equal(inStretches.ok, isAccepted, command.type)
    t.equal(readIds.size, wholeCount, command.type)
    t.strictSame(ledger.figures(1), world.ledger.figures(1), command.type)
    t.equal(ledger.claimCount(1, 'address'), world.ledger.claimCount(1, 'address'), command.type)
    close()
  }
})

function questionOf(command: NetworkCommand): PreviewQuestion {
  const origin = { actor: 'system', clientAddress: null, userAgent: null }
  return { command, effectsOf: command, origin, principal: null, nowMs: START_MS }
}

t.test('a long dry run gives the same answer, without the ledger of the main thread', async t => {
  t.setTimeout(280_000)
  const store = await openStore(t, temporaryDirectory(t))
  const entries = new EntryMaker()
  store.apply([genesis, ...SETUP].map(command => entries.command(command, { version: 17 })))
  const { plan } = store.reads
  const preview = plan.preview.bind(plan)
  let mainCount = 0
  plan.preview = (...question) => {
    mainCount++
    return preview(...question)
  }
  const ask = (command: NetworkCommand, signal = new AbortController().signal) =>
    store.preview(questionOf(command), signal)
  for (const command of [SPLIT, MERGE, HAND_OVER])
    t.ok(plan.isLongPreview(command, null), command.type)
  const commands = [GROW, SHRINK, MOVE]
  const answers = await Promise.all(commands.map(command => ask(command)))
  t.match(answers[commands.indexOf(MOVE)]?.effects, {
    impact: { names: { vanish: { count: HOSTS + 1 } } },
  })
  t.equal(mainCount, 0)

  const short = await ask({ ...GROW, id: 4, cidr: '10.9.0.0/23' })
  t.match(short.effects, { changed: [{ prefixLength: 23 }] })
  t.equal(mainCount, 1, 'a short one needs no worker')

  plan.isLongPreview = () => false
  t.strictSame(answers, await Promise.all(commands.map(command => ask(command))))
  plan.isLongPreview = () => true

  const gone = new AbortController()
  const abandoned = ask(GROW, gone.signal)
  setImmediate(() => gone.abort(new Error('the client is gone')))
  await t.rejects(abandoned, /the client is gone/)
  const interrupted = t.rejects(ask(GROW), /has ended/)
  await new Promise(setImmediate)
  await store.close()
  await interrupted
})

t.test('a rule that throws in a preview leaves the state as it was', async t => {
  const store = await openStore(t, temporaryDirectory(t))
  const entries = new EntryMaker()
  store.apply([genesis, network('10.0.0.0/24')].map(command => entries.command(command)))
  const step = { ...network('10.1.0.0/24') } as NetworkCommand
  // The second step has no fields, so its rule throws after the first has written.
  const command = { type: 'transaction', steps: [step, { type: 'network.create' }] } as Command
  await t.rejects(store.preview({ ...questionOf(step), command }, new AbortController().signal))
  t.equal(store.reads.network(2), null)
  store.apply([entries.command(network('10.1.0.0/25'))])
  t.match([store.reads.network(1), store.reads.network(2)], [{ id: 1 }, { prefixLength: 25 }])
})
