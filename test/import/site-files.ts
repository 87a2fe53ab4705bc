// The files of one small site, and what is here after they were imported.
import type { Test } from 'tap'
import { noChoices } from '../../src/import/choices.js'
import type { PlanOptions } from '../../src/import/index.js'
import { Importer, type Preview } from './importer.js'

const REVERSE = '0.7.10.in-addr.arpa'
const DHCID = 'AAABAQIDBAUGBwgJCgsMDQ4PEBESExQVFhcYGRobHB0eHyA='
const TXT_MARKER = '"31b5c0c2f400004000800000000000000a"'

const head = (zone: string): string =>
  `$ORIGIN ${zone}.\n$TTL 3600\n@ SOA ns.lab.example. keeper.lab.example. 7 1 1 1 1\n@ NS ns.lab.example.\n`
const mac = (n: number): string => `52:54:00:00:01:${n}`
const host = (name: string, n: number, more = ''): string =>
  `host ${name} { hardware ethernet ${mac(n)}; fixed-address 10.7.0.${n}; ${more} }\n`
const lease = (ip: number, n: number, more: string): string =>
  `lease 10.7.0.${ip} {\n ends epoch 1830000000;\n hardware ethernet ${mac(n)};\n ${more}\n}\n`

/** The zones name the first pool's addresses, and dhcpd has written its clients' names for the second. */
export const siteFiles = {
  config: `subnet 10.7.0.0 netmask 255.255.255.0 {
  option routers 10.7.0.1; range 10.7.0.100 10.7.0.102; range 10.7.0.110 10.7.0.119;
}
${host('mill-eth0', 21)}${host('lathe-eth0', 22)}${host('saw', 23)}${host('press', 24, 'option host-name "press";')}`,
  forward: `${head('lab.example')}gw A 10.7.0.1
mill A 10.7.0.21
saw 60 A 10.7.0.23
old-press A 10.7.0.24
ns A 10.7.0.53
$GENERATE 100-102 pool-$ A 10.7.0.$
anna 1800 DHCID ${DHCID}
anna 1800 A 10.7.0.110
gone A 10.7.0.111
gone TXT ${TXT_MARKER}
printer 60 A 10.7.0.115
`,
  reverse: `${head(REVERSE)}1 PTR gw.lab.example.
21 PTR mill.lab.example.
24 PTR old-press.lab.example.
53 PTR ns.lab.example.
$GENERATE 100-102 $ PTR pool-$.lab.example.
110 1800 PTR anna.lab.example.
111 PTR gone.lab.example.
116 PTR only-here.lab.example.
`,
  hosts: '10.7.0.22 lathe\n10.7.0.53 ns\n10.7.0.60 store\n',
  leases: [
    lease(21, 21, 'client-hostname "debian";'),
    lease(100, 31, ''),
    lease(110, 32, 'client-hostname "Annas PC"; set ddns-fwd-name = "anna.lab.example";'),
  ].join(''),
}
export type SiteFile = keyof typeof siteFiles

export class Site {
  private constructor(readonly importer: Importer) {}

  static async start(t: Test, version?: number): Promise<Site> {
    return new Site(await Importer.start(t, version))
  }

  import(text: string, options: Partial<PlanOptions> = {}): Preview & { lines: string[] } {
    const preview = this.importer.import(text, options, { ...noChoices, zones: true, leases: true })
    const lines = preview.rows.map(row => `${row.result} ${row.value}: ${row.reason}`)
    return { ...preview, lines }
  }

  call(method: string, path: string, body?: object) {
    return this.importer.harness.call(method, `/api/v1/${path}`, body)
  }

  /** Each address and range with its MAC and tags, but for the gateway, which is taken either way. */
  async addresses(): Promise<string[]> {
    return (await this.importer.entries())
      .filter(({ address }) => address !== undefined && address !== '10.7.0.1')
      .map(one => [one.address, one.last_address, one.mac, one.tags].filter(Boolean).join(' '))
      .sort()
  }

  /** What both zones answer, but for their tops. */
  async answers(): Promise<string[]> {
    const lines: string[] = []
    for (const query of ['zone&domain=lab.example', 'reverse-zone&network=10.7.0.0/24']) {
      const url = `${this.importer.harness.url}/api/v1/export?format=${query}`
      const text = await (await fetch(url)).text()
      lines.push(...text.split('\n').filter(line => /^[^;$@\s]/.test(line)))
    }
    return lines.map(line => line.replace(/\s+/g, ' ').replace('IN ', '')).sort()
  }
}

export function ordersOf<Item>(items: readonly Item[]): Item[][] {
  if (items.length < 2) return [[...items]]
  return items.flatMap(first =>
    ordersOf(items.filter(other => other !== first)).map(rest => [first, ...rest]),
  )
}
