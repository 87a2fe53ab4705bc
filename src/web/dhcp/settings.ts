// The DHCP settings that scopes and static addresses share, as the texts of a form and back.
import type { FieldReader } from '../parts/Form'
import type { Scope } from './scopes'
import { wordsIn } from './words'

/** For a static address, null means the scope's. */
export type Settings = {
  readonly [Name in 'lease_time' | 'send_hostname' | 'boot' | TextName]?:
    | Scope[Name]
    | null
    | undefined
}

/** Typed for a router, or a host's list or domain. */
export const NONE = 'none'
export const MAY_BE_NONE = ['dns_servers', 'domain', 'search', 'ntp_servers', 'routes'] as const
export const bootKinds = {
  bios: 'BIOS',
  uefi: 'UEFI',
  arm64: 'ARM64',
  http: 'UEFI HTTP',
  ipxe: 'iPXE',
} as const

export type TextName = (typeof MAY_BE_NONE)[number] | 'router' | 'options' | 'always_send'

/** @param none stands for an empty list or domain */
export function textsOf(
  settings: Settings | null,
  none: string,
  separator = ', ',
): Record<TextName, string> {
  const { dns_servers, domain, search, ntp_servers, routes, options, router, always_send } =
    settings ?? {}
  const list = (items: readonly string[] | null | undefined, by = separator): string =>
    items ? items.join(by) || none : ''
  return {
    dns_servers: list(dns_servers),
    domain: domain === '' ? none : (domain ?? ''),
    search: list(search),
    ntp_servers: list(ntp_servers),
    routes: list(
      routes?.map(({ cidr, via }) => `${cidr} via ${via}`),
      '\n',
    ),
    options: options?.map(({ code, hex, text }) => text ?? `${code}:hex=${hex}`).join('\n') ?? '',
    router: router ?? '',
    always_send:
      always_send
        ?.map(code => options?.find(one => one.code === code)?.text?.replace(/[:=].*/, '') ?? code)
        .join(', ') ?? '',
  }
}

/** What cannot be understood is sent as it was typed, so that the node names it. */
export function settingsOfForm(read: FieldReader): Record<string, unknown> {
  const words = (name: string): string[] => wordsIn(read(name))
  const routes = [...read('routes').matchAll(/(\S+)[ \t]*(?:via )?(.*)/g)]
  const boot = ['server', 'file', ...Object.keys(bootKinds)].map(key => [
    key,
    read(`boot.${key}`) || null,
  ])
  return {
    lease_time: Number(read('lease_time')),
    dns_servers: words('dns_servers'),
    domain: read('domain') || null,
    search: words('search'),
    ntp_servers: words('ntp_servers'),
    routes: routes.map(([, cidr, via = '']) => ({ cidr, via: via.trim() })),
    options: read('options').match(/\S.*/g)?.map(optionOf) ?? [],
    boot: boot.some(([, value]) => value) ? Object.fromEntries(boot) : null,
    router: read('router') || null,
    send_hostname: read('send_hostname') === 'on',
    always_send: words('always_send'),
  }
}

/** From `mtu=1400`, `224:text=hello` or `26 05dc`. */
function optionOf(line: string): object {
  const [, key = '', type, equals, value] =
    /^(.[^\s:=]*)(?::([^\s=]+))?\s*(=?)\s*(.*)$/.exec(line.trim()) ?? []
  if (!/^\d+$/.test(key)) return { name: key, type, value }
  return type || equals ? { code: Number(key), type, value } : { code: Number(key), hex: value }
}
