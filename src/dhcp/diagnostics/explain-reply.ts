// Reads a reply back from the bytes that would be sent, and says where each part comes from and what is missing.
import {
  type Allocation,
  type DhcpScope,
  dhcpOf,
  formatIpv4,
  hostSettingsOf,
} from '../../ledger/index.js'
import { bootFor, type HostSettings, type RawOption, settingsOfRule } from '../../lib/index.js'
import type { ExplainedOption, ExplainedReply, Sourced, UnsentOption } from '../../service/index.js'
import { type Exchange, settingsOf, type Verdict } from '../protocol/exchange.js'
import { codes, encodeReply, type Option, readOptions } from '../transport/message-codec.js'

const SILENCE: ExplainedReply = {
  bootServer: null,
  bootFile: null,
  options: [],
  unsent: [],
  unset: [],
}
/** They say which message it is, which node sends it, and which fields have options. */
const FRAME: readonly number[] = [codes.type, codes.serverId, codes.overload]
const ECHOES: readonly number[] = [codes.clientId, codes.architecture, codes.relayAgent]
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
  const layers = layersOf(exchange, own)
  const ofRules = layers.filter(({ source }) => source !== 'host')
  const ofScope = layers.slice(-1)
  const explained = (option: Option, of = layers): ExplainedOption => ({
    code: option[0],
    hex: option[1].toString('hex'),
    ...sourceOf(option, of),
  })
  // A client without option 55 is told everything.
  const options = new Map([...request.options].filter(([code]) => code !== codes.wanted))
  const askingAll = { ...exchange, request: { ...request, options } }
  const unsent = new Map<number, UnsentOption>()
  for (const [reason, { options: candidates = [] }, of] of [
    ['does-not-fit', reply, layers],
    ['not-asked', settingsOf(askingAll, own), layers],
    ['host-has-none', settingsOf(askingAll, null), ofRules],
    ['rule-has-none', settingsOf({ ...askingAll, scope: storedScope(exchange) }, null), ofScope],
  ] as const)
    for (const option of candidates)
      if (!sent.has(option[0]) && !unsent.has(option[0]) && !ECHOES.includes(option[0]))
        unsent.set(option[0], { reason, ...explained(option, of) })
  const { server = 0, file = '' } = reply.boot ?? {}
  const setting = (has: (settings: Layer['settings']) => unknown) =>
    firstWith(layers, has) ?? { source: 'scope' as const }
  return {
    bootServer:
      server === 0 ? null : { value: formatIpv4(server), ...setting(({ boot }) => boot?.server) },
    bootFile:
      file === ''
        ? null
        : { value: file, ...setting(({ boot }) => bootFor(boot ?? null, request.options)) },
    options: [...sent].filter(([code]) => !FRAME.includes(code)).map(option => explained(option)),
    unsent: [...unsent.values()],
    unset: [...new Set(request.options.get(codes.wanted))].filter(
      code => !sent.has(code) && !unsent.has(code),
    ),
  }
}

type Layer = Sourced & { readonly settings: HostSettings | DhcpScope }

const storedScope = ({ network, scope }: Exchange): DhcpScope => dhcpOf(network) ?? scope

/** The strongest first. */
function layersOf(exchange: Exchange, own: Allocation | null): Layer[] {
  const host = own && hostSettingsOf(own)
  return [
    ...(host ? [{ source: 'host', settings: host } as const] : []),
    ...(exchange.ruling?.matched ?? []).map(
      rule => ({ source: 'rule', rule: rule.name, settings: settingsOfRule(rule) }) as const,
    ),
    { source: 'scope', settings: storedScope(exchange) },
  ]
}

function firstWith(
  layers: readonly Layer[],
  has: (settings: Layer['settings']) => unknown,
): Sourced | null {
  const { settings: _, ...sourced } = layers.find(({ settings }) => has(settings)) ?? {}
  return 'source' in sourced ? sourced : null
}

function sourceOf([code, value]: Option, layers: readonly Layer[]): Sourced {
  const isIt = (option: RawOption) => option.code === code && option.hex === value.toString('hex')
  const ofOption = firstWith(layers, ({ options }) => options?.some(isIt))
  if (ofOption !== null) return ofOption
  const seconds = layers.find(({ settings }) => settings.leaseSeconds)?.settings.leaseSeconds ?? 0
  if (code === codes.leaseTime && value.readUInt32BE() < seconds) return { source: 'expiry' }
  const key = settingKeys[code]
  if (key !== undefined)
    return firstWith(layers, settings => settings[key]) ?? { source: 'network' }
  if (code === codes.mask) return { source: 'network' }
  if (code === codes.hostname) return { source: 'host' }
  return { source: ECHOES.includes(code) ? 'client' : 'default' }
}
