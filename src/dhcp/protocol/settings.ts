// Builds the configuration in a reply: the scope's options, the boot file, and the client's name.
import {
  type DhcpScope,
  type Network,
  nameBytesOf,
  optionsOfScope,
  parseIpv4,
} from '../../ledger/index.js'
import { bootFor, HTTP_CLIENT, timerIn } from '../../lib/index.js'
import {
  codes,
  echoesOf,
  type Option,
  type Reply,
  type Request,
  words,
} from '../transport/message-codec.js'

/** The flags of the Client FQDN option (81; RFC 4702, 2.1). */
const fqdnFlags = { server: 1, overridden: 2, encoded: 4 }
const FQDN_HEAD_BYTES = 3
const LABEL_LENGTH_MAX = 63

export type Terms = {
  /** The lease time, or null for a client that only asks for settings (INFORM). */
  readonly seconds: number | null
  /** The client's fully qualified name. It is empty if the client has none, and null if the network has no zone. */
  readonly fqdn: string | null
  /** The host name of the client's static address. */
  readonly hostname?: string | null
}
/** `scope` already includes the settings of the client's static address. */
type Place = { readonly network: Network; readonly scope: DhcpScope }
type Encoded = {
  readonly network: Network
  readonly values: ReadonlyMap<number, Buffer>
  /** The configured T1 and T2 (options 58 and 59), or Infinity if they are not set. */
  readonly renewSeconds: number
  readonly rebindSeconds: number
}

/** Caches the encoded options. Every change creates a new scope or network object, which invalidates the entry. */
const encoded = new WeakMap<DhcpScope, Encoded>()

export function settingsFor(
  request: Request,
  place: Place,
  { seconds, fqdn, hostname }: Terms,
): Pick<Reply, 'options' | 'boot'> {
  const { network, scope } = place
  const cached = encoded.get(scope)
  const known = cached?.network === network ? cached : encodeScope(place)
  const values =
    hostname && scope.sendHostname
      ? new Map(known.values).set(codes.hostname, Buffer.from(hostname))
      : known.values
  const options = seconds === null ? [] : timesOf(seconds, known)
  const wanted = new Set([codes.mask, ...(request.options.get(codes.wanted) ?? values.keys())])
  if (scope.alwaysSend) for (const code of scope.alwaysSend) wanted.add(code)
  const boot = bootFor(scope.boot, request.options)
  if (boot?.isHttp) {
    options.push([codes.vendorClass, Buffer.from(HTTP_CLIENT)])
    wanted.delete(codes.vendorClass)
  }
  for (const code of wanted) {
    const value = values.get(code)
    if (value !== undefined) options.push([code, value])
  }
  const flags = request.options.get(codes.fqdn)?.[0]
  if (flags !== undefined && fqdn !== null) options.push([codes.fqdn, encodeFqdn(flags, fqdn)])
  if (boot === null) return { options, boot }
  if (isPxeClient(request))
    options.push(
      ...echoesOf(request, [codes.architecture, codes.networkInterface, codes.machineId]),
    )
  return { options, boot: { server: boot.server ? parseIpv4(boot.server) : 0, file: boot.file } }
}

/**
 * The first label of the client's name, from option 81 or 12. An overlong label is cut to one character more than the
 * limit, so that the ledger can still see that it is too long.
 */
export function hostnameOf({ options }: Pick<Request, 'options'>): string | null {
  const fqdn = options.get(codes.fqdn)
  let name = fqdn?.subarray(FQDN_HEAD_BYTES)
  if ((fqdn?.[0] ?? 0) & fqdnFlags.encoded) name = name?.subarray(1, 1 + (name[0] ?? 0))
  const text = (name?.length ? name : options.get(codes.hostname))?.toString('latin1') ?? ''
  // Some clients end it with a zero byte.
  return text.split(/[.\0]/, 1)[0]?.slice(0, LABEL_LENGTH_MAX + 1) || null
}

/**
 * The lease time, T1 and T2. A configured timer is used only if it is shorter than the lease. If T1 would then not come
 * before T2, T1 is lowered if T2 is configured, and otherwise T2 is raised.
 */
function timesOf(seconds: number, { renewSeconds, rebindSeconds }: Encoded): Option[] {
  let renew = renewSeconds < seconds ? renewSeconds : Math.floor(seconds / 2)
  let rebind = rebindSeconds < seconds ? rebindSeconds : Math.floor((seconds * 3) / 4)
  if (renew >= rebind) {
    if (rebindSeconds < seconds) renew = Math.ceil(rebind / 2)
    else rebind = Math.floor((renew + seconds) / 2)
  }
  return [
    [codes.leaseTime, words([seconds])],
    [codes.renewTime, words([renew])],
    [codes.rebindTime, words([rebind])],
  ]
}

function encodeScope({ network, scope }: Place): Encoded {
  const known = {
    network,
    values: new Map(
      optionsOfScope(network, scope).map(({ code, hex }) => [code, Buffer.from(hex, 'hex')]),
    ),
    renewSeconds: timerIn(scope.options, codes.renewTime) ?? Infinity,
    rebindSeconds: timerIn(scope.options, codes.rebindTime) ?? Infinity,
  }
  encoded.set(scope, known)
  return known
}

/** Encodes option 81, which tells the client that the server updates its DNS records, whatever it requested. */
function encodeFqdn(asked: number, name: string): Buffer {
  const encoding = asked & fqdnFlags.encoded
  const flags = fqdnFlags.server | encoding | (asked & fqdnFlags.server ? 0 : fqdnFlags.overridden)
  return Buffer.concat([
    Buffer.of(flags, 255, 255),
    encoding && name !== '' ? Buffer.from(nameBytesOf(name)) : Buffer.from(name),
  ])
}

/** Whether the client is firmware that boots from the network, by PXE or HTTP. */
export function isFirmware({ options }: Pick<Request, 'options'>): boolean {
  return /^(?:PXE|HTTP)Client/.test(options.get(codes.vendorClass)?.toString('latin1') ?? '')
}

function isPxeClient({ options }: Pick<Request, 'options'>): boolean {
  return options.get(codes.vendorClass)?.toString('latin1').startsWith('PXEClient') === true
}
