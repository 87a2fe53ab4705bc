// The zone file of a zone that exists here. It has what the server answers, which the service has chosen.
import type { Zone } from '../../ledger/index.js'
import type { Entry } from '../entry.js'
import type { Writer } from '../format.js'
import type { Warnings } from '../warnings.js'

const STRING_BYTES_MAX = 255
/** Refresh, retry, expire and minimum, as the server sends them. */
const SOA_TIMES = '60 10 604800 5'

export function servedZoneWriter(zone: Zone, warnings: Warnings): Writer {
  const { name: origin, ttl, ns, contact, changed } = zone
  const withoutAddress = new Set(ns.filter(name => `.${name}`.endsWith(`.${origin}`)))
  const lineOf = ({ name, type, data }: Entry) => {
    if (type === 'A' || type === 'AAAA') withoutAddress.delete(String(name))
    const owner = name === origin ? '@' : String(name).slice(0, -origin.length - 1)
    return `${owner}\tIN ${type}\t${dataText(String(type), String(data))}\n`
  }
  const soa = `${ns[0]}. ${contact}. ${changed % 2 ** 32} ${SOA_TIMES}`
  const servers = ns.map(name => `@\tIN NS\t${name}.\n`).join('')
  return {
    head: `$ORIGIN ${origin}.\n$TTL ${ttl}\n@\tIN SOA\t${soa}\n${servers}`,
    write: entries => entries.map(lineOf).join(''),
    get end() {
      return [...withoutAddress].map(name => `; ${warnings.add('no-address', name)}\n`).join('')
    },
  }
}

function dataText(type: string, data: string): string {
  if (type === 'A' || type === 'AAAA' || (type !== 'TXT' && data.endsWith('.'))) return data
  if (type !== 'TXT') return `${data}.`
  const bytes = Buffer.from(data).toString('latin1')
  const strings = bytes.match(new RegExp(`.{1,${STRING_BYTES_MAX}}`, 'gs')) ?? ['']
  const escaped = (byte: string) => `\\${String(byte.charCodeAt(0)).padStart(3, '0')}`
  return strings.map(text => `"${text.replace(/[^ -~]|["\\]/g, escaped)}"`).join(' ')
}
