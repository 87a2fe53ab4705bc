// `netsh dhcp server dump`: the script that recreates a Windows DHCP server's configuration.
import { readAddress } from '../address-cell.js'
import { readMac } from '../mac-cell.js'
import type { TextFormat } from './format.js'
import { addScope, type Scope } from './scopes.js'

const LINE = /^[ \t]*Dhcp Server (\\\\\S+|[\d.]+)\s+(.*)$/i

export const netsh: TextFormat = {
  kind: 'netsh',
  recognizes: text => /^[ \t]*Dhcp Server (?:\\\\|[\d.]+ (?:add|scope) )/im.test(text),
  read(text, rows) {
    const scopes = new Map<string, Scope>()
    for (const [at, line] of text.split('\n').entries()) {
      const [, server = '', command = ''] = LINE.exec(line) ?? []
      rows.irrelevant(server)
      const words = wordsOf(command)
      // A line is either `Add Scope ADDRESS MASK NAME COMMENT` or `Scope ADDRESS COMMAND...`.
      const [first = '', second = ''] = words
      if (/^add$/i.test(first) && /^scope$/i.test(second)) {
        const [, , address = '', mask = '', name = '', comment = ''] = words
        const empty = { ranges: [], exclusions: [], reservations: [], gateway: null }
        scopes.set(address, { row: at + 1, address, mask, name, comment, ...empty })
      }
      const scope = /^scope$/i.test(first) ? scopes.get(second) : undefined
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
  switch (`${verb} ${noun}`.toLowerCase()) {
    case 'add iprange': {
      const [first = '', last = ''] = args
      scope.ranges.push({ row, first, last })
      break
    }
    case 'add excluderange': {
      const [first = '', last = ''] = args
      scope.exclusions.push({ row, first, last })
      break
    }
    case 'add reservedip': {
      const [ip = '', mac = '', hostname = '', description = ''] = args
      scope.reservations.push({
        row,
        ip,
        mac: readMac(mac).mac,
        hostname: hostname || null,
        description: description || null,
      })
      break
    }
    case 'set optionvalue': {
      const [option = '', , value = ''] = args
      // DHCP option 3 is the router.
      if (option === '3') scope.gateway = readAddress(value)
      break
    }
  }
}

function wordsOf(text: string): string[] {
  return [...text.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, plain]) => quoted ?? plain ?? '')
}
