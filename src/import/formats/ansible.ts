// An Ansible inventory in INI form. A host's groups become a tag.
import { readAddress } from '../cells/address-cell.js'
import { excerptOf } from '../cells/field-limits.js'
import { clause } from '../clauses/clause.js'
import type { RowEmitter } from '../row-emitter.js'
import { firstLines, numberedLines, type TextFormat } from './format.js'

const GROUP = /^\[([a-z_][\w-]*)(:vars|:children)?\]$/i
const ADDRESS_VARIABLE = /\sansible_(?:ssh_)?host=["']?([^\s"']+)/
const OTHER_VARIABLE = /(?:^|\s)(?!ansible_(?:ssh_)?host=)(\w+) ?=/g

type Host = { readonly row: number; address: string; readonly groups: Set<string> }

export const ansibleInventory: TextFormat = {
  kind: 'ansible',
  recognizes(text) {
    const [first = '', ...others] = firstLines(text).filter(line => !line.startsWith(';'))
    return (
      GROUP.test(first) ||
      [first, ...others].some(line => /^[\w.-]+\s/.test(line) && ADDRESS_VARIABLE.test(line))
    )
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
  let section: RegExpExecArray | null = null
  for (const [row, line] of numberedLines(text)) {
    section = GROUP.exec(line) ?? section
    for (const [, key = ''] of /^[#;]/.test(line)
      ? []
      : line.replace(/"[^"]*"|'[^']*'/g, '').matchAll(OTHER_VARIABLE))
      rows.unreadKeys.add(key)
    // Skip comments, headings, empty lines, and the contents of `:vars` and `:children` sections.
    if (/^(?:[#;[]|$)/.test(line) || section?.[2] !== undefined) continue
    const [name = ''] = line.split(/\s/, 1)
    const host = hosts.get(name) ?? { row, address: name, groups: new Set() }
    host.address = ADDRESS_VARIABLE.exec(line)?.[1] ?? host.address
    if (section?.[1] !== undefined) host.groups.add(section[1])
    hosts.set(name, host)
  }
  return hosts
}
