// Finds a scope's boot files by trying the old server's statements on each kind of client.
import { clause } from '../../clauses/clause.js'
import type { Fields } from '../../rows.js'
import type { Client } from './conditions.js'
import type { Lose } from './losses.js'
import { hexOf } from './option-values.js'
import { type Setting, type Settings, winnerOf } from './settings.js'

type Firmware = 'bios' | 'uefi' | 'arm64'
type Trial = {
  readonly client: Client
  readonly firmware?: Firmware | undefined
  readonly isIpxe?: boolean
}

/** By option 93 (RFC 4578). */
const firmwares: { readonly [architecture: number]: Firmware } = {
  0: 'bios',
  7: 'uefi',
  9: 'uefi',
  11: 'arm64',
}
/** A custom field keeps only single spaces. */
const FILE = /^(?=.{1,127}$)[!-~]+(?: [!-~]+)*$/

function firmwareClient(vendor: string, architecture: number): Client {
  const vendorClass = `${vendor}:Arch:${String(architecture).padStart(5, '0')}:UNDI:${architecture ? '003016' : '002001'}`
  return { 60: hexOf(vendorClass), 93: hexOf([0, architecture]) }
}

const trials: readonly Trial[] = [
  ...[0, 7, 9, 11, 6, 10].flatMap(architecture => {
    const [client, firmware] = [firmwareClient('PXEClient', architecture), firmwares[architecture]]
    return [
      { client, firmware },
      { client: { ...client, 77: hexOf('iPXE'), 175: '' }, firmware, isIpxe: true },
    ]
  }),
  { client: firmwareClient('HTTPClient', 16) },
  { client: { 60: hexOf('?'), 77: hexOf('?') } },
  { client: {} },
]
export const bootClients: readonly Client[] = trials.map(({ client }) => client)

export const isBootKey = (key: Setting['key']): boolean => key === 'file' || key === 'next-server'

export function carryBoot(settings: Settings, lose: Lose): Fields {
  const [files, servers] = [settings.get('file'), settings.get('next-server')]
  if (files === undefined && servers === undefined) return {}
  const answers = trials.map(trial => ({
    ...trial,
    file: winnerOf(files, trial.client),
    server: winnerOf(servers, trial.client),
  }))
  const booting = answers.filter(({ firmware, file }) => firmware && FILE.test(file?.value ?? ''))
  const kept: { [Part in Firmware | 'ipxe' | 'server']?: Setting | undefined } = {}
  for (const { firmware, isIpxe, file } of booting) if (firmware && !isIpxe) kept[firmware] ??= file
  // Each trial with iPXE follows that of its firmware.
  kept.ipxe = booting.find(
    one => one.isIpxe && one.file?.value !== answers[answers.indexOf(one) - 1]?.file?.value,
  )?.file
  kept.server = (booting[0] ?? answers[0])?.server

  for (const { firmware, isIpxe, file, server } of answers) {
    const ours = (isIpxe ? kept.ipxe : undefined) ?? (firmware && kept[firmware])
    const pairs = [
      [file, ours],
      [server, ours && kept.server],
    ] as const
    const [old, now] =
      pairs.find(([a, b]) => !a?.lost && (a?.value ?? '') !== (b?.value ?? '')) ?? []
    const blamed = old?.value ? old : now
    if (blamed === undefined) continue
    const isUnfit = blamed === file && !FILE.test(file.value ?? '')
    const code = blamed === now ? 'row-loss-all' : ours ? 'row-loss-some' : 'row-loss-pxe-only'
    const isForAll = !ours && (blamed === winnerOf(files) || blamed === winnerOf(servers))
    const effect = clause(isUnfit ? 'row-loss-unfit' : code)
    lose(blamed.source, { effect, parts: blamed.parts }, isForAll ? 'all' : 'some')
  }
  // Without a boot server, a client asks the DHCP server for the file.
  const homeless = booting.find(({ file }) => !file?.value?.includes('://'))?.file
  if (homeless && !kept.server?.value && !kept.server?.lost && !settings.has(66))
    lose(homeless.source, { effect: clause('row-loss-boot-server'), parts: ['boot'] }, 'some')
  return Object.fromEntries(
    Object.entries(kept).flatMap(([part, one]) =>
      one?.value ? [[`dhcp_boot_${part}`, one.value]] : [],
    ),
  )
}
