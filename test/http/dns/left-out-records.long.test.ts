// A record that would stop a secondary is refused, and one that an earlier release stored is left out and named.
import { record, zone } from '../../ledger/zone-commands.js'
import { ipam } from '../../support/command-line.js'
import { t } from '../../support/tap.js'
import { startPlan } from '../networks/plan.js'

const ZONE = '/zones/corp.example'
const BAD_PATTERN = '1 1 u sip "!^+49!x!" .'

t.test('it is neither added nor made by an edit', async t => {
  const { api, gateway } = await startPlan(t)
  gateway.apply(zone('corp.example'))
  gateway.apply(record('x', 'TXT', 'text'))
  for (const [type, data, error] of [
    ['NAPTR', BAD_PATTERN, /a \+ with nothing to repeat/],
    ['NAPTR', String.raw`1 1 u sip "!a!\\1!" .`, /replacement has .*1, but no such group/],
    ['SVCB', '1 . alpn=h2 dohpath=/q{?dns', /URI template/],
    ['EUI48', '\\# 1 00', /6 bytes/],
    ['NULL', '\\# 0', /at least one byte/],
    ['KEY', '\\# 5 000003fe00', /algorithm 254 cannot be checked/],
  ] as const)
    for (const request of [`POST ${ZONE}/records`, `PATCH ${ZONE}/records/record-1`])
      t.match(await api(request, { name: 'x', type, data }), { status: 400, json: { error } })
  const good = { name: 'x', type: 'EUI48', data: '\\# 6 020000000001' }
  t.match(await api(`POST ${ZONE}/records`, good), { status: 201 })
})

t.test('one that is stored is left out and named, until it is corrected or deleted', async t => {
  const { api, json, gateway, harness } = await startPlan(t, 17)
  gateway.apply(zone('corp.example'))
  gateway.apply(record('sip', 'NAPTR', BAD_PATTERN))
  gateway.apply(record('key', 'CERT', '\\# 1 00'))
  gateway.apply(record('www', 'A', '10.0.0.80'))
  const check = async (leftOut: readonly string[], served: readonly string[]) => {
    const named: { name: string }[] = (await json(`GET ${ZONE}`)).left_out_records
    const transferred = []
    for await (const part of gateway.store.scans.zone(1, new AbortController().signal))
      transferred.push(...part.records)
    const labelOf = ({ name }: { name: string }) => name.split('.')[0]
    t.strictSame(named.map(labelOf), leftOut)
    t.strictSame(transferred.map(labelOf), served)
    const file = await api('GET /export?format=zone&domain=corp.example')
    t.strictSame(file.text.match(/^\w+(?=\t)/gm), served)
  }
  await check(['sip', 'key'], ['www'])
  t.match(await ipam(['zone', 'show', 'corp.example'], { IPAM_SERVER: harness.url }), {
    code: 0,
    out: /^Transfers leave out sip.corp.example NAPTR \(record-1\): its pattern has a \+/m,
  })
  t.match(await json(`PATCH ${ZONE}/records/record-1`, { ttl: 30 }), { ttl: 30 })

  const origin = { actor: 'system', clientAddress: null, userAgent: null }
  const upgrade = { origin, idempotency: null, timeoutMs: 0, version: 18 }
  gateway.apply({ type: 'genesis', clusterId: 100, clusterUuid: 'c-1', members: [] }, upgrade)
  t.equal(gateway.store.reads.cluster()?.commandVersion, 18)
  const { data } = await json(`GET ${ZONE}/records/record-1`)
  t.match(await api(`PATCH ${ZONE}/records/record-1`, { name: 'tel', data }), { status: 200 })
  await check(['tel', 'key'], ['www'])
  await api(`PATCH ${ZONE}/records/record-1`, { data: '1 1 u sip "!^[+]49!x!" .' })
  await check(['key'], ['tel', 'www'])
  await api(`DELETE ${ZONE}/records/record-2`)
  await check([], ['tel', 'www'])
})
