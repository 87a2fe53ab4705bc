// Zone files with the files that they include, listings of Route 53, and hosts files.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { route53 } from '../../../src/import/formats/dns/route53.js'
import { zoneFile } from '../../../src/import/formats/dns/zone-file.js'
import { hosts } from '../../../src/import/formats/hosts.js'
import { importTarget } from '../support/import-target.js'
import type { FuzzTarget } from '../target.js'

const ZONE = 'orchard.example'
const KEYWORDS = String.raw`
  $ORIGIN |$TTL |$GENERATE |$INCLUDE |$INCLUDE-BEGIN |$INCLUDE-END|$$|{0,3,x}|{-1,9,N}|1-9/2| IN | CH |CLASS1|[AGE:1]|\# 4 |\052|TYPE1
   SOA | NS | A | AAAA | PTR | CNAME | MX | TXT | SRV | NAPTR | SVCB | DNAME |.in-addr.arpa.|.ip6.arpa.|64/26.|0-255.|1w2d|4294967296
  __proto__|constructor|"toString":0|null|[]|{}|"AliasTarget":|"SetIdentifier":|"Value":|::|0.0.0.0`

const generated = `$ORIGIN 64/26.0.0.10.in-addr.arpa.
$TTL 300
@ SOA ns.example. admin.example. 1 2 3 4 5
$GENERATE 65-69/2 $ PTR host-\${0,3,d}.example.
`
const fromWindows = `;
;  Database file lab.example.dns for lab.example zone.
@ IN SOA ns admin ( 1 2 3 4 5 )
one [AGE:1] 300 A 10.0.0.5
two TYPE1 \\# 4 0a000006
`
const listing = JSON.stringify({
  ResourceRecordSets: [
    { Name: 'a.example.', Type: 'SOA', TTL: 9, ResourceRecords: [{ Value: 'n. m. 1 2 3 4 5' }] },
    { Name: '\\052.a.example.', Type: 'A', TTL: 60, ResourceRecords: [{ Value: '10.0.0.5' }] },
    { Name: 'b.a.example.', Type: 'A', SetIdentifier: 'x', AliasTarget: { DNSName: 'c.example.' } },
  ],
})
const hostsFile = `127.0.0.1 localhost
# Lab (10.0.0.0/24) - first floor
10.0.0.5\tone one.example # A printer
10.0.0.6 free
fd00::5 two
`
/** The import has no reader for it, and must refuse it. */
const bindConfiguration = 'zone "lab.example" { type master; file "lab.zone"; };\n'

function site(name: string): string {
  return readFileSync(join('test', 'fixtures', 'zone-sites', name), 'utf8')
}

/** `$GENERATE` may make 100,000 records, which is allowed but takes longer than the fuzzer gives to an input. */
function withShortRanges(file: Buffer): Buffer {
  const text = file.toString('latin1').replace(/(\$GENERATE\s+\d+-0*\d{3})\d{1,2}\b/gi, '$1')
  return Buffer.from(text, 'latin1')
}

export function createTarget(): FuzzTarget {
  const part = 'orchard-cellar.part'
  return importTarget({
    formats: [zoneFile, route53, hosts],
    seeds: [
      `$ORIGIN ${ZONE}.\n${site('orchard.zone')}\n@@@ ${part}\n${site(part)}`,
      ...['orchard.zone', 'orchard-ipv4.zone', 'orchard-ipv6.zone'].map(site),
      generated,
      fromWindows,
      listing,
      hostsFile,
      bindConfiguration,
    ],
    keywords: KEYWORDS.trim().split(/\||\n {2}/),
    inputBytesMax: 4096,
    wrap: withShortRanges,
    otherChoices: { origin: ZONE, fileName: `db.${ZONE}`, zonesHere: [ZONE] },
  })
}
