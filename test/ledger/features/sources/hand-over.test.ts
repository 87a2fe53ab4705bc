// A source hands an entry over only to another source that lists it, and an undo takes the entry back.
import {
  ENTRY_SPANS_MAX,
  EntrySet,
  type ImportCommand,
  type SourceEntryKind,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { cloudStep, hostStep, networkStep, SourceWorld } from './source-world.js'

const KINDS: readonly SourceEntryKind[] = ['network', 'allocation', 'reservation']
const EMPTY = EntrySet.parse(null)

function handOver(kind: SourceEntryKind, toSourceId = 2): ImportCommand {
  return { type: 'source.hand-over', kind, id: 1, ifRevision: null, toSourceId }
}

function recordRun(world: SourceWorld, name: string, listed: EntrySet): void {
  const alsoListed = listed.toText()
  const run = { ...world.runOf(name), ...(alsoListed !== null && { alsoListed }) }
  world.result({ type: 'source.record-run', run })
}

/** The source aws owns one entry of each kind, and the source shop lists them all. */
function sharedWorld(): SourceWorld {
  const world = new SourceWorld()
  world.sync([networkStep('10.0.1.0/24'), hostStep('10.0.1.5'), cloudStep('10.0.1.1')])
  recordRun(world, 'shop', EMPTY.with({ network: [1], allocation: [1], reservation: [1] }))
  return world
}

function marksIn(world: SourceWorld): string[] {
  return [world.networkRow(1), world.hostRow(1), world.reservationRow(1)].map(
    ({ sourceId, missingSinceMs }) => `${sourceId} ${missingSinceMs ? 'missing' : 'listed'}`,
  )
}

t.test('a handover clears the missing mark, and its undo restores owner and mark', t => {
  const world = sharedWorld()
  world.sync([{ type: 'source.mark-missing', kind: 'allocation', id: 1, ifRevision: null }])
  t.same(world.sync(KINDS.map(kind => handOver(kind))), [])
  t.same(marksIn(world), ['2 listed', '2 listed', '2 listed'])
  t.equal(world.reservationRow(1).isCloud, true)
  recordRun(world, 'shop', EMPTY)
  t.same(world.undo(), [])
  t.same(marksIn(world), ['1 listed', '1 missing', '1 listed'])
  t.same(world.sync(KINDS.map(kind => handOver(kind))), [], 'the heir still lists them')
  t.end()
})

t.test('a handover needs the owner, and another source that lists the entry', t => {
  const world = sharedWorld()
  const refused = [{ code: 'source-cannot-hand-over', what: '10.0.1.5' }]
  t.match(world.sync([handOver('allocation')], 'third'), [{ code: 'not-owned-by-source' }])
  t.same(world.sync([handOver('allocation', 1)]), refused, 'itself')
  t.same(world.sync([handOver('allocation', 9)]), refused, 'an unknown source')
  recordRun(world, 'shop', EMPTY.with({ network: [1], allocation: [2] }))
  t.same(world.sync([handOver('allocation')]), refused, 'a source that has dropped it')
  t.same(marksIn(world), ['1 listed', '1 listed', '1 listed'])
  t.end()
})

t.test('a set of entries is compact, and loses none when it reaches its limit', t => {
  const idsUpTo = (count: number): number[] => Array.from({ length: count }, (_, id) => id + 1)
  t.equal(EMPTY.toText(), null)
  t.equal(EMPTY.with({ allocation: idsUpTo(10_000).reverse() }).toText(), ';1,7pr;')
  const few = EntrySet.parse(
    EMPTY.with({ network: [7, 3, 4] })
      .with({ network: [5, 9, 4] })
      .toText(),
  )
  t.same(
    idsUpTo(10).filter(id => few.has({ kind: 'network', id })),
    [3, 4, 5, 7, 9],
  )
  t.notOk(few.has({ kind: 'allocation', id: 3 }))

  const scattered = [...idsUpTo(ENTRY_SPANS_MAX + 2).map(id => id * 2), 2 ** 40]
  const text = EMPTY.with({ allocation: scattered }).toText() as string
  const has = (id: number): boolean => EntrySet.parse(text).has({ kind: 'allocation', id })
  t.ok(EntrySet.isText(text) && scattered.every(has))
  t.same(
    idsUpTo(ENTRY_SPANS_MAX * 3).filter(id => id % 2 === 1 && has(id)),
    [3, 5, 7],
  )
  t.end()
})
