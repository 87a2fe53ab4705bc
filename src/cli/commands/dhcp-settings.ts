// The flags of `ipam dhcp set`, and what they change in a scope.
import { type Command, InvalidArgumentError } from 'commander'
import type { Api } from '../../client/index.js'
import { omitUndefined } from '../../lib/index.js'
import { commaSeparated, textOrNull } from '../parse.js'

const UNIT_SECONDS = { d: 86_400, h: 3600, m: 60, s: 1 } as const

type Settings = Api.DhcpSettings
export type SettingOptions = Pick<Settings, 'domain' | 'search' | 'routes' | 'options'> & {
  readonly range?: readonly string[]
  readonly leaseTime?: number
  readonly dns?: string[]
  readonly ntp?: string[]
  readonly ignoreClientId?: boolean
  readonly pingCheck?: boolean
  readonly takeOver?: true
} & { readonly [Part in 'Server' | 'Ipxe' | 'Bios' | 'Uefi' | 'Arm64' as `boot${Part}`]?: string }

export function withSettings(command: Command): Command {
  const ranges = (text: string, earlier: string[] = []) => [...earlier, ...commaSeparated(text)]
  return command
    .option(
      '--range <ranges>',
      'names, ids, or such as 10.0.0.100-199, which is made if new, or widens the range in it',
      ranges,
    )
    .option('--lease-time <time>', 'such as 30m, 12h (the default) or 7d', seconds)
    .option('--dns <addresses>', 'DNS servers', commaSeparated)
    .option('--domain <name>', "the clients' domain")
    .option('--search <names>', 'domains to search', commaSeparated)
    .option('--ntp <addresses>', 'time servers', commaSeparated)
    .option('--routes <routes>', 'such as 10.8.0.0/16=10.0.0.2', routes)
    .option('--options <options>', 'others, as CODE=HEX: 26=05dc', rawOptions)
    .option('--ignore-client-id', 'tell clients apart by their MAC alone')
    .option('--no-ignore-client-id')
    .option('--ping-check', 'probe an address before it is first offered; on for a new scope')
    .option('--no-ping-check')
    .option('--boot-server <address>', 'the TFTP server for network boot')
    .option('--boot-bios <file>', 'the file for BIOS clients')
    .option('--boot-uefi <file>', 'the file for x86-64 UEFI clients')
    .option('--boot-arm64 <file>', 'the file for ARM64 UEFI clients')
    .option('--boot-ipxe <file>', 'the file or URL for clients that run iPXE')
    .option('--take-over', 'take over the imported scopes and leases of this network')
    .addHelpText(
      'after',
      "\nOnly what is given changes. A list has commas, and replaces the old one. An empty value removes what was there: --ntp ''",
    )
}

/** The scope's settings with the flags applied, but for `--range` and `--take-over`. */
export function changedSettings(scope: Api.DhcpScope | null, flags: SettingOptions): Settings {
  const { bootServer, bootIpxe, bootBios, bootUefi, bootArm64 } = flags
  const given = {
    server: bootServer,
    ipxe: bootIpxe,
    bios: bootBios,
    uefi: bootUefi,
    arm64: bootArm64,
  }
  const boot = Object.entries({ ...scope?.boot, ...omitUndefined(given) })
  return omitUndefined({
    ranges: scope?.ranges,
    lease_time: flags.leaseTime ?? scope?.lease_time,
    dns_servers: flags.dns ?? scope?.dns_servers,
    domain: textOrNull(flags.domain ?? scope?.domain ?? undefined),
    ntp_servers: flags.ntp ?? scope?.ntp_servers,
    search: flags.search ?? scope?.search,
    routes: flags.routes ?? scope?.routes,
    options: flags.options ?? scope?.options,
    ignore_client_id: flags.ignoreClientId ?? scope?.ignore_client_id,
    ping_check: flags.pingCheck,
    boot: boot.length === 0 ? undefined : Object.fromEntries(boot.filter(([, value]) => value)),
  })
}

/** In the largest unit that is exact, as `--lease-time` reads it. */
export function leaseTimeText(seconds: number): string {
  const [unit, size] = Object.entries(UNIT_SECONDS).find(([, size]) => seconds % size === 0) ?? []
  return `${seconds / (size ?? 1)}${unit}`
}

export function seconds(text: string): number {
  const [, count, unit] = /^(\d+)([dhms])$/.exec(text) ?? []
  if (unit === undefined) throw new InvalidArgumentError('A time like 30m, 12h or 7d is needed.')
  return Number(count) * UNIT_SECONDS[unit as keyof typeof UNIT_SECONDS]
}

function routes(text: string): Settings['routes'] {
  return pairs(text, /^(.+)=(.+)$/, 'CIDR=ROUTER').map(([cidr, via]) => ({ cidr, via }))
}

function rawOptions(text: string): Settings['options'] {
  return pairs(text, /^(\d+)=(.*)$/, 'CODE=HEX').map(([code, hex]) => ({ code: Number(code), hex }))
}

function pairs(text: string, pattern: RegExp, form: string): (readonly [string, string])[] {
  return commaSeparated(text).map(pair => {
    const [, left, right = ''] = pattern.exec(pair) ?? []
    if (left === undefined) throw new InvalidArgumentError(`Each must be ${form}.`)
    return [left, right]
  })
}
