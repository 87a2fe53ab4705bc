// All formats other than plain tables. The first one to recognize a file reads it.
import { awsSubnets } from './aws.js'
import { dhcpdConf, dhcpdLeases } from './dhcpd.js'
import type { TableFormat, TextFormat } from './format.js'
import { hosts } from './hosts.js'
import { infoblox } from './infoblox.js'
import { json } from './json.js'
import { keaLeases } from './kea.js'
import { netboxApi } from './netbox.js'
import { netsh } from './netsh.js'
import { netshClients } from './netsh-clients.js'
import { nipap } from './nipap.js'
import { nmapGreppable, nmapXml } from './nmap.js'
import { ownJson, ownTable } from './own.js'
import { phpipamDump } from './phpipam-dump.js'
import { windowsDhcp } from './windows-dhcp.js'
import { zoneFile } from './zone-file.js'

export const textFormats: readonly TextFormat[] = [
  ownJson,
  netboxApi,
  nmapXml,
  windowsDhcp,
  awsSubnets,
  json,
  phpipamDump,
  netsh,
  netshClients,
  nmapGreppable,
  dhcpdLeases,
  dhcpdConf,
  zoneFile,
  hosts,
]
export const tableFormats: readonly TableFormat[] = [ownTable, infoblox, keaLeases, nipap]
