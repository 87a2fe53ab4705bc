// A dry run ends with the refusal or the warnings of the command itself.
import { t } from '../support/tap.js'
import { startWorld } from './dry-run-world.js'

const SETUP: readonly string[] = [
  'network add 10.10.0.0/16 --site berlin',
  'network add 10.10.10.0/24',
  'network add 10.20.20.0/24 --site munich --gateway 10.20.20.1',
  'vrf add lab',
  'vrf add guest',
  'network add 10.30.0.0/24 --vrf guest',
  'allocate --ip 10.10.10.2 -H dns-1',
  'allocate --ip 10.10.10.3 -H erp-1',
  'zone add corp.example --networks 10.0.0.0/8',
  'record add corp.example erp CNAME erp-1.corp.example',
  'dhcp set 10.20.20.0/24 --range 10.20.20.100-199 --dns 10.10.10.2',
  'allocate --ip 10.20.20.9',
  'release 10.20.20.9',
  'pool create links 10.100.0.0/24',
  'team add servers',
]

/** Each is undone afterwards. */
const WARNING_CASES: { readonly [line: string]: RegExp } = {
  'release dns-1': /10\.20\.20\.0\/24/,
  'release dns-1 erp-1': /erp\.corp\.example/,
  'site delete berlin --with-contents': /10\.20\.20\.0\/24/,
  'network delete 10.10.10.0/24 --with-contents': /erp\.corp\.example/,
  'network move 10.10.10.0/24 lab --leave-zones': /corp\.example/,
  'dhcp set 10.20.20.0/24 --dns 10.20.20.177': /10\.20\.20\.177/,
}

const REFUSED_LINES: readonly string[] = [
  'vrf delete guest',
  'zone delete corp.example',
  'release alloc-3',
  'range edit 10.20.20.100 --last 10.20.21.5',
  'dhcp set 10.20.20.0/24 --range 10.20.20.150-220',
  'undo 99999',
]

t.test('previews', async t => {
  const { gateway, call, ...world } = await startWorld(t)
  const run = (line: string) => world.run(line.split(' '))
  const stateOf = () => gateway.store.scans.stateHash(new AbortController().signal)
  for (const line of SETUP) t.match(await run(line), { code: 0 }, line)

  await t.test('have the warnings of the command', async t => {
    for (const [line, expected] of Object.entries(WARNING_CASES)) {
      const before = await stateOf()
      const preview = await run(`${line} --dry-run`)
      const { warnings } = JSON.parse((await run(`${line} --dry-run --json`)).out)
      t.match((await run(`${line} --dry-run -o csv`)).out, expected, `${line} as CSV`)
      t.same(await stateOf(), before, `${line} writes nothing`)
      const done = await run(`${line} --yes`)
      t.match(preview, { code: 0, err: expected }, line)
      t.same([preview.code, preview.err], [done.code, done.err])
      t.match(JSON.stringify(warnings), expected)
      t.match(await run(`undo ${gateway.store.appliedIndex()} --yes`), { code: 0 })
    }
  })

  await t.test('have the refusal of the command', async t => {
    for (const line of REFUSED_LINES) {
      const preview = await run(`${line} --dry-run`)
      const done = await run(`${line} --yes`)
      t.same([preview.code, preview.err], [1, done.err], line)
    }
  })

  await t.test('that need their own ledger leave the memory as it is', async t => {
    for (const line of ['pool delete links', 'team delete servers'])
      for (const mode of ['--dry-run', '--dry-run', '--yes'])
        t.match(await run(`${line} ${mode}`), { code: 0 }, `${line} ${mode}`)
  })

  await t.test('are refused for a request that has none', async t => {
    const before = await stateOf()
    const answer = await call('POST', '/dry-run/api/v1/vrfs', { name: 'new' })
    t.match(answer, { status: 400, json: { reason: 'no-dry-run' } })
    t.same(await stateOf(), before)
  })
})
