// Network boot: the setting's form, and which of its files a client gets.
import { type Form, SETTINGS_VERSION } from './forms.js'

/** The field `file` has 128 bytes, with a closing zero. */
const BOOT_FILE = /^[ -~]{1,127}$/
const FIRST_PARTS = ['server', 'ipxe', 'bios', 'uefi', 'arm64'] as const
/** Stored only if they are set. In a command, an absent one keeps its value, and an empty one is removed. */
const ADDED_PARTS = ['file', 'http'] as const
const BOOT_PARTS = [...FIRST_PARTS, ...ADDED_PARTS]
type BootPart = (typeof BOOT_PARTS)[number]
/** The file for each kind of client, and the address of the server that has them. */
export type Boot = Readonly<Record<(typeof FIRST_PARTS)[number], string | null>> & {
  readonly [Part in (typeof ADDED_PARTS)[number]]?: string
}

export const NO_BOOT: Boot = { server: null, ipxe: null, bios: null, uefi: null, arm64: null }

const given = (boot: Boot | null) =>
  BOOT_PARTS.flatMap(part => (boot?.[part] ? [[part, boot[part]] as const] : []))

/** In the stored form: null if it has no part. */
function bootFrom(read: (part: BootPart) => string | null | undefined): Boot | null {
  const parts = BOOT_PARTS.map(part => [part, read(part)]).filter(([, text]) => text)
  return parts.length === 0 ? null : { ...NO_BOOT, ...Object.fromEntries(parts) }
}

/** What a command means, whose added parts keep their values when they are omitted. */
export function bootAfter(old: Boot | null, asked: Boot | null): Boot | null {
  return asked && { ...old, ...asked }
}

/** What a command must say to turn `now` into `wanted`. */
export function bootToRestore(wanted: Boot | null, now: Boot | null): Boot | null {
  const removed = ADDED_PARTS.filter(part => now?.[part]).map(part => [part, ''])
  return wanted && { ...Object.fromEntries(removed), ...wanted }
}

/** If the host has any file, its files replace all of the scope's. */
export function withHostBoot(scope: Boot | null, host: Boot | null): Boot | null {
  const files = given(host).some(([part]) => part !== 'server') ? host : scope
  return bootFrom(part => (part === 'server' ? (host?.server ?? scope?.server) : files?.[part]))
}

export function bootFiles(helps: Record<BootPart, string>): Form<Boot | null> {
  const parts = Object.fromEntries([
    ...FIRST_PARTS.map(part => [part, { maybe: 'word' }]),
    ...ADDED_PARTS.map(part => [part, { since: SETTINGS_VERSION, added: 'blank' }]),
  ])
  return {
    shape: { maybe: { parts } },
    initial: null,
    check: (boot, field, { address, refuse }) =>
      bootFrom(part => {
        const [text, name] = [boot?.[part] ?? null, `${field}.${part}`]
        if (text === null || (text === '' && !(part in NO_BOOT))) return null
        if (part === 'server') return address(name, text)
        if (BOOT_FILE.test(text)) return text
        return refuse(name, text, 'must be 1 to 127 printable ASCII characters')
      }),
    history: {
      write: boot => boot && Object.fromEntries(given(boot)),
      read: (shown: Partial<Boot> | null) => shown && { ...NO_BOOT, ...shown },
    },
    fields: {
      names: `boot_(?:${FIRST_PARTS.join('|')})`,
      later: { names: `boot_(?:${ADDED_PARTS.join('|')})`, since: SETTINGS_VERSION },
      write: boot => Object.fromEntries(given(boot).map(([part, text]) => [`boot_${part}`, text])),
      read: texts => bootFrom(part => texts[`boot_${part}`]),
    },
    flags: Object.entries(helps).map(([part, help]) => ({
      usage: `--boot-${part} <${part === 'server' ? 'address' : 'file'}>`,
      help,
      part,
    })),
    line: {
      label: 'boot',
      text: boot =>
        given(boot)
          .map(pair => pair.join('='))
          .join(', '),
    },
  }
}

const [VENDOR_CLASS, USER_CLASS, ARCHITECTURE] = [60, 77, 93]
export const HTTP_CLIENT = 'HTTPClient'
type BootFile = Exclude<BootPart, 'server'>
type ByArchitecture = { readonly [architecture: number]: BootFile }
/** By option 93 (RFC 4578, and IANA's registry). */
const pxeFiles: ByArchitecture = { 0: 'bios', 7: 'uefi', 9: 'uefi', 11: 'arm64' }
const httpFiles: ByArchitecture = { 16: 'uefi', 19: 'arm64' }

export const isBootUrl = (file: string | null | undefined): boolean =>
  /^https?:\/\//i.test(file ?? '')

export type BootChoice = {
  readonly part: BootFile
  readonly file: string
  readonly server: string | null
  /** The reply needs `HTTP_CLIENT` as its option 60, or the firmware ignores it. */
  readonly isHttp: boolean
}

/** @param options those that the client sends, by code @returns null if it gets neither file nor server */
export function bootFor(
  boot: Boot | null,
  options: ReadonlyMap<number, Buffer>,
): BootChoice | null {
  if (boot === null) return null
  const vendor = options.get(VENDOR_CLASS)?.toString('latin1') ?? ''
  const bytes = options.get(ARCHITECTURE)
  const architecture = bytes && bytes.length > 1 ? bytes.readUInt16BE() : 0
  const isHttpClient = vendor.startsWith(HTTP_CLIENT)
  const fitting: (BootFile | false | undefined)[] = []
  if (vendor.startsWith('PXEClient'))
    fitting.push(
      options.get(USER_CLASS)?.toString('latin1') === 'iPXE' && 'ipxe',
      pxeFiles[architecture],
    )
  const ofFirmware = httpFiles[architecture]
  if (isHttpClient) fitting.push('http', ofFirmware && isBootUrl(boot[ofFirmware]) && ofFirmware)
  const part = fitting.find(one => one && boot[one]) || 'file'
  const file = boot[part]
  return file ? { part, file, server: boot.server, isHttp: isHttpClient && isBootUrl(file) } : null
}
