// A kept address locks nobody out, and the undo of an import gives back what it took.
import type { Test } from 'tap'
import { noChoices } from '../../../../src/import/choices.js'
import { isKept, reservationText } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { Importer } from '../../importer.js'

const PLAN = 'Subnet,Core A,Core B\n10.1.0.0/24,10.1.0.1,10.1.0.15'
const BOTH = ['10.1.0.1', '10.1.0.15']
const POOL = 'subnet 10.1.0.0 netmask 255.255.255.0 { range 10.1.0.10 10.1.0.20; }'
const FIRST_IMPORT = '000000000001'

async function start(t: Test, file = PLAN) {
  const importer = await Importer.start(t)
  importer.import(file)
  const { harness } = importer
  t.teardown(() => harness.gateway.store.close())
  const call = (method: string, path: string, body?: object) =>
    harness.call(method, `/api/v1/${path}`, body)
  const kept = (): string[] =>
    harness.gateway.store.reads
      .activeReservations({ afterId: 0, limit: 100 })
      .filter(isKept)
      .map(reservationText)
      .sort()
  const next = async (): Promise<string> =>
    (await call('POST', 'allocations', { network_id: 'net-1' })).json.ip
  return { importer, call, kept, next }
}

t.test('it is passed over, says why, and is in no export', async t => {
  const { importer, call, next } = await start(t)
  t.equal(await next(), '10.1.0.2')
  t.has((await call('GET', 'addresses/10.1.0.1/history?at=now')).json.holder, {
    kept: true,
    discovered: false,
    owner: `import ${FIRST_IMPORT}`,
    description: 'An imported file mentions it: line 2, column Core A',
  })
  t.notMatch(JSON.stringify(await importer.entries()), '10.1.0.1"')
})

const NET = { network_id: 'net-1' }
const TAKERS: { readonly [name: string]: readonly [string, string, object] } = {
  'an allocation': ['POST', 'allocations', { ip: '10.1.0.15' }],
  'a reservation': ['POST', 'reservations', { cidr: '10.1.0.15/32' }],
  'a run': ['POST', 'allocations', { ...NET, ip: '10.1.0.10', end_ip: '10.1.0.20' }],
  'a gateway': ['PATCH', 'networks/net-1', { gateway: '10.1.0.15' }],
}

for (const [name, [method, path, body]] of Object.entries(TAKERS))
  t.test(`${name} gets it, and its undo keeps it again`, async t => {
    const { importer, call, kept } = await start(t)
    const { status, text } = await call(method, path, body)
    t.ok(status < 300, text)
    t.same(kept(), ['10.1.0.1'])
    const revision = importer.harness.gateway.store.reads.changesBefore(null, 1)[0]?.revision
    const undone = await call('POST', `changes/${revision}/undo`)
    t.ok(undone.status < 300, undone.text)
    t.same(kept(), BOTH)
  })

const LATER_FILES = {
  'a host': 'IP,Hostname\n10.1.0.15,ups',
  'a run': 'IP,Description\n10.1.0.10-10.1.0.20,tills',
  'a block': 'entry,network,block\nblock,10.1.0.0/24,10.1.0.8/29',
  'a network that ends there': 'Subnet\n10.1.0.0/28',
}

for (const [name, file] of Object.entries(LATER_FILES))
  t.test(`a later import of ${name} gets it, until that is undone`, async t => {
    const { importer, kept } = await start(t)
    const before = await importer.entries()
    const { rows } = importer.import(file)
    t.has(rows.at(-1), { result: 'add' })
    t.same(kept(), ['10.1.0.1'])
    importer.undo()
    t.same([kept(), await importer.entries()], [BOTH, before])
    importer.undo(1)
    t.same(kept(), [], 'the undo of the first import frees it all the same')
  })

