// The DHCP settings of a scope or a static address, as Kea writes them.
import { type DhcpScope, routeBytesOf } from '../../ledger/index.js'
import { type Boot, hexOf, NO_ROUTER, TIMER_OPTIONS, timerIn } from '../../lib/index.js'
import type { Warnings } from '../warnings.js'

/** Its `option-data`, without options 58 and 59. */
export function keaOptions(settings: Partial<DhcpScope>, routerOrNone: string | null): object[] {
  const { routes = [], options = [], alwaysSend = [] } = settings
  const router = routerOrNone === NO_ROUTER ? null : routerOrNone
  const named = [
    [3, 'routers', router],
    [6, 'domain-name-servers', settings.dnsServers?.join(', ')],
    // Kea ends a value at a comma.
    [15, 'domain-name', settings.domain?.replaceAll(',', '\\,')],
    [42, 'ntp-servers', settings.ntpServers?.join(', ')],
    [119, 'domain-search', settings.search?.join(', ')],
  ] as const
  const raw = options.filter(({ code }) => !TIMER_OPTIONS.includes(code))
  // Kea before 2.6 has no text form for routes.
  if (routes.length > 0) raw.push({ code: 121, hex: hexOf(routeBytesOf(routes, router)) })
  const forced = (code: number) => alwaysSend.includes(code) && { 'always-send': true }
  return [
    ...named.flatMap(([code, name, data]) => (data ? { name, data, ...forced(code) } : [])),
    ...raw.map(({ code, hex }) => ({ code, 'csv-format': false, data: hex, ...forced(code) })),
  ]
}

/** Kea refuses a file in which renewal comes after rebinding. */
export function keaTimers({ options = [] }: Partial<DhcpScope>): object {
  const [renew, rebind] = TIMER_OPTIONS.map(code => timerIn(options, code))
  return {
    'renew-timer': Number(renew) >= Number(rebind) ? undefined : renew,
    'rebind-timer': rebind,
  }
}

/** Kea chooses between several files, and tells HTTP boot from PXE, by client classes, which belong to no subnet. */
export function keaBoot(
  boot: Boot | null | undefined,
  subject: string,
  warnings: Warnings,
): object {
  const [file, ...others] = new Set(
    [boot?.file, boot?.bios, boot?.uefi, boot?.arm64, boot?.ipxe].filter(Boolean),
  )
  for (const other of new Set([...others, boot?.http]))
    if (other) warnings.add('boot-file', subject, other)
  return { 'next-server': boot?.server ?? undefined, 'boot-file-name': file }
}
