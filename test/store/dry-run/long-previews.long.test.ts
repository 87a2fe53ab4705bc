// Reshaping a full network: it reads whole only the allocations that move, and its dry run leaves the main thread.

import {
  COMMAND_VERSION,
  type Command,
  Ledger,
  type NetworkCommand,
} from '../../../src/ledger/index.js'
import type { PreviewQuestion } from '../../../src/store/dry-run/preview.js'
import { deleteWithContents, undoDeletion } from '../../ledger/deletion-commands.js'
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
  const setUp = [genesis, ...SETUP].map(command => entries.command(command, { version: 17 }))
  store.apply(setUp)
  const stays = new AbortController().signal
  const ask = (command: NetworkCommand, signal = stays) =>
    store.previewOnCopy(questionOf(command), signal)
  for (const command of [GROW, SHRINK, MOVE, SPLIT, MERGE, HAND_OVER])
    t.equal(await store.tryPreview(questionOf(command), stays), null, command.type)
  const short = questionOf({ ...GROW, id: 4, cidr: '10.9.0.0/23' })
  t.match(await store.tryPreview(short, stays), { effects: { changed: [{ prefixLength: 23 }] } })

  const commands = [GROW, SHRINK, MOVE]
  const answers = await Promise.all(commands.map(command => ask(command)))
  t.match(answers[commands.indexOf(MOVE)]?.effects, {
    impact: { names: { vanish: { count: HOSTS + 1 } } },
  })
  const inMemory = await openStore(t, ':memory:')
  inMemory.apply(setUp)
  for (const [index, command] of commands.entries())
    t.strictSame(answers[index], await inMemory.previewOnCopy(questionOf(command), stays))

  const gone = new AbortController()
  const abandoned = ask(GROW, gone.signal)
  setImmediate(() => gone.abort(new Error('the client is gone')))
  await t.rejects(abandoned, /the client is gone/)
  const interrupted = t.rejects(ask(GROW), /has ended/)
  await new Promise(setImmediate)
  await store.close()
  await interrupted
})

t.test(
  'a large deletion and its undo are previewed on a copy, with their real outcomes',
  async t => {
    const store = await openStore(t, temporaryDirectory(t))
    const entries = new EntryMaker()
    const apply = (command: Command) =>
      store.apply([entries.command(command, { version: COMMAND_VERSION })])
    for (const command of [genesis, ...SETUP]) apply(command)
    const stays = new AbortController().signal
    const outcomes: unknown[] = []
    store.onApplied(requests => outcomes.push(...requests.map(({ outcome }) => outcome)))
    const { origin, principal, nowMs } = questionOf(GROW)
    const previewAndApply = async (asked: Pick<PreviewQuestion, 'command' | 'contentsOf'>) => {
      const question = { ...asked, origin, principal, nowMs }
      t.equal(await store.tryPreview(question, stays), null)
      const preview = await store.previewOnCopy(question, stays)
      apply(asked.command)
      const revision = store.appliedIndex()
      t.ok(preview.outcome.ok)
      t.strictSame({ ...preview.outcome, revision, originalRevision: revision }, outcomes.at(-1))
      return preview
    }
    const deletion = deleteWithContents(1)
    const { contents } = await previewAndApply({ command: deletion, contentsOf: deletion })
    t.has(contents?.counts, { networks: 2, allocations: HOSTS + 1 })
    await previewAndApply({ command: undoDeletion(store.appliedIndex()) })
  },
)

t.test('a rule that throws in a preview leaves the state as it was', async t => {
  const store = await openStore(t, temporaryDirectory(t))
  const entries = new EntryMaker()
  store.apply([genesis, network('10.0.0.0/24')].map(command => entries.command(command)))
  const step = { ...network('10.1.0.0/24') } as NetworkCommand
  // The second step has no fields, so its rule throws after the first has written.
  const command = { type: 'transaction', steps: [step, { type: 'network.create' }] } as Command
  await t.rejects(store.tryPreview({ ...questionOf(step), command }, new AbortController().signal))
  t.equal(store.reads.network(2), null)
  store.apply([entries.command(network('10.1.0.0/25'))])
  t.match([store.reads.network(1), store.reads.network(2)], [{ id: 1 }, { prefixLength: 25 }])
})
