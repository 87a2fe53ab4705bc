// What a reply tells a client besides its address: the scope's options, the file to boot, and its name.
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

/** Of option 81 (RFC 4702, 2.1). */
const fqdnFlags = { server: 1, overridden: 2, encoded: 4 }
const FQDN_HEAD_BYTES = 3
const LABEL_LENGTH_MAX = 63

export type Terms = {
  /** null for a client that only asks for settings. */
  readonly seconds: number | null
  /** Its full name; empty if it has none; null if the network has no zone. */
  readonly fqdn: string | null
  /** Of its static address. */
  readonly hostname?: string | null
}
/** `scope` has the settings of the client's static address too. */
type Place = { readonly network: Network; readonly scope: DhcpScope }
type Encoded = {
  readonly network: Network
  readonly values: ReadonlyMap<number, Buffer>
  /** Infinite unless they are set. */
  readonly renewSeconds: number
  readonly rebindSeconds: number
}

/** A scope and a network are new objects after each change. */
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

/** The first label of the name that the client gives itself, or enough of it for the ledger to check. */
export function hostnameOf({ options }: Pick<Request, 'options'>): string | null {
  const fqdn = options.get(codes.fqdn)
  let name = fqdn?.subarray(FQDN_HEAD_BYTES)
  if ((fqdn?.[0] ?? 0) & fqdnFlags.encoded) name = name?.subarray(1, 1 + (name[0] ?? 0))
  const text = (name?.length ? name : options.get(codes.hostname))?.toString('latin1') ?? ''
  // Some clients end it with a zero byte.
  return text.split(/[.\0]/, 1)[0]?.slice(0, LABEL_LENGTH_MAX + 1) || null
}

/** A time that is set counts if it keeps the order: renewal, rebinding, end. The other one makes way. */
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

/** Tells the client that the server keeps its records, whatever it asked for. */
function encodeFqdn(asked: number, name: string): Buffer {
  const encoding = asked & fqdnFlags.encoded
  const flags = fqdnFlags.server | encoding | (asked & fqdnFlags.server ? 0 : fqdnFlags.overridden)
  return Buffer.concat([
    Buffer.of(flags, 255, 255),
    encoding && name !== '' ? Buffer.from(nameBytesOf(name)) : Buffer.from(name),
  ])
}

/** Whether it boots from the network, by PXE or HTTP. */
export function isFirmware({ options }: Pick<Request, 'options'>): boolean {
  return /^(?:PXE|HTTP)Client/.test(options.get(codes.vendorClass)?.toString('latin1') ?? '')
}

function isPxeClient({ options }: Pick<Request, 'options'>): boolean {
  return options.get(codes.vendorClass)?.toString('latin1').startsWith('PXEClient') === true
}