t.test('an imported DHCP pool skips a single address, and frees a mentioned range', async t => {
  const file = 'Subnet,Core A,Spare\n10.1.0.0/24,10.1.0.11,10.1.0.13-19'
  const { importer, call, kept } = await start(t, file)
  const before = kept()
  t.match(importer.import(POOL).rows.at(-1)?.reason, /skips .*0\.11; it frees .*0\.13-10.1.0.19/)
  importer.undo()
  t.same(kept(), before)
  importer.import(POOL)
  t.has(importer.preview(POOL).rows.at(-1), { result: 'same' })
  const { status, text } = await call('PUT', 'networks/net-1/dhcp', { take_over: true })
  t.ok(status < 300, text)
  t.same(kept(), ['10.1.0.11'])
})

t.test('an address in a range that came first is not kept', async t => {
  const { importer, kept } = await start(t, POOL)
  const lease =
    'lease 10.1.0.11 {\n ends never;\n binding state active;\n hardware ethernet 02:00:00:00:00:01;\n}'
  const before = await importer.entries()
  importer.import(lease, {}, { ...noChoices, leases: true })
  importer.import(PLAN)
  t.same(kept(), ['10.1.0.1'])
  importer.undo()
  importer.undo(1)
  t.same(await importer.entries(), before, 'the range that the lease opened is a run again')
})

t.test('it does not block the deletion of its network', async t => {
  const { call, kept } = await start(t)
  t.equal((await call('DELETE', 'networks/net-1')).status, 204)
  t.same(kept(), [])
})

t.test('one request frees those of one import, also after its record is gone', async t => {
  const { importer, call, kept, next } = await start(t)
  importer.import('Subnet,Core A\n10.2.0.0/24,10.2.0.1')
  await call('DELETE', `imports/${FIRST_IMPORT}`)
  t.same((await call('POST', `imports/${FIRST_IMPORT}/free`)).json, { freed: 2, refused: 0 })
  t.same([kept(), await next()], [['10.2.0.1'], '10.1.0.1'])
  t.equal((await call('POST', `imports/${FIRST_IMPORT}/free`)).status, 404)
})

t.test('a retry of that request writes nothing', async t => {
  const { call, kept } = await start(t)
  const first = await call('POST', `imports/${FIRST_IMPORT}/free`)
  t.same([first.json, kept()], [{ freed: 2, refused: 0 }, []])
  const history = (await call('GET', 'changes')).json
  t.same((await call('POST', `imports/${FIRST_IMPORT}/free`)).json, { freed: 0, refused: 0 })
  t.same((await call('GET', 'changes')).json, history)
})

t.test('an undo gives the gateway and the addresses back to the network around', async t => {
  const { importer, call, next } = await start(t, 'Subnet,Gateway\n10.1.0.0/22,10.1.0.1')
  await call('POST', 'allocations', { ip: '10.1.0.5' })
  const before = await importer.entries()
  const { rows } = importer.import(
    'Subnet,Gateway,Description\n10.1.0.0/22,,outer\n10.1.0.0/23,10.1.0.1,\n10.1.0.0/24,10.1.0.1,',
  )
  t.equal(
    rows[1]?.reason,
    'it takes the gateway of 10.1.0.0/22; addresses in use, such as 10.1.0.5, move to it from 10.1.0.0/22',
  )
  importer.undo()
  t.same(await importer.entries(), before)
  t.equal(await next(), '10.1.0.2')
})

t.test('the preview says so also if the outer network gets the gateway in a later row', async t => {
  const { importer } = await start(t, 'Subnet\n10.1.0.0/22')
  const { rows } = importer.preview('Subnet,Gateway\n10.1.0.0/24,10.1.0.1\n10.1.0.0/22,10.1.0.1')
  t.equal(rows[0]?.reason, 'it takes the gateway of 10.1.0.0/22')
})

t.test('a network that somebody has used since stays, with its gateway', async t => {
  const { importer, call } = await start(t, 'Subnet,Gateway\n10.1.0.0/22,10.1.0.1')
  await call('POST', 'allocations', { ip: '10.1.0.5' })
  importer.import('Subnet,Gateway\n10.1.0.0/24,10.1.0.1')
  await call('POST', 'allocations', { ip: '10.1.0.6' })
  const used = await importer.entries()
  importer.undo()
  t.same(await importer.entries(), used)
})
