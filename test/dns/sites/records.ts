// Records and names as BIND's tools print them, so that both servers are read by the same eyes.
import { isIP } from 'node:net'

/** Names are in lower case, with their final dot. */
export type Entry = {
  readonly owner: string
  readonly ttl: number
  readonly type: string
  readonly data: string
}

const RECORD = /^([^;\s]\S*)\s+(\d+)\s+IN\s+(\S+)\s*(.*)$/
const WORD = /(?:"(?:\\.|[^"\\])*"|\\.|[^\s"\\])+/g

export function entriesIn(text: string): Entry[] {
  return text.split('\n').flatMap(line => {
    const [, owner, ttl, type = '', data = ''] = RECORD.exec(line) ?? []
    if (owner === undefined) return []
    const words = (data.match(WORD) ?? []).map(word =>
      word.endsWith('.') ? word.toLowerCase() : word,
    )
    return { owner: owner.toLowerCase(), ttl: Number(ttl), type, data: words.join(' ') }
  })
}

export const textOf = ({ owner, ttl, type, data }: Entry): string =>
  `${owner} ${ttl} ${type} ${data}`

export const isAddress = ({ type }: Entry): boolean => type === 'A' || type === 'AAAA'

export const absolute = (name: string): string => name.toLowerCase().replace(/\.?$/, '.')

export const isWithin = (name: string, top: string): boolean =>
  name === top || name.endsWith(`.${top}`)

/** The name itself, then each name above it, without the root. */
export function lineageOf(name: string): string[] {
  const labels = name.match(/(?:\\.|[^.\\])+\./g) ?? []
  return labels.map((_, at) => labels.slice(at).join(''))
}

export function reverseNameOf(ip: string): string {
  if (isIP(ip) === 4) return `${ip.split('.').reverse().join('.')}.in-addr.arpa.`
  const [head = [], tail = []] = new URL(`http://[${ip}]`).hostname
    .slice(1, -1)
    .split('::')
    .map(half => half.split(':').filter(Boolean))
  const groups = [...head, ...Array(8 - head.length - tail.length).fill('0'), ...tail]
  const digits = groups.map(group => group.padStart(4, '0')).join('')
  return `${[...digits].reverse().join('.')}.ip6.arpa.`
}

/** The /24 or /64 around the address that a reverse name stands for, or null. */
export function networkOf(reverseName: string): string | null {
  const labels = reverseName.split('.').slice(0, -3).reverse()
  if (/^(?:\d{1,3}\.){4}in-addr\.arpa\.$/.test(reverseName))
    return `${labels.slice(0, 3).join('.')}.0/24`
  if (!/^(?:[\da-f]\.){32}ip6\.arpa\.$/.test(reverseName)) return null
  return `${labels.slice(0, 16).join('').replace(/.{4}/g, '$&:')}:/64`
}
