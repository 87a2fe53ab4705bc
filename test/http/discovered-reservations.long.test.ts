// What scans have reserved, in undo, export, import and alerts.
import type { Test } from 'tap'
import { type Command, formatIpv4 } from '../../src/ledger/index.js'
import { mayBeUndone } from '../../src/service/history/undo/steps.js'
import { range } from '../ledger/range-commands.js'
import { allocate, network, release } from '../ledger/world.js'
import { startImportServer } from '../support/import-server.js'
import { StoreGateway } from '../support/store-gateway.js'
import { t } from '../support/tap.js'

const ip = (octet: number) => `10.0.0.${octet}`

function seen(...octets: readonly number[]): Command {
  const sightings = octets.map(octet => ({ ip: ip(octet), mac: null, source: 'ping' }) as const)
  return { type: 'sightings.record', vrf: 'default', sightings, scanned: [] }
}

async function start(t: Test, ...commands: readonly Command[]) {
  const gateway = await StoreGateway.openFor(t)
  const server = await startImportServer(t, gateway)
  const { store } = gateway
  const apply = (command: Command) => t.match(gateway.apply(command), { ok: true }, command.type)
  for (const command of [network('10.0.0.0/24'), ...commands]) apply(command)
  return {
    ...server,
    apply,
    undo: (revision = store.appliedIndex()) =>
      server.harness.call('POST', `/api/v1/changes/${revision}/undo`, {}),
    isOffered: () => store.reads.changesBefore(null, 1).some(mayBeUndone),
    /** The last octets of what is reserved, by scans or by people. */
    reserved: (discovered: boolean) =>
      store.reads
        .activeReservations({ afterId: 0, limit: 300 })
        .filter(one => one.discovered === discovered)
        .map(({ first }) => formatIpv4(Number(first))),
  }
}

t.test('no undo makes a lasting reservation of a discovered one', async t => {
  const { apply, undo, isOffered, reserved, gateway } = await start(t, seen(5, 6))
  const refusal = { status: 409, json: { reason: 'not-undoable', error: /only a scan/ } }
  t.notOk(isOffered())
  t.match(await undo(), refusal)
  apply(allocate(1, { ip: ip(5) }))
  t.match(await undo(), { status: 200 })
  t.match(gateway.store.reads.allocation(1), { status: 'released' })
  apply({ type: 'sightings.forget', networkId: 1 })
  t.notOk(isOffered())
  t.match(await undo(), refusal)
  t.same([reserved(true), reserved(false)], [[], []])
})

t.test('a release is undone although the device has been seen since', async t => {
  const { apply, undo, reserved, gateway } = await start(t, allocate(1, { ip: ip(5) }), release(1))
  const revision = gateway.store.appliedIndex()
  apply(seen(5))
  t.same(reserved(true), [ip(5)])
  t.match(await undo(revision), { status: 200 })
  t.same(reserved(true), [])
})

t.test('an export has the plan, and not what scans reserved', async t => {
  const pool = { ...range(1, ip(10), ip(19)), details: { tags: ['status=dhcp'] } }
  const { harness } = await start(t, pool, seen(5, 15))
  const exported = async (format: string) =>
    (await fetch(`${harness.url}/api/v1/export?format=${format}`)).text()
  for (const format of ['json', 'csv']) t.notMatch(await exported(format), /10\.0\.0\.1?5/)
  t.match(await exported('kea'), /10\.0\.0\.10 ?- ?10\.0\.0\.19/)
})

t.test('an import takes addresses that scans reserved', async t => {
  const { ask, finished, reserved } = await start(t, seen(1, 5, 6, 11, 12, 33, 65, 99, 129))
  const lan = { vrf: 'default', network: '10.0.0.0/24' }
  const entries = [
    { entry: 'network', ...lan, gateway: ip(1) },
    { entry: 'network', ...lan, network: `${ip(128)}/25`, gateway: ip(129) },
    { entry: 'address', ...lan, address: ip(5), hostname: 'printer' },
    { entry: 'reservation', ...lan, address: ip(6) },
    { entry: 'range', ...lan, address: ip(10), last_address: ip(19) },
    { entry: 'block', ...lan, block: `${ip(32)}/28` },
    { entry: 'reservation', ...lan, address: ip(64), last_address: ip(67) },
  ]
  const form = new FormData()
  form.set('file', new Blob([JSON.stringify({ revision: 1, entries })]), 'export')
  const { id } = (await ask('POST', '', form)).json
  await ask('POST', `/${id}/apply`)
  await finished(id)
  const rows: { result: string }[] = (await ask('GET', `/${id}/rows`)).json
  t.same(
    rows.filter(({ result }) => !/^(add|change)/.test(result)),
    [],
  )
  t.same([reserved(true), reserved(false).sort()], [[ip(99)], [ip(6), ip(64)]])
})

t.test('a scan that fills a network raises one alert', async t => {
  const { apply, gateway } = await start(t)
  const all = Array.from({ length: 254 }, (_, at) => at + 1)
  for (const part of [all.slice(0, 200), all.slice(200)]) apply(seen(...part))
  apply({ type: 'alerts.review', networkIds: [1], allocationIds: [], forgetBeforeMs: 0 })
  t.match(gateway.store.reads.alert(1), { kind: 'full' })
  t.equal(gateway.store.reads.alert(2), null)
})
