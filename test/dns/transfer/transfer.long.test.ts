// One node's answers to AXFR and IXFR, asked with `dig` and from this process.
import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import dnsPacket from 'dns-packet'
import { signRequest } from '../../../src/dns/messages/tsig.js'
import { readTsig } from '../../../src/dns/messages/tsig-record.js'
import { isDeep } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import { temporaryDirectory } from '../../system/cluster-of-three.js'
import { allocate, call, createNetwork } from '../../system/http.js'
import { exchange } from '../ask.js'
import { dig, needs } from '../dig.js'
import { create, createCorpZone, metricOf, startDnsNodes } from '../nodes.js'
import { editZone, serialOf, transfer, transferRequest } from './transfer-client.js'

const run = promisify(execFile)
const SECRET = Buffer.alloc(32, 1)
const KEY = `-y hmac-sha256:ipam:${SECRET.toString('base64')}`
/** An IXFR is answered with the whole zone if more than this has changed. */
const DIFFERENCE_MAX = 10_000
const NAME_COUNT = Number(process.env.IPAM_TRANSFER_NAMES ?? (isDeep ? DIFFERENCE_MAX + 250 : 2250))
const secondaries = ['127.0.0.1:9']

const [node] = await startDnsNodes(t, 1)
const { url } = node
const network_id = await createCorpZone(url)
await editZone(url, 'corp.example', { secondaries })
const tsig = { name: 'ipam', secret: SECRET.toString('base64') }
await create(url, 'zones', { name: 'signed.example', secondaries, tsig })
const whole = () => transfer(node, transferRequest('corp.example'))

t.test('named-checkzone accepts what dig fetches', needs('dig', 'named-checkzone'), async t => {
  const v6 = await createNetwork(url, '2001:db8::/64')
  await editZone(url, 'corp.example', { networks: ['10.0.0.0/8', v6.cidr] })
  for (const name of ['10.0.0.0/8', '2001:db8::/32'])
    await create(url, 'zones', { name, secondaries })
  for (const id of [network_id, v6.id]) await allocate(url, { network_id: id, hostname: 'Web' })
  const records = [
    ['web', 'A', '10.0.0.1'],
    ['*', 'A', '10.9.9.9'],
    ['*.apps', 'CNAME', 'web.corp.example.'],
    ['@', 'MX', '10 web.corp.example.'],
    ['_sip._udp', 'SRV', '0 5 5060 web.corp.example.'],
    ['@', 'TXT', 'a "quote"; a \\ and (é)'],
    ['long', 'TXT', 'é'.repeat(2000)],
  ]
  for (const [name, type, data] of records)
    await create(url, 'zones/corp.example/records', { name, type, data })
  const zones = { 'corp.example': 11, '10.in-addr.arpa': 4, '8.b.d.0.1.0.0.2.ip6.arpa': 4 }
  const file = join(temporaryDirectory(t), 'zone')
  for (const [zone, count] of Object.entries(zones)) {
    const { text } = await dig(node, `${zone} AXFR`)
    t.match(text, `XFR size: ${count} records`, zone)
    writeFileSync(file, text)
    // `-i local` looks up no names.
    t.match(
      (await run('named-checkzone', ['-i', 'local', zone, file])).stdout,
      /^zone .* serial \d+\nOK/,
    )
  }
})

