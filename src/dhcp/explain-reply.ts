// Reads a reply back from the bytes that would be sent, and says where each part comes from and what is missing.
import { formatIpv4, hostSettingsOf } from '../ledger/index.js'
import { bootFor, type HostSettings } from '../lib/index.js'
import type {
  ExplainedOption,
  ExplainedReply,
  SettingSource,
  UnsentOption,
} from '../service/index.js'
import { type Exchange, settingsOf, type Verdict } from './exchange.js'
import { codes, encodeReply, type Option, readOptions } from './wire.js'

const SILENCE: ExplainedReply = {
  bootServer: null,
  bootFile: null,
  options: [],
  unsent: [],
  unset: [],
}
/** They say which message it is and which node sends it. */
const FRAME: readonly number[] = [codes.type, codes.serverId]
const ECHOES: readonly number[] = [codes.clientId, codes.architecture]
const settingKeys: { readonly [code: number]: keyof HostSettings } = {
  [codes.router]: 'router',
  [codes.dnsServers]: 'dnsServers',
  [codes.domain]: 'domain',
  [codes.ntpServers]: 'ntpServers',
  [codes.leaseTime]: 'leaseSeconds',
  [codes.search]: 'search',
  [codes.routes]: 'routes',
}

export function explainReply(exchange: Exchange, { reply, own = null }: Verdict): ExplainedReply {
  if (reply === undefined) return SILENCE
  const { request } = exchange
  const sent = new Map<number, Buffer>()
  readOptions(encodeReply(request, { serverId: 0, ...reply }), sent)
  const host = own && hostSettingsOf(own)
  const explained = (option: Option, of = host): ExplainedOption => ({
    code: option[0],
    hex: option[1].toString('hex'),
    source: sourceOf(option, exchange, of),
  })
  // A client without option 55 is told everything.
  const options = new Map([...request.options].filter(([code]) => code !== codes.wanted))
  const askingAll = { ...exchange, request: { ...request, options } }
  const unsent = new Map<number, UnsentOption>()
  for (const [reason, { options: candidates = [] }, of] of [
    ['does-not-fit', reply, host],
    ['not-asked', settingsOf(askingAll, own), host],
    ['host-has-none', settingsOf(askingAll, null), null],
  ] as const)
    for (const option of candidates)
      if (!sent.has(option[0]) && !unsent.has(option[0]) && !ECHOES.includes(option[0]))
        unsent.set(option[0], { reason, ...explained(option, of) })
  const { server = 0, file = '' } = reply.boot ?? {}
  const isHostsFile = bootFor(host?.boot ?? null, request.options) !== null
  return {
    bootServer:
      server === 0
        ? null
        : { value: formatIpv4(server), source: host?.boot?.server ? 'host' : 'scope' },
    bootFile: file === '' ? null : { value: file, source: isHostsFile ? 'host' : 'scope' },
    options: [...sent].filter(([code]) => !FRAME.includes(code)).map(option => explained(option)),
    unsent: [...unsent.values()],
    unset: [...new Set(request.options.get(codes.wanted))].filter(
      code => !sent.has(code) && !unsent.has(code),
    ),
  }
}

function sourceOf(
  [code, value]: Option,
  { scope }: Exchange,
  host: HostSettings | null,
): SettingSource {
  const isIt = (option: { code: number; hex: string }) =>
    option.code === code && option.hex === value.toString('hex')
  if (host?.options?.some(isIt)) return 'host'
  if (scope.options.some(isIt)) return 'scope'
  if (code === codes.leaseTime && value.readUInt32BE() < (host?.leaseSeconds ?? scope.leaseSeconds))
    return 'expiry'
  const key = settingKeys[code]
  if (key !== undefined)
    return host?.[key] !== undefined ? 'host' : scope[key] ? 'scope' : 'network'
  if (code === codes.mask) return 'network'
  if (code === codes.hostname) return 'host'
  return ECHOES.includes(code) ? 'client' : 'default'
}
