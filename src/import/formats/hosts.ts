// /etc/hosts: an address, blanks, then names.
import { readAddress, readAddresses } from '../cells/address-cell.js'
import { cidrOf } from '../cells/cidr-cell.js'
import { excerptOf } from '../cells/field-limits.js'
import { statusFromHostname } from '../cells/status-words.js'
import { clause, uncoded } from '../clauses/clause.js'
import { meaningOf } from '../tables/header-words.js'
import type { TextFormat } from './format.js'

const LOCAL_ADDRESS = /^(?:127\.|0\.0\.0\.0$|255\.255\.255\.255$|::1$|::$|f[ef]\w\w:)/i

/** The comment that phpIPAM's export writes above a network's hosts: `# Office (10.0.0.0/24) - …`. */
const NETWORK_COMMENT = /^# (.*) \((\S+\/\d+)\) - /

type Entry = { row: number; ip: string | null; address: string; names: string[]; comment: string }

/** @returns null unless most lines are an address followed by names */
function entriesOf(text: string): Entry[] | null {
  const entries: Entry[] = []
  let invalidCount = 0
  for (const [at, line] of text.split('\n').entries()) {
    const [content = '', ...comment] = line.split('#')
    const [address = '', ...names] = content.trim().split(/[ \t]+/)
    if (address === '') continue
    const ip = readAddress(address)
    // A header makes it a table, in which a cell of two words is not two names.
    if (
      entries.length === invalidCount &&
      line.includes('\t') &&
      meaningOf(line.split('\t')[0] ?? '') === 'address'
    )
      return null
    const areNames = names.length > 0 && names.every(name => /^[\w.-]+$/.test(name))
    if (ip === null || !areNames) invalidCount++
    entries.push({ row: at + 1, ip, address, names, comment: comment.join('#').trim() })
  }
  return entries.length > 2 * invalidCount ? entries : null
}

export const hosts: TextFormat = {
  kind: 'hosts',
  recognizes: text =>
    !/[;,|]/.test(text.slice(0, 4096).replace(/#.*/g, '')) && entriesOf(text) !== null,
  read(text, rows) {
    const lines = text.split('\n')
    let lineIndex = 0
    for (const { row, ip, address, names, comment } of entriesOf(text) ?? []) {
      // Add the networks that phpIPAM's comments name in the lines up to this entry.
      for (; lineIndex < row; lineIndex++) {
        const [, description = null, cidrText = ''] =
          NETWORK_COMMENT.exec(lines[lineIndex] ?? '') ?? []
        const cidr = cidrOf(cidrText)
        if (cidr !== null) rows.network(lineIndex + 1, { cidr, description })
      }
      if (ip === null) {
        const [parsed] = readAddresses(address)
        // An `unclear` result says why, and whether to refuse the row or leave it out.
        if (parsed?.kind === 'unclear') rows.skip(row, 'address', excerptOf(address), parsed)
        else if (parsed !== undefined)
          rows.refuse(row, 'address', excerptOf(address), uncoded('it is not a single address'))
        continue
      }
      if (statusFromHostname(names.join(' ')) === 'free' && comment === '') {
        rows.leaveOut(row, 'address', ip, clause('row-free'))
        continue
      }
      if (LOCAL_ADDRESS.test(ip)) {
        rows.leaveOut(row, 'address', ip, clause('row-special'))
        continue
      }
      const [hostname = null, ...aliases] = names
      const also = aliases.length === 0 ? null : `also ${aliases.join(', ')}`
      const description = [comment, also].filter(Boolean).join('\n') || null
      rows.address(row, { ip, hostname, description, nameFrom: 'hosts' })
    }
  },
}
