// `netsh dhcp server dump`: the script that recreates a Windows DHCP server's configuration.
import { readAddress } from '../address-cell.js'
import { readMac } from '../mac-cell.js'
import type { TextFormat } from './format.js'
import { addScope, type Scope } from './scopes.js'

const LINE = /^[ \t]*Dhcp Server \\\\\S+\s+(.*)$/i

export const netsh: TextFormat = {
  kind: 'netsh',
  recognizes: text => /^[ \t]*Dhcp Server \\\\/im.test(text),
  read(text, rows) {
    const scopes = new Map<string, Scope>()
    for (const [at, line] of text.split('\n').entries()) {
      const words = wordsOf(LINE.exec(line)?.[1] ?? '')
      const [first = '', id = ''] = words
      if (/^add$/i.test(first) && /^scope$/i.test(id)) {
        const [, , address = '', mask = '', name = '', comment = ''] = words
        const empty = { ranges: [], exclusions: [], reservations: [], gateway: null }
        scopes.set(address, { row: at + 1, address, mask, name, comment, ...empty })
      }
      const scope = /^scope$/i.test(first) ? scopes.get(id) : undefined
      if (scope !== undefined) applyCommand(scope, words.slice(2), at + 1)
    }
    for (const scope of scopes.values()) addScope(scope, rows)
  },
}

function applyCommand(
  scope: Scope,
  [verb = '', noun = '', ...args]: readonly string[],
  row: number,
): void {
  const [one = '', two = '', three = '', four = ''] = args
  switch (`${verb} ${noun}`.toLowerCase()) {
    case 'add iprange':
      scope.ranges.push({ row, first: one, last: two })
      break
    case 'add excluderange':
      scope.exclusions.push({ row, first: one, last: two })
      break
    case 'add reservedip':
      scope.reservations.push({
        row,
        ip: one,
        mac: readMac(two).mac,
        hostname: three || null,
        description: four || null,
      })
      break
    case 'set optionvalue':
      // DHCP option 3 is the router.
      if (one === '3') scope.gateway = readAddress(three)
      break
  }
}

function wordsOf(text: string): string[] {
  return [...text.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, plain]) => quoted ?? plain ?? '')
}
