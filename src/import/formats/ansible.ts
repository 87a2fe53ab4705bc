// An Ansible inventory in INI form. A host's groups become a tag.
import { readAddress } from '../cells/address-cell.js'
import { excerptOf } from '../cells/field-limits.js'
import { clause } from '../clauses/clause.js'
import type { RowEmitter } from '../row-emitter.js'
import { firstLines, numberedLines, type TextFormat } from './format.js'
import { HOST_RANGE, HostPatterns } from './host-patterns.js'

const GROUP = /^\[([a-z_][\w-]*)(:vars|:children)?\]$/i
const ADDRESS_VARIABLE = /\sansible_(?:ssh_)?host=["']?([^\s"']+)/
const OTHER_VARIABLE = /(?:^|\s)(?!ansible_(?:ssh_)?host=)(\w+) ?=/g
/** Such as `[1:3].example.org`, which begins like a heading. */
const LEADING_RANGE = new RegExp(`^${HOST_RANGE.source}[\\w.[-]`, 'i')
/** A host without variables. A key in YAML would end with a colon. */
const BARE_HOST = /^[\w.:[\]-]+(?<!:)$/

type Host = { readonly row: number; address: string; readonly groups: Set<string> }

export const ansibleInventory: TextFormat = {
  kind: 'ansible',
  recognizes(text) {
    const [first = '', ...others] = firstLines(text).filter(line => !line.startsWith(';'))
    const lines = [first, ...others]
    const hasAddress = (line: string): boolean =>
      /^[\w.-]+\s/.test(line) && ADDRESS_VARIABLE.test(line)
    const hasUngroupedRange =
      lines.some(line => HOST_RANGE.test(line.split(/\s/, 1)[0] ?? '')) &&
      lines.every(line => BARE_HOST.test(line.replace(/\s+(?:#|\w+=).*/, '')))
    return GROUP.test(first) || lines.some(hasAddress) || hasUngroupedRange
  },
  read(text, rows) {
    for (const [name, { row, address, groups }] of hostsIn(text, rows)) {
      const ip = readAddress(address.replace(/^([\d.]+):\d+$/, '$1'))
      // A tag's key has only one value.
      const tags = groups.size === 0 ? [] : [`group=${[...groups].join(' ')}`]
      if (ip !== null) rows.address(row, { ip, hostname: name === address ? null : name, tags })
      else if (/^\d+\.\d+\./.test(address))
        rows.refuse(row, 'address', excerptOf(address), clause('row-bad-address'))
      else rows.leaveOut(row, 'address', excerptOf(address), clause('row-name'))
    }
  },
}

/** A host may be listed in several groups, with its address in only one of them. */
function hostsIn(text: string, rows: RowEmitter): Map<string, Host> {
  const hosts = new Map<string, Host>()
  const patterns = new HostPatterns()
  let section: RegExpExecArray | null = null
  for (const [row, line] of numberedLines(text)) {
    section = GROUP.exec(line) ?? section
    for (const [, key = ''] of /^[#;]/.test(line)
      ? []
      : line.replace(/"[^"]*"|'[^']*'/g, '').matchAll(OTHER_VARIABLE))
      rows.unreadKeys.add(key)
    // Skip comments, headings, empty lines, and the contents of `:vars` and `:children` sections.
    const isHost = !/^(?:[#;[]|$)/.test(line) || LEADING_RANGE.test(line)
    if (!isHost || section?.[2] !== undefined) continue
    const [pattern = ''] = line.split(/\s/, 1)
    const address = ADDRESS_VARIABLE.exec(line)?.[1]
    for (const name of patterns.expand(pattern)) {
      const host = hosts.get(name) ?? { row, address: name, groups: new Set() }
      host.address = address ?? host.address
      if (section?.[1] !== undefined) host.groups.add(section[1])
      hosts.set(name, host)
    }
  }
  return hosts
}
