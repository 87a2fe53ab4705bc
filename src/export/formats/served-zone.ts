// The zone file of a zone that exists here. It has what the server answers, which the service has chosen.
import { soaNumbersOf, withFinalDot, type Zone } from '../../ledger/index.js'
import type { Entry } from '../entry.js'
import type { Writer } from '../format.js'
import type { Warnings } from '../warnings.js'

const STRING_BYTES_MAX = 255

export function servedZoneWriter(zone: Zone, warnings: Warnings): Writer {
  const { name: origin, ttl, ns, contact } = zone
  const withoutAddress = new Set(ns.filter(name => `.${name}`.endsWith(`.${origin}`)))
  const lineOf = ({ name, type, data }: Entry) => {
    if (type === 'A' || type === 'AAAA') withoutAddress.delete(String(name))
    const owner = name === origin ? '@' : String(name).slice(0, -origin.length - 1)
    return `${owner}\tIN ${type}\t${dataText(String(type), String(data))}\n`
  }
  const soa = `${ns[0]}. ${contact}. ${soaNumbersOf(zone)}`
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
  if (type !== 'TXT') return withFinalDot(type, data)
  const bytes = Buffer.from(data).toString('latin1')
  const strings = bytes.match(new RegExp(`.{1,${STRING_BYTES_MAX}}`, 'gs')) ?? ['']
  const escaped = (byte: string) => `\\${String(byte.charCodeAt(0)).padStart(3, '0')}`
  return strings.map(text => `"${text.replace(/[^ -~]|["\\]/g, escaped)}"`).join(' ')
}
