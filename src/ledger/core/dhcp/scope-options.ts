// The options that a scope's settings make, and which of them a small reply has no room for.
import {
  hexOf,
  hexOfAddress,
  NO_ROUTER,
  nameBytesOf,
  type RawOption,
  TIMER_OPTIONS,
  usualOption,
} from '../../../lib/index.js'
import { formatIpv4 } from '../../space/address/ipv4-text.js'
import type { Network } from '../entities.js'
import { type DhcpScope, routeBytesOf } from './scope.js'

const HOSTNAME = 12
/** What 548 bytes leave beside the head, type, server, times and end (268), and a usual option 61 (9) and 82 (20). */
export const OPTION_ROOM_BYTES = 251
const VALUE_BYTES_MAX = 255

/** The router that clients are told. */
export function routerOf(
  { subnet }: Network,
  { router }: Pick<DhcpScope, 'router'>,
): string | null {
  if (router) return router === NO_ROUTER ? null : router
  return subnet?.gateway == null ? null : formatIpv4(Number(subnet.gateway))
}

/** In the order for a client that asks for none in particular. Without the times, which depend on the lease. */
export function optionsOfScope(network: Network, scope: DhcpScope): RawOption[] {
  const router = routerOf(network, scope)
  const addresses = (all: readonly string[]) => all.map(hexOfAddress).join('')
  const own = [
    { code: 1, hex: addresses([formatIpv4(2 ** 32 - 2 ** (32 - network.prefixLength))]) },
    { code: 3, hex: addresses(router === null ? [] : [router]) },
    { code: 6, hex: addresses(scope.dnsServers) },
    { code: 15, hex: hexOf(scope.domain ?? '') },
    { code: 42, hex: addresses(scope.ntpServers) },
    { code: 119, hex: hexOf(scope.search.flatMap(nameBytesOf)) },
    { code: 121, hex: hexOf(routeBytesOf(scope.routes, router)) },
  ]
  return [
    ...own.filter(({ hex }) => hex !== ''),
    ...scope.options.filter(({ code }) => !TIMER_OPTIONS.includes(code)),
  ]
}

/** With code and length. A long value is split (RFC 3396). */
export function optionSizeOf(valueBytes: number): number {
  return valueBytes + 2 * Math.max(1, Math.ceil(valueBytes / VALUE_BYTES_MAX))
}

/** Names those that are dropped for a client that asks for all; empty if all fit. */
export function unfitOptions(
  network: Network,
  scope: DhcpScope,
  hostname: string | null = null,
): string {
  const options = optionsOfScope(network, scope)
  if (scope.sendHostname && hostname && !options.some(({ code }) => code === HOSTNAME))
    options.push({ code: HOSTNAME, hex: hexOf(hostname) })
  const unfit: string[] = []
  let room = OPTION_ROOM_BYTES
  for (const { code, hex } of options) {
    const [size, name] = [optionSizeOf(hex.length / 2), usualOption(code)?.name]
    if (size <= room) room -= size
    else unfit.push(name === undefined ? String(code) : `${code} (${name})`)
  }
  return unfit.join(', ')
}
