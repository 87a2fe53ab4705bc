// Writes each custom field that today's source gives a meaning, with values of each type. An old program may have used
// the name for something else.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { NAME_FIELDS } from '../../src/ledger/core/dns/name-fields.js'
import { scopeSettings } from '../../src/lib/index.js'
import { builtInDetails, builtInFields } from '../../src/lib/markers.js'
import { projectRoot } from '../support/processes.js'
import type { Site } from './site.js'

const VALUES = ['1h', 60, true]
const ZONE = '/api/v1/zones/fields.example'
/** As in `customFields?.dns_ttl`, and `WIRE_FIELD = 'dhcp_shares_wire_with'`. */
const NAME_IN_SOURCE = /(?<=customFields\??\.|_FIELD = '|[fF]ields\.(?=dhcp_))[a-z][a-z_]+\b(?!\()/g

function meaningfulFields(): string[] {
  const source = join(projectRoot(), 'src')
  const found = readdirSync(source)
    .filter(folder => folder !== 'web' && !folder.includes('.'))
    .flatMap(folder => sourcesIn(join(source, folder)))
    .flatMap(text => text.match(NAME_IN_SOURCE) ?? [])
  const ofDhcp = scopeSettings.map(({ name }) => `dhcp_${name}`)
  return [
    ...new Set([...NAME_FIELDS, ...builtInFields, ...builtInDetails, ...ofDhcp, ...found]),
  ].sort()
}

function sourcesIn(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter(file => file.endsWith('.ts'))
    .map(file => readFileSync(join(folder, file), 'utf8'))
}

/** Each field goes to a new host in a zone, and to a new network. Then DNS and NetBox's API show what it did. */
export async function askFields(site: Site): Promise<void> {
  await site.ask('POST /api/v1/networks', { cidr: '100.64.0.0/22' })
  await site.ask('POST /api/v1/zones', { name: 'fields.example', networks: ['100.64.0.0/22'] })
  const fields = meaningfulFields().flatMap(name => VALUES.map(value => ({ [name]: value })))
  /** The step that made each host name, address and CIDR. */
  const steps = new Map<string, string>()
  for (const [at, custom_fields] of fields.entries()) {
    const octets = `${(at + 1) >> 8}.${(at + 1) % 256}`
    const host = { ip: `100.64.${octets}`, hostname: `field-${at}` }
    const network = { cidr: `100.${65 + (at >> 8)}.${at % 256}.0/24` }
    const note = `with ${JSON.stringify(custom_fields)}`
    for (const [list, thing] of Object.entries({ allocations: host, networks: network })) {
      const line = `POST /api/v1/${list} ${note}`
      const { status } = await site.ask(line, { ...thing, custom_fields })
      // Made without the field, so that later ids are the same if only one build refuses.
      if (status >= 400) await site.send('admin', line, thing)
      else steps.set('ip' in thing ? thing.ip : thing.cidr, line)
    }
  }
  const views = [
    [`${ZONE}/names?limit=1000`, 'data'],
    ['/api/ipam/ip-addresses/?parent=100.64.0.0/22&limit=1000', 'address'],
    ['/api/ipam/prefixes/?within=100.64.0.0/10&limit=1000', 'prefix'],
  ] as const
  for (const [path, key] of views) {
    const { json } = await site.send('admin', `GET ${path}`)
    for (const item of json.results ?? json) {
      const step = steps.get(item[key].replace('/22', ''))
      if (step !== undefined) site.transcript.note(`${step}, in ${path.split('?')[0]}`, item)
    }
  }
}
