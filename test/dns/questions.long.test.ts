// Asks one node every kind of question with `dig`, over UDP and over TCP.
import { t } from '../support/tap.js'
import { allocate, call, createNetwork } from '../system/http.js'
import { exchange, questionFor } from './ask.js'
import { dig, needs } from './dig.js'
import { create, createCorpZone, metricOf, startDnsNodes } from './nodes.js'

const WEB = 'web.corp.example. 60 IN A 10.0.0.5'
const V6_REVERSE = `5.${'0.'.repeat(23)}8.b.d.0.1.0.0.2.ip6.arpa.`
const cname = (from: string, to: string) => `${from}.corp.example. 60 IN CNAME ${to}.corp.example.`

/** No answers with NOERROR or NXDOMAIN means the SOA as authority. */
const rows: readonly (readonly [question: string, status: string, ...answers: string[]])[] = [
  ['web.corp.example +opcode=2', 'NOTIMP'],
  ['+header-only', 'FORMERR'],
  ['web.corp.example +edns=1 +noednsnegotiation', 'BADVERS'],
  ['web.corp.example CH A', 'REFUSED'],
  ['web.other.example', 'REFUSED'],
  ['. NS', 'REFUSED'],
  ['web\\.corp.example', 'REFUSED'],
  ['\\255.corp.example', 'REFUSED'],
  ['web.corp.example', 'NOERROR', WEB],
  ['web.corp.example +noedns', 'NOERROR', WEB],
  ['wEb.CORP.example', 'NOERROR', 'wEb.CORP.example. 60 IN A 10.0.0.5'],
  ['web.corp.example AAAA', 'NOERROR', 'web.corp.example. 60 IN AAAA 2001:db8::5'],
  ['db.eu.corp.example', 'NOERROR', 'db.eu.corp.example. 60 IN A 10.0.0.6'],
  ['corp.example NS', 'NOERROR', 'corp.example. 60 IN NS localhost.'],
  ['corp.example MX', 'NOERROR', 'corp.example. 60 IN MX 10 web.corp.example.'],
  ['_sip._udp.corp.example SRV', 'NOERROR', '_sip._udp.corp.example. 60 IN SRV 1 5 5060 sip.x.'],
  ['t.corp.example TXT', 'NOERROR', `t.corp.example. 60 IN TXT "${'a'.repeat(255)}" "b c"`],
  ['db.eu.corp.example ANY', 'NOERROR', 'db.eu.corp.example. 60 IN A 10.0.0.6'],
  ['corp.example ANY', 'NOERROR', 'corp.example. 60 IN NS localhost.'],
  ['www.corp.example', 'NOERROR', cname('www', 'web'), WEB],
  ['www.corp.example CNAME', 'NOERROR', cname('www', 'web')],
  ['out.corp.example', 'NOERROR', 'out.corp.example. 60 IN CNAME elsewhere.example.'],
  ['loop.corp.example', 'NOERROR', cname('loop', 'pool'), cname('pool', 'loop')],
  ['broken.corp.example', 'NXDOMAIN', cname('broken', 'nothing')],
  ['-x 10.0.0.5', 'NOERROR', '5.0.0.10.in-addr.arpa. 60 IN PTR web.corp.example.'],
  ['-x 10.0.0.7', 'NOERROR', '7.0.0.10.in-addr.arpa. 60 IN PTR www.corp.example.'],
  ['-x 2001:db8::5', 'NOERROR', `${V6_REVERSE} 60 IN PTR web.corp.example.`],
  ['web.corp.example MX', 'NOERROR'],
  ['eu.corp.example', 'NOERROR'],
  ['_udp.corp.example', 'NOERROR'],
  ['sites.corp.example', 'NOERROR'],
  ['9.10.in-addr.arpa PTR', 'NOERROR'],
  ['0.8.b.d.0.1.0.0.2.ip6.arpa PTR', 'NOERROR'],
  ['a.b.apps.corp.example', 'NOERROR', 'a.b.apps.corp.example. 60 IN A 10.9.9.9'],
  ['a.apps.corp.example MX', 'NOERROR'],
  ['apps.corp.example', 'NOERROR'],
  ['own.apps.corp.example', 'NOERROR', 'own.apps.corp.example. 60 IN A 10.0.0.8'],
  ['a.own.apps.corp.example', 'NXDOMAIN'],
  ['nothing.corp.example', 'NXDOMAIN'],
  ['we.corp.example', 'NXDOMAIN'],
  ['web.eu.corp.example', 'NXDOMAIN'],
  ['outside.corp.example', 'NXDOMAIN'],
  ['far.corp.example', 'NXDOMAIN'],
  ['-x 10.0.0.99', 'NXDOMAIN'],
  ['05.0.0.10.in-addr.arpa PTR', 'NXDOMAIN'],
  ['256.10.in-addr.arpa PTR', 'NXDOMAIN'],
  ['1.5.0.0.10.in-addr.arpa PTR', 'NXDOMAIN'],
]

