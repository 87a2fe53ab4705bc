// The configurations and lease files of DHCP servers, with the files that they include.
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { dhcpdConf } from '../../../src/import/formats/dhcp/dhcpd/dhcpd.js'
import { dhcpdLeases } from '../../../src/import/formats/dhcp/dhcpd/dhcpd-leases.js'
import { dnsmasqConf, dnsmasqHosts } from '../../../src/import/formats/dhcp/dnsmasq/dnsmasq.js'
import { keaConfig } from '../../../src/import/formats/dhcp/kea/kea-config.js'
import { netsh } from '../../../src/import/formats/dhcp/windows/netsh.js'
import { windowsDhcp } from '../../../src/import/formats/dhcp/windows/windows-dhcp.js'
import { dnsmasqLeases } from '../../../src/import/formats/dnsmasq-leases.js'
import { mikrotik } from '../../../src/import/formats/mikrotik.js'
import { netshClients } from '../../../src/import/formats/netsh-clients.js'
import type { ParsedRow } from '../../../src/import/rows.js'
import { readHostTerms } from '../../../src/ledger/core/dhcp/dhcp-terms.js'
import { hostOfFields, parseAddress, rulesOfFields } from '../../../src/ledger/index.js'
import { isFailure } from '../../../src/lib/index.js'
import { smallFiles } from '../import-dhcp/seeds.js'
import { importTarget } from '../support/import-target.js'
import type { FuzzTarget } from '../target.js'

const SITES = join('test', 'fixtures', 'dhcp-sites')
const KEYWORDS = `
  __proto__|constructor|"toString":0|null|[]|{}|true|-1|1e99|4294967296|99999999999999999999|0.0.0.0|255.255.255.255|::|/0|/31|/128
  group {|pool {|class "a" {|subclass "a" |match if |spawn with |if |elsif |else {|not | and | or |exists |known|substring (|switch (|case |default:
  binary-to-ascii (16, 8, ":", |encode-int (|option space |code 200 = |array of |encapsulate |allow members of |host-identifier |vendor-option-space
  "client-classes":|"option-def":|"option-data":|"reservations":|"test":|member('|"csv-format":false|"space":|"code":|"encapsulate":|"record-types":
  dhcp-option=|dhcp-host=|dhcp-boot=|dhcp-ignore=|dhcp-match=|tag-if=|tag:|set:|tag:!|id:|option:|encap:|vendor:|domain=|conf-file=|infinite
  user=|vendor=|BINARY|BYTE|<UserClass>|<MacAddress>|<Prefix>|<SuperScopeName>|include "|<?include "`

export function createTarget(): FuzzTarget {
  const sites = readdirSync(SITES).filter(name => name.endsWith('.conf'))
  return importTarget({
    formats: [
      dhcpdConf,
      dhcpdLeases,
      keaConfig,
      dnsmasqConf,
      dnsmasqHosts,
      dnsmasqLeases,
      windowsDhcp,
      netsh,
      netshClients,
      mikrotik,
    ],
    seeds: [...sites.map(name => readFileSync(join(SITES, name))), ...smallFiles],
    keywords: KEYWORDS.trim().split(/\||\n +/),
    inputBytesMax: 8192,
    otherChoices: { oldServer: ['eth1=10.0.0.1/24', '10.121.1.1/24', '10.122.1.1/24'] },
    checkRow,
  })
}

/** The ledger must accept the address, the DHCP settings and the expiry that a reader gives to a row. */
function checkRow(row: ParsedRow): void {
  if (!('item' in row)) return
  const { item } = row
  if (item.type !== 'network' && item.type !== 'address') return
  const fields = (item.type === 'network' ? item.customFields : item.dhcpSettings) ?? {}
  for (const outcome of [readHostTerms(hostOfFields(fields)), rulesOfFields(fields)])
    assert.ok(!isFailure(outcome), `The ledger refuses ${JSON.stringify([outcome, fields])}.`)
  if (item.type === 'network') return
  assert.ok(parseAddress(item.ip), `${item.ip} is no address.`)
  if (item.expiresMs !== null)
    assert.ok(new Date(item.expiresMs).getUTCFullYear() <= 9999, `${item.expiresMs} is no date.`)
}