t.test('who gets what', needs('dig'), async t => {
  const serial = serialOf(await whole())
  const rows = [
    ['corp.example AXFR -b 127.0.0.2', /REFUSED/],
    ['corp.example IXFR=1 -b 127.0.0.2 +notcp', /REFUSED/],
    ['web.corp.example AXFR', /REFUSED/],
    ['other.example AXFR', /REFUSED/],
    [`corp.example IXFR=${serial}`, /NOERROR.*ANSWER: 1,/s],
    ['corp.example IXFR=1 +notcp', /NOERROR.*ANSWER: 1,/s],
    ['corp.example IXFR=1', /IN\sNS/],
    [`corp.example IXFR=${serial + 1}`, /NOERROR.*ANSWER: 1,/s],
    [`corp.example AXFR ${KEY}`, /NOTAUTH.*BADKEY/s],
    ['signed.example AXFR', /REFUSED/],
    ['signed.example SOA', /NOERROR/],
    [`signed.example AXFR ${KEY} -b 127.0.0.2`, /REFUSED.*TSIG.* 32 /s],
    [`signed.example AXFR ${KEY}`, /IN\sNS.*TSIG.* 32 /s],
    [`signed.example SOA ${KEY}`, /IN\sSOA\s+localhost.*TSIG.* 32 /s],
    [`signed.example AXFR ${KEY.replace('ipam', 'other')}`, /NOTAUTH.*BADKEY/s],
    [`signed.example AXFR ${KEY.replace('sha256', 'sha512')}`, /NOTAUTH.*BADKEY/s],
    [`signed.example AXFR ${KEY.replace(':AQ', ':BQ')}`, /NOTAUTH.*BADSIG/s],
    [`signed.example AXFR ${KEY.replace('sha256', 'sha256-128')}`, /NOTAUTH.*BADTRUNC/s],
  ] as const
  for (const [question, expected] of rows) {
    const { text, status } = await dig(node, `${question} +comments`)
    t.match(text, expected, question)
    if (status !== 'NOTAUTH') t.notMatch(text, /verify|WARNING -- Some TSIG/, question)
  }
  t.equal(await metricOf(url, 'ipam_dns_transfers_total{kind="refused"}'), 5)
})

t.test('requests that dig does not make', async t => {
  const ask = async (message: Buffer) => dnsPacket.decode(await exchange(node, [message]))
  const question = (name: string, type: 'AXFR' | 'IXFR' | 'SOA') =>
    dnsPacket.encode({ questions: [{ name, type }] })
  t.match(await ask(question('corp.example', 'AXFR')), { rcode: 'REFUSED' })
  t.match(await ask(question('corp.example', 'IXFR')), { rcode: 'FORMERR' })
  const key = { name: 'ipam', secret: SECRET }
  const { message } = signRequest(question('signed.example', 'SOA'), key, Date.now() - 400_000)
  t.match(readTsig(await exchange(node, [message])), { error: 18 })
  t.match(await ask(Buffer.concat([message, Buffer.alloc(1)])), { rcode: 'FORMERR' })
})

t.test('a large zone comes in small messages, as it was when the transfer began', async t => {
  const before = await whole()
  let middle = before
  for (let done = 0; done < NAME_COUNT; done += 250) {
    const stepOf = (n: number) => ({ allocate: { network_id, hostname: `h${done + n}` } })
    const steps = Array.from({ length: 250 }, (_, n) => stepOf(n))
    await create(url, 'allocations/bulk', { steps })
    if (done === NAME_COUNT - 2250) middle = await whole()
  }
  const difference = await transfer(node, transferRequest('corp.example', serialOf(middle)))
  t.equal(difference.lines.length, 2000 + 4)

  const request =
    NAME_COUNT > DIFFERENCE_MAX
      ? transferRequest('corp.example', serialOf(before))
      : transferRequest('corp.example')
  const addName = (count: number) => count === 1 && allocate(url, { network_id, hostname: 'late' })
  const large = await transfer(node, request, addName)
  t.equal(large.lines.length, before.lines.length + NAME_COUNT, 'the whole zone is sent')
  t.equal(large.lines.at(-1), difference.lines[0])
  t.ok(large.messageSizes.length > NAME_COUNT / 1000 && Math.max(...large.messageSizes) <= 16_384)

  const hangUp = () => Promise.reject(new Error('gone'))
  for (let n = 0; n < 5; n++) await t.rejects(transfer(node, request, hangUp), /gone/)
  const together = await Promise.all([whole(), whole(), whole()])
  t.ok(together.filter(({ lines }) => lines.length === large.lines.length + 1).length >= 2)
  t.equal((await call(url, '/api/v1/zones')).status, 200)
})
