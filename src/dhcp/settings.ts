// What a reply tells a client besides its address: the scope's options, the file to boot, and its name.
import {
  type DhcpScope,
  formatIpv4,
  type Network,
  nameBytesOf,
  parseIpv4,
  routeBytesOf,
} from '../ledger/index.js'
import { codes, echoesOf, type Option, type Reply, type Request, words } from './wire.js'

/** Of option 81 (RFC 4702, 2.1). */
const fqdnFlags = { server: 1, overridden: 2, encoded: 4 }
const FQDN_HEAD_BYTES = 3
const LABEL_LENGTH_MAX = 63
/** By option 93 (RFC 4578). */
const firmwares: { readonly [architecture: number]: 'bios' | 'uefi' | 'arm64' } = {
  0: 'bios',
  7: 'uefi',
  9: 'uefi',
  11: 'arm64',
}

export type Terms = {
  /** null for a client that only asks for settings. */
  readonly seconds: number | null
  /** Its full name; empty if it has none; null if the network has no zone. */
  readonly fqdn: string | null
}

/** A network is a new object after each change. */
const encoded = new WeakMap<Network, ReadonlyMap<number, Buffer>>()

export function settingsFor(
  request: Request,
  { network, scope }: { readonly network: Network; readonly scope: DhcpScope },
  { seconds, fqdn }: Terms,
): Pick<Reply, 'options' | 'boot'> {
  const known = encoded.get(network) ?? encodeScope(network, scope)
  encoded.set(network, known)
  const options = seconds === null ? [] : timesOf(seconds)
  for (const code of new Set([
    codes.mask,
    ...(request.options.get(codes.wanted) ?? known.keys()),
  ])) {
    const value = known.get(code)
    if (value !== undefined) options.push([code, value])
  }
  const flags = request.options.get(codes.fqdn)?.[0]
  if (flags !== undefined && fqdn !== null) options.push([codes.fqdn, encodeFqdn(flags, fqdn)])
  const boot = bootOf(request, scope)
  if (boot !== null)
    options.push(
      ...echoesOf(request, [codes.architecture, codes.networkInterface, codes.machineId]),
    )
  return { options, boot }
}

/** The first label of the name that the client gives itself, or enough of it for the ledger to check. */
export function hostnameOf({ options }: Pick<Request, 'options'>): string | null {
  const fqdn = options.get(codes.fqdn)
  let name = fqdn?.subarray(FQDN_HEAD_BYTES)
  if ((fqdn?.[0] ?? 0) & fqdnFlags.encoded) name = name?.subarray(1, 1 + (name[0] ?? 0))
  const text = (name?.length ? name : options.get(codes.hostname))?.toString('latin1') ?? ''
  // Some clients end it with a zero byte.
  return text.split(/[.\0]/, 1)[0]?.slice(0, LABEL_LENGTH_MAX + 1) || null
}

function timesOf(seconds: number): Option[] {
  return [
    [codes.leaseTime, words([seconds])],
    [codes.renewTime, words([Math.floor(seconds / 2)])],
    [codes.rebindTime, words([Math.floor((seconds * 3) / 4)])],
  ]
}

function encodeScope({ prefixLength, subnet }: Network, scope: DhcpScope): Map<number, Buffer> {
  const gateway =
    subnet === null || subnet.gateway === null ? null : formatIpv4(Number(subnet.gateway))
  const addresses = (texts: readonly string[]) => words(texts.map(text => parseIpv4(text)))
  const own: Option[] = [
    [codes.mask, words([2 ** 32 - 2 ** (32 - prefixLength)])],
    [codes.router, addresses(gateway === null ? [] : [gateway])],
    [codes.dnsServers, addresses(scope.dnsServers)],
    [codes.domain, Buffer.from(scope.domain ?? '')],
    [codes.ntpServers, addresses(scope.ntpServers)],
    [codes.search, Buffer.from(scope.search.flatMap(nameBytesOf))],
    [codes.routes, Buffer.from(routeBytesOf(scope.routes, gateway))],
  ]
  const others = scope.options.map(({ code, hex }): Option => [code, Buffer.from(hex, 'hex')])
  return new Map([...own.filter(([, value]) => value.length > 0), ...others])
}

/** Tells the client that the server keeps its records, whatever it asked for. */
function encodeFqdn(asked: number, name: string): Buffer {
  const encoding = asked & fqdnFlags.encoded
  const flags = fqdnFlags.server | encoding | (asked & fqdnFlags.server ? 0 : fqdnFlags.overridden)
  return Buffer.concat([
    Buffer.of(flags, 255, 255),
    encoding && name !== '' ? Buffer.from(nameBytesOf(name)) : Buffer.from(name),
  ])
}

function bootOf({ options }: Request, { boot }: DhcpScope): NonNullable<Reply['boot']> | null {
  if (!boot || !isPxeClient({ options })) return null
  const architecture = options.get(codes.architecture)
  const firmware =
    firmwares[architecture && architecture.length > 1 ? architecture.readUInt16BE() : 0]
  const isIpxe = options.get(codes.userClass)?.toString('latin1') === 'iPXE'
  const file = (isIpxe ? boot.ipxe : null) ?? (firmware && boot[firmware])
  return file ? { server: boot.server ? parseIpv4(boot.server) : 0, file } : null
}

export function isPxeClient({ options }: Pick<Request, 'options'>): boolean {
  return options.get(codes.vendorClass)?.toString('latin1').startsWith('PXEClient') === true
}
