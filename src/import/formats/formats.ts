// All import formats other than plain tables. The first one to recognize a file reads it. `ownJson` and `ownTable` read
// this program's own exports.
import { addressList } from './address-list.js'
import { ansibleInventory } from './ansible.js'
import { awsSubnets } from './aws.js'
import { azureNetworks } from './azure.js'
import { dhcpdConf } from './dhcp/dhcpd/dhcpd.js'
import { dhcpdLeases } from './dhcp/dhcpd/dhcpd-leases.js'
import { dnsmasqConf, dnsmasqHosts } from './dhcp/dnsmasq/dnsmasq.js'
import { keaConfig } from './dhcp/kea/kea-config.js'
import { netsh } from './dhcp/windows/netsh.js'
import { windowsDhcp } from './dhcp/windows/windows-dhcp.js'
import { route53 } from './dns/route53.js'
import { zoneFile } from './dns/zone-file.js'
import { dnsmasqLeases } from './dnsmasq-leases.js'
import type { TableFormat, TextFormat } from './format.js'
import { hosts } from './hosts.js'
import { infoblox } from './infoblox.js'
import { ownJson, ownTable } from './ipam-export.js'
import { json } from './json.js'
import { keaLeases } from './kea-leases.js'
import { mikrotik } from './mikrotik.js'
import { neighborTable } from './neighbors.js'
import { netboxApi } from './netbox/netbox.js'
import { netshClients } from './netsh-clients.js'
import { nipap } from './nipap.js'
import { nmapGreppable, nmapNormal, nmapXml } from './nmap.js'
import { phpipamDump } from './phpipam-dump.js'
import { yaml } from './yaml.js'

const textFormats: readonly TextFormat[] = [
  netboxApi,
  ownJson,
  nmapXml,
  windowsDhcp,
  keaConfig,
  awsSubnets,
  azureNetworks,
  route53,
  json,
  phpipamDump,
  netsh,
  netshClients,
  nmapNormal,
  nmapGreppable,
  dhcpdLeases,
  dhcpdConf,
  dnsmasqConf,
  dnsmasqHosts,
  dnsmasqLeases,
  mikrotik,
  ansibleInventory,
  neighborTable,
  zoneFile,
  addressList,
  yaml,
  hosts,
]
/** Tables in the layout of a particular program. */
export const tableFormats: readonly TableFormat[] = [ownTable, infoblox, keaLeases, nipap]

const QUOTED_CELL = /(?<=^|[,;\t])"[^"]*(?:""[^"]*)*"(?=[,;\t]|$)/gm
/** JSON or XML, whose strings are no cells. */
const DOCUMENT = /^\s*[{[<]/

/** A table may quote a line of another format in a cell, and is still a table. */
export function textFormatOf(text: string): TextFormat | undefined {
  let withoutCells: string | undefined
  return textFormats.find(({ recognizes }) => {
    if (!recognizes(text)) return false
    withoutCells ??= DOCUMENT.test(text) ? text : text.replace(QUOTED_CELL, '""')
    return withoutCells === text || recognizes(withoutCells)
  })
}

/** Each pattern matches strings too, in its first group, since a comment does not begin inside one. */
const comments = {
  xml: /(<!\[CDATA\[)|<!--[\s\S]*?(?:-->|$)/g,
  json: /("[^"\\\n]*(?:\\.[^"\\\n]*)*"?)|(?:\/\/|#).*|\/\*[\s\S]*?(?:\*\/|$)/g,
  sql: /('[^'\\]*(?:\\.[^'\\]*)*'?)|(?:--|#).*|\/\*[\s\S]*?(?:\*\/|$)/g,
  semicolon: /("[^"\n]*")|(?:;|(?<!\S)#).*/g,
  hash: /("[^"\n]*")|(?<![^\s;{}])#.*/g,
}

export function commentsOf(format: TextFormat, text: string): RegExp {
  if (format === phpipamDump) return comments.sql
  if (format === zoneFile || format === ansibleInventory) return comments.semicolon
  if (/^\s*</.test(text)) return comments.xml
  return format === keaConfig || json.recognizes(text) ? comments.json : comments.hash
}
