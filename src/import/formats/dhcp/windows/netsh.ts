// `netsh dhcp server dump`: the script that recreates a Windows DHCP server's configuration.
import { readMac } from '../../../cells/mac-cell.js'
import type { TextFormat } from '../../format.js'
import { emptyScope } from '../../scopes.js'
import { harms, lostSetting, type Setting, type Source, setting } from '../settings.js'
import { bytesPatternOf, type WindowsScope, WindowsServer } from './windows-server.js'

/** `name` is its verb and noun, in lower case. */
type Command = Source & {
  readonly row: number
  readonly name: string
  readonly args: readonly string[]
}

const LINE = /^[ \t]*Dhcp Server (\\\\\S+|[\d.]+)\s+(.*)$/i
/** Definitions, the server's own affairs, DHCPv6 and multicast. */
const NO_SETTING =
  /^(?:delete class|(?:add|delete) (?:optiondef|mscope|filterexemption)|set (?:database|auditlog|detectconflictretry|nap|delayoffer|bindings|dnscredentials|name|comment)|v6 |mscope )/

export const netsh: TextFormat = {
  kind: 'netsh',
  recognizes: text => /^[ \t]*Dhcp Server (?:\\\\|[\d.]+ (?:add|scope) )/im.test(text),
  read(text, rows) {
    const server = new WindowsServer(rows)
    const scopes = new Map<string, WindowsScope>()
    const filters: Command[] = []
    for (const [at, line] of text.split('\n').entries()) {
      const [, host, statement = ''] = LINE.exec(line.trimEnd()) ?? []
      if (host === undefined) continue
      rows.irrelevant(host)
      const words = wordsOf(statement.replace(/^v4\s+/i, ''))
      const [, address] = /^scope$/i.test(words[0] ?? '') ? words.splice(0, 2) : []
      const name = words.splice(0, 2).join(' ').toLowerCase()
      const command = { row: at + 1, statement, name, args: words }
      const scope = scopes.get(address ?? '')
      if (NO_SETTING.test(name)) server.site.ignored.add(name)
      else if (name === 'add class')
        server.classes.set(words[0] ?? '', bytesPatternOf(words[2] ?? '') ?? '')
      else if (/^(?:add|set) filter$/.test(name)) filters.push(command)
      else if (scope !== undefined) applyCommand(scope, command, server)
      else if (address !== undefined) server.site.losses.within(null)(command, harms.unknown)
      else if (name === 'add scope') scopes.set(words[0] ?? '', scopeOf(command))
      else server.settings.push(...settingsOf(command, server))
    }
    server.settings.push(...filtersOf(filters, server))
    for (const scope of scopes.values()) server.addScope(scope)
    server.site.finish()
  },
}

function scopeOf({
  row,
  args: [address = '', mask = '', name = '', comment = ''],
}: Command): WindowsScope {
  return {
    ...emptyScope(row, address, mask),
    name,
    comment,
    settings: [],
    hostSettings: new Map(),
    superscope: '',
  }
}

function applyCommand(scope: WindowsScope, command: Command, server: WindowsServer): void {
  const { row, name, args } = command
  switch (name) {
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
    case 'set reservedoptionvalue': {
      const [ip = '', ...rest] = args
      const own = scope.hostSettings.get(ip) ?? []
      own.push(...optionOf(rest, command, server))
      scope.hostSettings.set(ip, own)
      break
    }
    case 'set superscope':
      scope.superscope = args[0] ?? ''
      break
    default:
      scope.settings.push(...settingsOf(command, server))
  }
}

function settingsOf(command: Command, server: WindowsServer): Setting[] {
  const { name, args } = command
  switch (name) {
    case 'set optionvalue':
      return optionOf(args, command, server)
    case 'set state':
      return [setting('enabled', /^[02]$/.test(args[0] ?? '') ? 'false' : null, command)]
    case 'set dnsconfig':
      return args[0] === '0' ? [] : [lostSetting(harms.dnsUpdates, command)]
    default:
      return [lostSetting(harms.unknown, command)]
  }
}

/** `add filter allow|deny MAC`, and `set filter EnforceAllowList=1 EnforceDenyList=0`, whose names may be left out. */
function filtersOf(commands: readonly Command[], server: WindowsServer): Setting[] {
  const listOf = (list: string, position: number) => {
    const flagIn = ({ args }: Command) =>
      args.find((flag, at) =>
        flag.includes('=') ? flag.toLowerCase().includes(list) : at === position,
      )
    const source = commands.findLast(one => one.name === 'set filter' && flagIn(one))
    const added = commands.filter(({ args }) => args[0]?.toLowerCase() === list)
    const macs = added.map(({ args }) => args[1] ?? '')
    return source && flagIn(source)?.endsWith('1') ? { source, macs } : null
  }
  return server.filter(listOf('allow', 0), listOf('deny', 1))
}

/** `CODE TYPE [user=CLASS] [vendor=CLASS] VALUE…` */
function optionOf(
  [code = '', type, ...rest]: readonly string[],
  source: Source,
  server: WindowsServer,
): Setting[] {
  const [user, vendor] = [/^user=./i, /^vendor=./i].map(form =>
    rest.find(word => form.test(word))?.replace(/^\w+=/, ''),
  )
  const values = rest.filter(word => !/^(?:user|vendor)=/i.test(word))
  return server.option({ code, type, values, user, vendor }, source)
}

function wordsOf(text: string): string[] {
  return [...text.matchAll(/(?:\w{4,6}=)?"[^"]*"|\S+/g)].map(([word]) => word.replaceAll('"', ''))
}
