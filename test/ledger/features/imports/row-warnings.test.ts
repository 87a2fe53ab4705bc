// The warnings that the steps of an import give, in its rehearsal, when it is applied and when it is undone.
import {
  COMMAND_VERSION,
  type Command,
  type ImportCommand,
  ImportRehearsal,
  type RowWarning,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { importOf, removal } from '../../source-commands.js'
import { network } from '../../world.js'
import { record, rename, zone } from '../../zone-commands.js'
import { hostStep, SourceWorld } from '../sources/source-world.js'

function named(ip: string, hostname: string): ImportCommand {
  return { ...hostStep(ip), hostname } as ImportCommand
}

/** The source `aws` owns host 1, which is web at 10.0.0.5, and host 2, which is db at 10.0.0.6. */
function worldWith(commands: readonly Command[], version = COMMAND_VERSION): SourceWorld {
  const world = new SourceWorld(true, version)
  world.result(network('10.0.0.0/16', { tags: ['status=deprecated'] }))
  world.result(zone('corp.example', { networks: ['10.0.0.0/8'] }))
  world.sync([named('10.0.0.5', 'web'), named('10.0.0.6', 'db')])
  for (const command of commands) world.result(command)
  return world
}

function words(rows: readonly RowWarning[] = []): string[] {
  return rows.map(([row, { code }]) => `${row} ${code}`)
}

function rehearsed(world: SourceWorld, steps: readonly ImportCommand[]): string[] {
  const caller = { actor: 'alice', userId: null, narrowing: null, source: 'aws' }
  const terms = { ...caller, version: 1, timeMs: world.timeMs }
  let rows: RowWarning[] = []
  world.rows.atomically(() => {
    const rehearsal = ImportRehearsal.open(world.rows, world.rows.image(), terms, world.revision)
    rehearsal.run(importOf('', steps).steps)
    rows = rehearsal
      .run(null)
      .flatMap(one => (one.result === 'warns' ? [[one.row, one.warning] as const] : []))
    return false
  })
  return words(rows)
}

function applied(world: SourceWorld, steps: readonly ImportCommand[]): string[] {
  world.sync(steps)
  return words(world.finish(world.lastUid).warnings?.rows)
}

const alias = record('www', 'CNAME', 'web')
const mail = record('@', 'MX', '10 db')
const pointer = record('old', 'A', '10.0.0.5')
const removeWeb = (world: SourceWorld): ImportCommand => removal('allocation', world.hostRow(1))

type Case = [before: Command[], steps: (world: SourceWorld) => ImportCommand[], warnings: string[]]
const cases: Record<string, Case> = {
  'a host in a deprecated network': [[], () => [named('10.0.0.7', 'app')], []],
  'a removal': [
    [pointer, alias],
    world => [hostStep('10.0.0.7'), removeWeb(world)],
    ['1 record-left-behind', '1 cname-left-behind'],
  ],
  'two renames': [
    [alias, mail],
    () => [rename(1, 'web-2'), rename(2, 'db-2')],
    ['0 cname-left-behind', '1 target-left-behind'],
  ],
  'a swap of names': [[alias, mail], () => [rename(1, 'db'), rename(2, 'web')], []],
  'a name that a later row publishes again': [
    [alias],
    world => [removeWeb(world), named('10.0.0.7', 'web')],
    [],
  ],
  'a shared name': [[], () => [named('10.0.0.7', 'web')], ['0 name-shared']],
  'a refused step': [[pointer], () => [named('10.0.0.5', 'db')], []],
}

t.test('the rehearsal and the import give each row the same warnings', async t => {
  for (const [name, [before, stepsIn, expected]] of Object.entries(cases)) {
    const world = worldWith(before)
    const steps = stepsIn(world)
    t.same(rehearsed(world, steps), expected, `${name}, rehearsed`)
    t.same(applied(world, steps), expected, name)
  }
})

t.test('an undo warns of the records that it leaves behind, but not of its own', async t => {
  const world = worldWith([])
  const steps = [record('shop', 'CNAME', 'app'), named('10.0.0.7', 'app'), named('10.0.0.8', 'mx')]
  t.same(applied(world, steps), [])
  world.result(record('@', 'MX', '10 mx'))
  t.same(world.undo(), [])
  const { warnings } = world.finish(world.lastUid)
  t.same([warnings?.isUndo, words(warnings?.rows)], [true, ['2 target-left-behind']])
})

t.test('an import keeps a limited number of warnings', async t => {
  const ips = Array.from({ length: 520 }, (_, at) => `10.0.${1 + (at >> 8)}.${at & 255}`)
  const steps = ips.map((ip, at) => named(ip, `h${at >> 1}`))
  const world = worldWith(ips.map(ip => record(`r${ip.replaceAll('.', '-')}`, 'A', ip)))
  const warnings = applied(world, steps)
  t.equal(warnings.length, 501)
  t.match(warnings.at(-1), /too-many-warnings/)
})

t.test('an import of command version 20 stores no warnings', async t => {
  const world = worldWith([pointer, alias], 20)
  world.sync([removeWeb(world)])
  t.same(world.finish(world.lastUid), { refused: [], same: [], kept: [] })
})
