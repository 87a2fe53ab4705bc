// The zone file of a zone that exists here. It has what the server answers, which the service has chosen.
import { soaNumbersOf, type Zone } from '../../ledger/index.js'
import type { Entry } from '../entry.js'
import type { Writer } from '../format.js'
import type { Warnings } from '../warnings.js'

export function servedZoneWriter(zone: Zone, warnings: Warnings): Writer {
  const { name: origin, ttl, ns, nsTtl, contact } = zone
  const withoutAddress = new Set(ns.filter(name => `.${name}`.endsWith(`.${origin}`)))
  const lineOf = ({ name, type, data, ttl: own }: Entry) => {
    if (type === 'A' || type === 'AAAA') withoutAddress.delete(String(name))
    const owner = name === origin ? '@' : String(name).slice(0, -origin.length - 1)
    return `${owner}\t${classOf(own)} ${type}\t${data}\n`
  }
  const soa = `${ns[0]}. ${contact}. ${soaNumbersOf(zone)}`
  const servers = ns.map(name => `@\t${classOf(nsTtl)} NS\t${name}.\n`).join('')
  return {
    head: `$ORIGIN ${origin}.\n$TTL ${ttl}\n@\tIN SOA\t${soa}\n${servers}`,
    write: entries => entries.map(lineOf).join(''),
    get end() {
      return [...withoutAddress].map(name => `; ${warnings.add('no-address', name)}\n`).join('')
    },
  }
}

const classOf = (ttl: unknown): string => (ttl === undefined ? 'IN' : `${ttl} IN`)
