// Finds a scope's boot files by trying the old server's statements on each kind of client.
import { type Boot, bootFor, NO_BOOT } from '../../../lib/index.js'
import { type Clause, clause } from '../../clauses/clause.js'
import type { Fields } from '../../rows.js'
import { type Client, type Condition, traitTest } from './conditions.js'
import type { Lose } from './losses.js'
import { hexOf } from './option-values.js'
import { type Setting, type Settings, winnerOf } from './settings.js'

/** A custom field keeps only single spaces. */
export const FILE = /^(?=.{1,127}$)[!-~]+(?: [!-~]+)*$/

function firmwareClient(vendor: string, architecture: number): Client {
  const vendorClass = `${vendor}:Arch:${String(architecture).padStart(5, '0')}:UNDI:${architecture ? '003016' : '002001'}`
  return { 60: hexOf(vendorClass), 93: hexOf([0, architecture]) }
}

const pxe = (architecture: number) => firmwareClient('PXEClient', architecture)
const withIpxe = (client: Client): Client => ({ ...client, 77: hexOf('iPXE'), 175: '' })
/** By option 93 (RFC 4578): BIOS, x86-64 twice, ARM64, and others for which a scope has no file of their own. */
const firmwares = [0, 7, 9, 11, 2, 6, 8, 10].map(pxe)
const httpClient = firmwareClient('HTTPClient', 16)
export const bootClients: readonly Client[] = [
  ...firmwares,
  ...firmwares.map(withIpxe),
  httpClient,
  firmwareClient('HTTPClient', 19),
  { 60: hexOf('?'), 77: hexOf('?') },
  {},
]
const trials = bootClients.map(client => ({
  client,
  options: new Map(
    Object.entries(client).map(([code, hex]) => [Number(code), Buffer.from(hex, 'hex')]),
  ),
}))

type Kept = { readonly [Part in keyof Boot]-?: Setting | undefined }

type Outcome = { readonly kept: Kept; readonly granted: ReadonlySet<Setting> | undefined }

export const isBootKey = (key: Setting['key']): boolean => key === 'file' || key === 'next-server'

/** @param granted rules give these to the clients that would miss them */
export function carryBoot(settings: Settings, lose: Lose, granted?: ReadonlySet<Setting>): Fields {
  if (!settings.has('file') && !settings.has('next-server')) return {}
  const kept = choose(settings)
  compare(settings, { kept, granted }, lose)
  return Object.fromEntries(valuesOf(kept).map(([part, value]) => [`dhcp_boot_${part}`, value]))
}

const valuesOf = (kept: Kept) =>
  Object.entries(kept).flatMap(([part, one]) => (one?.value ? [[part, one.value] as const] : []))
const bootOf = (kept: Kept): Boot => ({ ...NO_BOOT, ...Object.fromEntries(valuesOf(kept)) })

/** The statements that a scope's boot files do not give to all their clients, and which those are. */
export function misfitsOf(settings: Settings): Map<Setting, Condition> {
  if (!settings.has('file')) return new Map()
  const kept = choose(settings)
  const [boot, missed] = [bootOf(kept), new Map<Setting, Client[]>()]
  for (const { client, options } of trials) {
    const file = winnerOf(settings.get('file'), client)
    if (!file?.value) continue
    const server = winnerOf(settings.get('next-server'), client)
    for (const [old, now] of [
      [file, bootFor(boot, options)?.file],
      [server, boot.server],
    ] as const)
      if (old?.value && old.value !== now) missed.set(old, [...(missed.get(old) ?? []), client])
  }
  const conditionOf = (clients: readonly Client[]) => {
    const types = clients.flatMap(client => client[93] ?? [])
    return types.length < clients.length || traitTest('arch', types)
  }
  return new Map([...missed].map(([one, clients]) => [one, conditionOf(clients)]))
}

/** Without a boot server, a client asks the DHCP server for the file. */
export function lacksServer(file: Setting, settings: Settings): boolean {
  return !file.value?.includes('://') && !settings.has('next-server') && !settings.has(66)
}

function choose(settings: Settings): Kept {
  const fileOf = (client?: Client) => {
    const one = client && winnerOf(settings.get('file'), client)
    return FILE.test(one?.value ?? '') ? one : undefined
  }
  const differs = (one: Client, other: Client) =>
    fileOf(one) && fileOf(one)?.value !== fileOf(other)?.value
  const chainLoaded = firmwares.find(client => differs(withIpxe(client), client))
  return {
    bios: fileOf(pxe(0)),
    uefi: fileOf(pxe(7)) ?? fileOf(pxe(9)),
    arm64: fileOf(pxe(11)),
    ipxe: chainLoaded && fileOf(withIpxe(chainLoaded)),
    http: differs(httpClient, {}) ? fileOf(httpClient) : undefined,
    file: fileOf({}),
    server: winnerOf(settings.get('next-server'), bootClients.find(fileOf) ?? pxe(0)),
  }
}

/** Lists each statement whose clients would be told something else. */
function compare(settings: Settings, { kept, granted }: Outcome, lose: Lose): void {
  const boot = bootOf(kept)
  const list = (one: Setting, effect: Clause) =>
    lose(
      one.source,
      { effect, parts: one.parts },
      one === winnerOf(settings.get(one.key)) ? 'all' : 'some',
    )
  for (const { client, options } of trials) {
    const [file, server] = [
      winnerOf(settings.get('file'), client),
      winnerOf(settings.get('next-server'), client),
    ]
    const choice = bootFor(boot, options)
    const ours = choice === null ? undefined : kept[choice.part]
    for (const [old, now] of [[file, ours], ...(ours ? [[server, kept.server]] : [])]) {
      if (old && granted?.has(old)) continue
      if (old?.lost || (old?.value ?? '') === (now?.value ?? '')) continue
      const { source, parts } = (old?.value ? old : now) as Setting
      const isTwin = client[93] === '0009' && choice?.part === 'uefi' && now === ours
      const code = isTwin ? 'row-loss-uefi' : old?.value ? 'row-loss-some' : 'row-loss-all'
      if (old?.value && !FILE.test(old.value)) list(old, clause('row-loss-unfit'))
      else lose(source, { effect: clause(code), parts }, 'some')
    }
    if (file && granted?.has(file)) continue
    if (!ours && server?.value && (settings.has(67) || !settings.has('file')))
      list(server, clause('row-loss-no-boot-file'))
    // Without a boot server, a client asks the DHCP server for the file.
    if (
      ours &&
      !ours.value?.includes('://') &&
      !boot.server &&
      !server?.lost &&
      !winnerOf(settings.get(66), client)
    )
      list(ours, clause('row-loss-boot-server'))
  }
}
