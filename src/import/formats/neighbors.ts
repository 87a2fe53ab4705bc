// ARP and neighbor tables: `arp -a` on Linux, macOS and Windows, `arp -n`, `ip neigh`, and Cisco's `show ip arp`.
import { readAddress } from '../cells/address-cell.js'
import { excerptOf } from '../cells/field-limits.js'
import { readMac } from '../cells/mac-cell.js'
import { uncoded } from '../clauses/clause.js'
import { firstLines, numberedLines, type TextFormat } from './format.js'

const IP = '(?<ip>[0-9a-f]{1,4}[.:][0-9a-f.:]{1,40})'
/** One pattern per tool, in this order: `arp -a`, `ip neigh` (two), `arp -n`, Cisco, Windows. */
const layouts = [
  `(?<name>\\S+) \\(${IP}\\) (?:at|auf|à|en) (?<mac>\\S+)`,
  `${IP} (?:dev \\S+ )?lladdr (?<mac>\\S+)`,
  `${IP} (?:dev \\S+ )?(?:router )?(?:FAILED|INCOMPLETE)$`,
  `${IP} (?:ether (?<mac>\\S+) [CMP]|\\(incomplete\\))`,
  `Internet ${IP} [\\d-]+ (?<mac>\\S+) ARPA`,
  // The last word (dynamic, static or invalid) is localized, so only its start is matched.
  `${IP} (?<mac>(?:[0-9a-f]{2}-){5}[0-9a-f]{2}) (?:d[yi]n[aá]mi|[eé]?st[aá]ti|invalid|ungültig|动态|静态)\\S*$`,
].map(layout => new RegExp(`^${layout}`, 'i'))
/** Windows prints `Interface: 10.0.0.5 --- 0x4` above each interface's entries. */
const INTERFACE_HEADING = / --- 0x[0-9a-f]+$/i
/** The lowest bit of the first byte marks a multicast or broadcast MAC. */
const MULTICAST_MAC = /^.[13579bdf]/

export const neighborTable: TextFormat = {
  kind: 'arp',
  recognizes(text) {
    const lines = firstLines(text).filter(hasAddress)
    return lines.filter(line => entryOf(line) !== undefined).length > lines.length / 2
  },
  read(text, rows) {
    for (const [row, line] of numberedLines(text)) {
      if (!hasAddress(line)) continue
      const entry = entryOf(line)
      const ip = readAddress(entry?.ip ?? '')
      const { mac } = readMac(entry?.mac ?? '')
      if (ip === null)
        rows.refuse(row, 'address', excerptOf(line), uncoded('the line is not a neighbor entry'))
      else if (mac === null) rows.leaveFree(row, ip, uncoded('no host answered at this address'))
      else if (MULTICAST_MAC.test(mac))
        rows.leaveFree(row, ip, uncoded('it is a broadcast or multicast address'))
      else if (/^(?:fe80:|169\.254\.)/.test(ip))
        rows.leaveOut(row, 'address', ip, uncoded('it is a link-local address'))
      else
        rows.address(row, { ip, mac, hostname: entry?.name === '?' ? null : (entry?.name ?? null) })
    }
  },
}

function hasAddress(line: string): boolean {
  return (
    /\d\.\d{1,3}\.\d{1,3}\.\d|^[0-9a-f]{4}:/i.test(line) &&
    !INTERFACE_HEADING.test(line) &&
    !line.startsWith('#')
  )
}

function entryOf(line: string): { readonly [name: string]: string | undefined } | undefined {
  const singleSpaced = line.replace(/\s+/g, ' ')
  return layouts.find(layout => layout.test(singleSpaced))?.exec(singleSpaced)?.groups
}
