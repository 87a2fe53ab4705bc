// The kinds of client: those that every site has, and the members of its classes with their near misses.
import { option } from '../messages.js'
import type { ClientClass, Trait } from './classes.js'
import type { Visitor } from './site.js'

/** `mac` may be only its beginning. */
export type Kind = Omit<Visitor, 'network' | 'mac'> & { readonly mac?: string }

/** A class with many subclasses tests them all alike. */
const NEAR_MISSES_PER_CLASS = 2
const PAIRS_MAX = 6
const NAMES: { readonly [subject: string]: string } = {
  12: 'name',
  60: 'vendor',
  61: 'id',
  77: 'user',
}

const firmware = (name: string, architecture: number, vendor = 'PXEClient'): Kind => ({
  name,
  options: {
    60: `${vendor}:Arch:${String(architecture).padStart(5, '0')}:UNDI:003016`,
    93: [0, architecture],
    94: [1, 3, 16],
    97: Array.from({ length: 17 }, (_, n) => n),
  },
})
const ipxe = ({ name, options }: Kind): Kind => ({
  name: `ipxe-${name}`,
  options: { ...options, 77: 'iPXE', 175: [19, 1, 1] },
})
export const [BIOS, UEFI] = [firmware('bios', 0), firmware('uefi7', 7)]
export const EVERYWHERE: readonly Kind[] = [
  { name: 'stranger' },
  { name: 'laptop', options: { 12: 'laptop', 60: 'MSFT 5.0', 51: [0, 0, 14, 0] } },
  BIOS,
]
export const FIRMWARES: readonly Kind[] = [
  UEFI,
  firmware('uefi9', 9),
  firmware('arm64', 11),
  firmware('uefi6', 6),
  firmware('http', 16, 'HTTPClient'),
  ipxe(BIOS),
  ipxe(UEFI),
]

export const macOf = (bytes: readonly number[]): string =>
  bytes.map(byte => byte.toString(16).padStart(2, '0')).join(':')

/** One for each thing that a class tests, one for each condition that needs several, and some in two classes. */
export function membersOf(classes: readonly ClientClass[]): Kind[] {
  const groups = classes.map(({ alternatives }) =>
    alternatives.filter(traits => !traits.some(isWholeMac)).map(traits => traits.map(kindOf)),
  )
  const members = groups.map(group => group.map(kinds => kinds.reduce(both)))
  const firsts = unique(members.flatMap(kinds => kinds.slice(0, 1)))
  const pairs = firsts.flatMap((one, position) => {
    const other = firsts.slice(position + 1).find(next => canBeBoth(one, next))
    return other ? [both(one, other)] : []
  })
  return unique([...members.flat(), ...groups.flat(2), ...pairs.slice(0, PAIRS_MAX)])
}

/** They tell a whole value from a beginning, an end and a part, and one case from any. */
export function nearMissesOf(classes: readonly ClientClass[]): Kind[] {
  const traits = classes.flatMap(({ alternatives }) =>
    alternatives
      .flat()
      .filter(one => !firmwareOf(one))
      .slice(0, NEAR_MISSES_PER_CLASS),
  )
  return unique(
    traits.flatMap(({ subject, bytes }) => {
      const changed = bytes.with(-1, (bytes.at(-1) ?? 0) ^ 1)
      if (subject === 'mac') return bytes.length < 6 ? [kindOf({ subject, bytes: changed })] : []
      const text = Buffer.from(bytes).toString('latin1')
      const otherCase = /[a-z]/.test(text) ? text.toUpperCase() : text.toLowerCase()
      // Host names have no case in DNS, nor on a node.
      const cased = subject !== 12 && isText(bytes) ? [[...Buffer.from(otherCase)]] : []
      const x = 'x'.charCodeAt(0)
      return [changed, [...bytes, x], [x, ...bytes], ...cased].map(bytes =>
        kindOf({ subject, bytes }),
      )
    }),
  )
}

export const isWholeMac = ({ subject, bytes }: Trait): boolean =>
  subject === 'mac' && bytes.length >= 6

export function both(one: Kind, other: Kind): Kind {
  const options = { ...one.options, ...other.options }
  const agent = [one, other].flatMap(kind => [...Buffer.from(kind.options?.[82] ?? '')])
  if (agent.length > 0) options[82] = agent
  return { ...other, ...one, name: `${one.name}+${other.name}`, options }
}

export function canBeBoth(one: Kind, other: Kind): boolean {
  const isShared = (code: string): boolean => code in (other.options ?? {})
  return !(one.mac && other.mac) && !Object.keys(one.options ?? {}).some(isShared)
}

const unique = (kinds: readonly Kind[]): Kind[] => [
  ...new Map(kinds.map(one => [one.name, one])).values(),
]
const isText = (bytes: readonly number[]): boolean => bytes.every(byte => byte >= 32 && byte < 127)

function kindOf(trait: Trait): Kind {
  const { subject, bytes } = trait
  if (subject === 'mac') return { name: `${macOf(bytes)}:*`, mac: macOf(bytes) }
  const value = isText(bytes) ? Buffer.from(bytes).toString() : macOf(bytes)
  const options =
    typeof subject === 'number'
      ? { [subject]: bytes }
      : { 82: option(subject === 'circuit' ? 1 : 2, bytes) }
  return firmwareOf(trait) ?? { name: `${NAMES[subject] ?? subject}=${value}`, options }
}

/** What only firmware sends comes with all else that firmware sends. */
function firmwareOf({ subject, bytes }: Trait): Kind | undefined {
  const text = Buffer.from(bytes).toString('latin1')
  if (subject === 175 || (subject === 77 && text === 'iPXE')) return ipxe(BIOS)
  const isVendor = subject === 60 && /^(PXEClient|HTTPClient|x{15}\d{5}$)/.test(text)
  if (subject !== 93 && !isVendor) return undefined
  const number = isVendor
    ? Number(/\d{5}/.exec(text) ?? (text[0] === 'H' ? 16 : 0))
    : (bytes.at(-1) ?? 0)
  const usual = [BIOS, ...FIRMWARES].find(({ options }) => options?.[93]?.[1] === number)
  return usual ?? firmware(`arch${number}`, number, text[0] === 'H' ? 'HTTPClient' : 'PXEClient')
}
