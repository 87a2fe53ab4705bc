// Data of records in corp.example: the type, what is given, and what is stored if that differs.
const DIGEST = '00112233445566778899aabbccddeeff'.repeat(2)

export const GOOD_DATA: readonly (readonly [type: string, given: string, stored?: string])[] = [
  ['PTR', 'Web', 'web.corp.example'],
  ['PTR', '\\# 5 0161016200', 'a.b'],
  ['CNAME', '5.0/25.2.0.10.in-addr.arpa.', '5.0/25.2.0.10.in-addr.arpa'],
  ['MX', '00 .', '0 .'],
  ['SRV', '0 5  53 localhost.', '0 5 53 localhost'],
  ['CAA', '128 issue ca.example', '128 issue "ca.example"'],
  ['CAA', '0 issuewild "; é \\"x\\""', '0 issuewild "; \\195\\169 \\034x\\034"'],
  ['CAA', '0 issue ""'],
  ['SSHFP', `4 2 ${DIGEST.slice(0, 9).toUpperCase()} ${DIGEST.slice(9)}`, `4 2 ${DIGEST}`],
  ['TLSA', `3 1 1 ${DIGEST}`],
  ['HINFO', 'amd64 "Debian 12"', '"amd64" "Debian 12"'],
  ['SPF', '"v=spf1" " -all"'],
  ['RP', 'noc .', 'noc.corp.example .'],
  ['AFSDB', '1 @', '1 corp.example'],
  ['NAPTR', '10 0 "u" "E2U+sip" "!^.*$!sip:a@corp.example!" .'],
  ['URI', '10 1 "https://corp.example/"'],
  ['OPENPGPKEY', 'AAIB Y2/A', 'AAIBY2/A'],
  ['LOC', '52 22 23.5 S 4 W -2.25m 35m', '52 22 23.5 S 4 0 0 W -2.25m 30m 10000m 10m'],
  ['SVCB', '0 pool', '0 pool.corp.example'],
  [
    'HTTPS',
    '1 . ipv6hint=FD00::1,fd00::2 port="8443" mandatory=port,alpn alpn="h2,h3" no-default-alpn ech=AAIB key9=a',
    '1 . mandatory=alpn,port alpn=h2,h3 no-default-alpn port=8443 ech=AAIB ipv6hint=fd00::1,fd00::2 key9="a"',
  ],
  [
    'SVCB',
    '1 dns ipv4hint=10.0.0.1 dohpath=/q{?dns}',
    '1 dns.corp.example ipv4hint=10.0.0.1 key7="/q{?dns}"',
  ],
  ['TYPE65280', '\\# 2 BE EF', '\\# 2 beef'],
  ['TYPE65281', '\\# 0'],
]
