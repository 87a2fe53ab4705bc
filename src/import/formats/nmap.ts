// nmap scan results; imports the hosts that responded.
import { readAddress } from '../cells/address-cell.js'
import { readMac } from '../cells/mac-cell.js'
import { uncoded } from '../clauses/clause.js'
import { numberedLines, type TextFormat } from './format.js'
import { parseXml } from './xml.js'

const HOST_DOWN = uncoded('it did not answer, which says nothing about who has the address')

export const nmapXml: TextFormat = {
  kind: 'nmap',
  recognizes: text => /^[\s\S]{0,2000}?<nmaprun\b/.test(text),
  read(text, rows) {
    const document = parseXml(text)
    // The command line names what was scanned, not what is there.
    rows.irrelevant(document.all('nmaprun')[0]?.attributes.args ?? '')
    for (const host of document.below('host')) {
      const addresses = host.all('address').map(({ attributes }) => attributes)
      const ip = readAddress(addresses.find(({ addrtype }) => addrtype !== 'mac')?.addr ?? '')
      if (ip === null) continue
      if (host.all('status')[0]?.attributes.state !== 'up') {
        rows.leaveOut(host.row, 'address', ip, HOST_DOWN)
        continue
      }
      const names = [...host.below('hostname')].map(({ attributes }) => attributes)
      const name = names.find(({ type }) => type === 'PTR') ?? names[0]
      const { mac } = readMac(addresses.find(({ addrtype }) => addrtype === 'mac')?.addr ?? '')
      rows.address(host.row, { ip, hostname: name?.name ?? null, mac })
    }
  },
}

const REPORT = /^Nmap scan report for (\S+)(?: \((\S+)\))?( \[host down)?/

/** What nmap prints, or saves with `-oN`. */
export const nmapNormal: TextFormat = {
  kind: 'nmap',
  recognizes: text => /^Nmap scan report for /m.test(text.slice(0, 20_000)),
  read(text, rows) {
    const hosts: {
      row: number
      ip: string
      hostname: string | null
      mac: string | null
      isUp: boolean
    }[] = []
    for (const [row, line] of numberedLines(text)) {
      const [, target, address, down] = REPORT.exec(line) ?? []
      const ip = readAddress(address ?? target ?? '')
      const host = hosts.at(-1)
      if (ip !== null)
        hosts.push({
          row,
          ip,
          hostname: (address && target) ?? null,
          mac: null,
          isUp: down === undefined,
        })
      else if (host !== undefined && line.startsWith('MAC Address: '))
        host.mac = readMac(line.split(' ')[2] ?? '').mac
    }
    for (const { row, isUp, ...host } of hosts) {
      if (isUp) rows.address(row, host)
      else rows.leaveOut(row, 'address', host.ip, HOST_DOWN)
    }
  },
}

/** What nmap saves with `-oG`. */
export const nmapGreppable: TextFormat = {
  kind: 'nmap',
  recognizes: text => /^(?:# Nmap |Host: \S+ \(.*\)\tStatus: )/m.test(text.slice(0, 2000)),
  read(text, rows) {
    const seen = new Set<string>()
    for (const [row, line] of numberedLines(text)) {
      // A host has a line with its status, one with its ports, or both.
      const [, address = '', name, status = 'Up'] =
        /^Host: (\S+) \((.*?)\)\s+(?:Status: (\w+)|Ports:)/.exec(line) ?? []
      const ip = readAddress(address)
      if (ip === null || seen.has(ip)) continue
      seen.add(ip)
      if (status === 'Up') rows.address(row, { ip, hostname: name || null })
      else rows.leaveOut(row, 'address', ip, HOST_DOWN)
    }
  },
}
