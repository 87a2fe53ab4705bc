// dnsmasq's lease file: expiry, MAC (or IAID for IPv6), address, name and client id.
import { readAddress } from '../cells/address-cell.js'
import { excerptOf } from '../cells/field-limits.js'
import { readMac } from '../cells/mac-cell.js'
import { uncoded } from '../clauses/clause.js'
import { firstLines, numberedLines, type TextFormat } from './format.js'
import { heldBy } from './lease-holder.js'

/** The expiry is in seconds since 1970; 0 means never. */
const LEASE = /^(0|\d{9,11}) (\S+) ([0-9a-f.:]{3,45}) (\S+) (\S+)$/i
/** The `duid` line holds the server's own DHCPv6 id, not a lease. */
const ONLY_DUID = /^duid [\da-f:]+\s*$/i
const isEntry = (line: string) => line !== '' && !line.startsWith('duid ')

export const dnsmasqLeases: TextFormat = {
  kind: 'dnsmasq-leases',
  recognizes: text => LEASE.test(firstLines(text).find(isEntry) ?? '') || ONLY_DUID.test(text),
  read(text, rows) {
    for (const [row, line] of numberedLines(text)) {
      if (!isEntry(line)) continue
      const [, seconds, hardware = '', address = '', name = '*', id = ''] = LEASE.exec(line) ?? []
      const ip = readAddress(address)
      const facts = { mac: readMac(hardware).mac, expiresMs: Number(seconds) * 1000 || null }
      if (ip === null)
        rows.refuse(row, 'address', excerptOf(line), uncoded('the line is not a lease'))
      else
        rows.lease(row, {
          ip,
          hostname: name === '*' ? null : name,
          ...facts,
          ...heldBy(id, facts),
        })
    }
  },
}