async function fill(url: string): Promise<void> {
  const network_id = await createCorpZone(url)
  await create(url, 'zones', { name: 'a.sites.corp.example' })
  const [v6, outside] = [
    await createNetwork(url, '2001:db8::/64'),
    await createNetwork(url, '192.168.0.0/24'),
  ]
  await create(url, 'zones', { name: '10.in-addr.arpa' })
  await create(url, 'zones', { name: '8.b.d.0.1.0.0.2.ip6.arpa' })
  const body = { networks: ['10.0.0.0/8', '2001:db8::/64'] }
  await call(url, '/api/v1/zones/corp.example', { method: 'PATCH', body })
  const hostnames = ['Web', 'db.eu.corp.example.', 'www', 'own.apps.corp.example']
  for (const [n, hostname] of hostnames.entries())
    await allocate(url, { network_id, hostname, ip: `10.0.0.${5 + n}` })
  await allocate(url, { network_id: v6.id, hostname: 'web', ip: '2001:db8::5' })
  for (const hostname of ['outside', 'a.far.corp.example'])
    await allocate(url, { network_id: outside.id, hostname })
  const steps = Array.from({ length: 120 }, (_, n) => ({
    allocate: { network_id, hostname: n < 40 ? 'many' : 'more', ip: `10.1.0.${n}` },
  }))
  await create(url, 'allocations/bulk', { steps })
  for (const [name, type, data] of [
    ['@', 'MX', '10 web.corp.example.'],
    ['_sip._udp', 'SRV', '1 5 5060 sip.x.'],
    ['t', 'TXT', `${'a'.repeat(255)}b c`],
    ['www', 'CNAME', 'web.corp.example.'],
    ['out', 'CNAME', 'elsewhere.example.'],
    ['loop', 'CNAME', 'pool.corp.example.'],
    ['pool', 'CNAME', 'loop.corp.example.'],
    ['broken', 'CNAME', 'nothing.corp.example.'],
    ['*.apps', 'A', '10.9.9.9'],
    ...Array.from({ length: 10 }, (_, n) => [`c${n}`, 'CNAME', `c${n + 1}.corp.example.`]),
  ])
    await create(url, 'zones/corp.example/records', { name, type, data })
}

t.test('one node', needs('dig'), async t => {
  const [node] = await startDnsNodes(t, 1, { IPAM_DNS_ALLOW: '127.0.0.1/30' })
  await fill(node.url)

  for (const transport of ['+notcp', '+tcp']) {
    t.test(`answers each kind of question with ${transport}`, async t => {
      for (const [question, status, ...answers] of rows) {
        const dug = await dig(node, `${question} ${transport}`)
        const isOurs = status === 'NOERROR' || status === 'NXDOMAIN'
        const isNegative = status === 'NXDOMAIN' || (isOurs && answers.length === 0)
        const authority = dug.authority.map(line => line.split(' ').slice(1, 4).join(' '))
        t.strictSame(
          [dug.status, dug.answers, dug.flags.includes('aa'), authority],
          [status, answers, isOurs, isNegative ? ['5 IN SOA'] : []],
          question,
        )
      }
      const soa = await dig(node, `corp.example SOA +norecurse ${transport}`)
      t.match(soa.answers[0], /60 IN SOA localhost. hostmaster.corp.example. \d+ 60 10 604800 5$/)
      t.strictSame(soa.flags, ['qr', 'aa'])
      t.match(soa.text, 'EDNS: version: 0, flags:; udp: 1232')
      t.strictSame((await dig(node, `web.corp.example ${transport}`)).flags, ['qr', 'aa', 'rd'])
      t.equal((await dig(node, `c0.corp.example ${transport}`)).answers.length, 8)
      await t.rejects(dig(node, `web.corp.example -b 127.0.0.9 +time=1 +tries=1 ${transport}`))
    })
  }

  t.test('what does not fit a datagram gets TC and no records, and comes over TCP', async t => {
    for (const [question, count, isTruncated] of [
      ['many.corp.example +noedns +ignore', 0, true],
      ['many.corp.example +bufsize=600 +ignore', 0, true],
      ['many.corp.example +ignore', 40, false],
      ['more.corp.example +bufsize=4096 +ignore', 0, true],
      ['more.corp.example', 80, false],
    ] as const) {
      const { answers, flags } = await dig(node, question)
      t.strictSame([answers.length, flags.includes('tc')], [count, isTruncated], question)
    }
  })

  t.test('a name on more addresses than one question reads is never denied', async t => {
    const { id: network_id } = await createNetwork(node.url, '172.16.0.0/16')
    const steps = Array(350).fill({ allocate: { network_id, hostname: 'crowd' } })
    for (let n = 0; n < 6; n++) await create(node.url, 'allocations/bulk', { steps })
    t.equal((await dig(node, 'crowd.corp.example')).status, 'SERVFAIL')
    await create(node.url, 'zones', { name: 'lab.example', networks: ['172.16.0.0/16'] })
    t.equal((await dig(node, 'crowd.lab.example +tcp')).answers.length, 2000)
  })

  t.test('a scrap and a response get no answer, and all is counted', async t => {
    const response = questionFor('web.corp.example', 2).fill(0x80, 2, 3)
    const first = await exchange(node, [Buffer.alloc(11), response, questionFor('corp.example', 3)])
    t.equal(first.readUInt16BE(), 3)
    t.equal(await metricOf(node.url, 'ipam_dns_dropped_total{reason="not-a-question"}'), 2)
    t.equal(await metricOf(node.url, 'ipam_dns_dropped_total{reason="not-allowed"}'), 2)
    t.equal(await metricOf(node.url, 'ipam_dns_answers_total{rcode="BADVERS"}'), 2)
  })
})
