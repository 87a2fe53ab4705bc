// Valid DNS messages from which the fuzzer starts, each after its mode byte.
import dnsPacket, { type Packet } from 'dns-packet'
import { sized } from '../../../src/dns/messages/tsig-record.js'
import { questionFor } from '../../dns/ask.js'
import { transferRequest } from '../../dns/transfer/transfer-client.js'
import { signed, updateOf } from '../../dns/update/update-client.js'
import { ZONE } from './site.js'

/** The bits of an input's first byte. Without any, the rest of the input is one UDP datagram. */
export const modes = {
  /** The message is sent over TCP, after its length. */
  tcp: 1,
  /** The target signs the message, so that a mutation does not end at the signature check. */
  updateKey: 2,
  transferKey: 4,
  /** The input is the TCP stream itself, with its lengths. The other bits are ignored. */
  stream: 8,
} as const

const QUESTIONS = [
  `A Web.${ZONE}`,
  `AAAA x.w.${ZONE}`,
  `MX mail.${ZONE}`,
  `TXT long.${ZONE}`,
  `A a.sub.${ZONE}`,
  `DS lab.${ZONE}`,
  `ANY ${ZONE}`,
  `SRV _none._tcp.${ZONE}`,
  'PTR 5.0.0.10.in-addr.arpa',
  `PTR 5.${'0.'.repeat(23)}8.b.d.0.1.0.0.2.ip6.arpa`,
]
const RECORDS = [
  'A 192.0.2.1',
  'AAAA 2001:db8::1',
  'TXT "o" "\\000\\255"',
  `TXT "${'x'.repeat(255)}" "y"`,
  'CNAME one.test.',
  'NS one.test.',
  'MX 10 one.test.',
  'SRV 0 5 5060 one.test.',
  'CAA 0 issue "ca.example"',
  'SSHFP 1 1 0123456789abcdef0123456789abcdef01234567',
  'NAPTR 1 1 "u" "sip" "!^([a-z]{1,3}|[[:digit:]])+$!\\\\1!" .',
  'LOC 52 22 23 N 4 53 32 E 2m',
  'DHCID AAIBY2/AuCccgoJbsaxcQc9TUapptP69lOjxfNuVAA2kjEA=',
  'HTTPS 1 . mandatory=alpn alpn=h2 port=8443 ipv4hint=192.0.2.1 ipv6hint=2001:db8::1',
  'SVCB 1 one.test. alpn=h2 dohpath="/q{?dns}"',
  'TYPE42 \\# 7 000118030a0001',
  'TYPE45 \\# 7 0a0302016100ab',
  'TYPE62 \\# 9 000000010003000140',
  'TYPE65280 \\# 2 beef',
]
const UPDATES = [
  ...RECORDS.map((record, n) => [`add r${n} 60 ${record}`]),
  ['no a', 'no web TXT', 'yes web', 'yes web A 10.0.0.5', 'add *.a 0 TXT "a"'],
  ['yes @ SOA', 'delete r0 A 192.0.2.1', 'delete r1 AAAA', 'delete r2'],
]

function questionOf(line: string): Buffer {
  const [type, name] = line.split(' ')
  return dnsPacket.encode({ id: 1, questions: [{ name, type }] } as Packet)
}

function questionWithOptions(): Buffer {
  const options = [
    { code: 10, data: Buffer.alloc(8, 7) },
    { code: 8, ip: '192.0.2.0', sourcePrefixLength: 24 },
  ]
  const additionals = [{ type: 'OPT', name: '.', udpPayloadSize: 4096, flags: 0x8000, options }]
  const questions = [{ name: `long.${ZONE}`, type: 'TXT' }]
  return dnsPacket.encode({ id: 1, questions, additionals } as Packet)
}

export function seeds(): Buffer[] {
  const withMode = (mode: number, ...parts: Buffer[]): Buffer =>
    Buffer.concat([Buffer.of(mode), ...parts])
  const plain = questionFor(`web.${ZONE}`)
  const transferOf = (serial?: number): Buffer => transferRequest(ZONE, serial).subarray(2)
  return [
    ...QUESTIONS.map(line => withMode(0, questionOf(line))),
    withMode(0, plain),
    withMode(0, questionWithOptions()),
    withMode(modes.tcp | modes.transferKey, transferOf()),
    withMode(modes.tcp | modes.updateKey, transferOf(10)),
    withMode(modes.transferKey, transferOf(10)),
    withMode(modes.stream, sized(plain), transferRequest('10.in-addr.arpa'), sized(plain)),
    ...UPDATES.map(lines => withMode(modes.updateKey, updateOf(ZONE, lines))),
    // These two carry their signatures, so that the TSIG record is mutated too.
    withMode(0, signed(plain, undefined, 'hmac-sha1', 0)),
    withMode(modes.tcp, signed(updateOf(ZONE, ['delete a']), undefined, 'hmac-sha512', 0)),
  ]
}
