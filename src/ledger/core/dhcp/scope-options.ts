// The options that a scope's settings make, and which of them a small reply has no room for.
import {
  compressedNameBytesOf,
  hexOf,
  hexOfAddress,
  layOutOptions,
  NO_ROUTER,
  nameBytesOf,
  type RawOption,
  type SizedOption,
  spareRoomOf,
  TIMER_OPTIONS,
  usualOption,
} from '../../../lib/index.js'
import { OVERLOAD_VERSION } from '../../declarations/command-versions.js'
import { formatIpv4 } from '../../space/address/ipv4-text.js'
import type { Network } from '../entities.js'
import { type DhcpScope, routeBytesOf } from './scope.js'

const HOSTNAME = 12
const SEARCH = 119
/** What 548 bytes leave beside the head, type, server, times and end (268), and a usual option 61 (9) and 82 (20). */
const OPTION_ROOM_BYTES = 251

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
    { code: SEARCH, hex: hexOf(compressedNameBytesOf(scope.search)) },
    { code: 121, hex: hexOf(routeBytesOf(scope.routes, router)) },
  ]
  return [
    ...own.filter(({ hex }) => hex !== ''),
    ...scope.options.filter(({ code }) => !TIMER_OPTIONS.includes(code)),
  ]
}

/** Those that a reply of 548 bytes drops, for a client that asks for them in this order. */
export function unfitCodes(options: readonly RawOption[], hasBootFile: boolean): number[] {
  return codesBeyond(options, spareRoomOf({ hasBootFile }))
}

function codesBeyond(options: readonly RawOption[], spare: readonly number[]): number[] {
  const sized = options.map(({ code, hex }): SizedOption => [code, Buffer.from(hex, 'hex')])
  return layOutOptions(sized, { options: OPTION_ROOM_BYTES, spare }).unfit.map(([code]) => code)
}

/** Names those that are dropped for a client that asks for all; empty if all fit. */
export function unfitOptions(
  network: Network,
  scope: DhcpScope,
  { version, hostname = null }: { readonly version: number; readonly hostname?: string | null },
): string {
  const options = optionsOfScope(network, scope)
  if (scope.sendHostname && hostname && !options.some(({ code }) => code === HOSTNAME))
    options.push({ code: HOSTNAME, hex: hexOf(hostname) })
  const unfit =
    version < OVERLOAD_VERSION
      ? codesBeyond(uncompressed(options, scope), [])
      : unfitCodes(options, hasBootFile(scope))
  return unfit.map(codeText).join(', ')
}

function uncompressed(options: readonly RawOption[], { search }: DhcpScope): RawOption[] {
  const hex = hexOf(search.flatMap(nameBytesOf))
  return options.map(option => (option.code === SEARCH ? { code: SEARCH, hex } : option))
}

/** For any kind of client. */
function hasBootFile({ boot }: DhcpScope): boolean {
  return Object.entries(boot ?? {}).some(([part, value]) => part !== 'server' && Boolean(value))
}

function codeText(code: number): string {
  const name = usualOption(code)?.name
  return name === undefined ? String(code) : `${code} (${name})`
}
