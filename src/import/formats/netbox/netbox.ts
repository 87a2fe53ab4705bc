// NetBox API data as collected by `ipam import --from-netbox`: one list per endpoint, with empty values omitted.
import { referencePaths, storedFieldsOf } from '../../../lib/index.js'
import { clause } from '../../clauses/clause.js'
import type { RowEmitter } from '../../row-emitter.js'
import type { TextFormat } from '../format.js'
import { parseJson } from '../json-values.js'
import { addressSpaceReaders } from './netbox-addresses.js'
import { checkedDownload } from './netbox-download.js'
import { NetboxNumbers } from './netbox-numbers.js'
import {
  commonFieldsOf,
  type Lists,
  type NetboxObject,
  type Reader,
  siteOf,
} from './netbox-objects.js'

/** A site may have tags and a tenant, and an undo deletes in reverse order. */
const cataloguePaths = Object.entries({ tag: 'extras/tags', ...referencePaths }) as [
  'tag' | keyof typeof referencePaths,
  string,
][]

export const netboxApi: TextFormat = {
  kind: 'netbox',
  recognizes: text => /^\s*\{\s*"netbox"\s*:/.test(text),
  read(text, rows) {
    const { netbox, not_kept: notKept = {}, forbidden = [] } = checkedDownload(parseJson(text))
    const numbers = new NetboxNumbers(netbox, rows)
    const readers = [
      ...catalogueReaders(netbox, rows),
      ...addressSpaceReaders(netbox, rows, numbers),
      ...numbers.readers,
    ]
    let row = 0
    for (const [endpoint, read, objects = netbox[endpoint] ?? []] of readers) {
      rows.sheet = endpoint
      for (const object of objects) read(object, ++row)
    }
    const counts = Object.entries(notKept).map(([endpoint, count]) => `${count} ${endpoint}`)
    if (counts.length > 0) rows.note(clause('row-not-kept', { list: counts.join(', ') }))
    if (forbidden.length > 0) rows.note(clause('row-not-readable', { list: forbidden.join(', ') }))
  },
}

/** Objects show the names of their tags, tenant and so on, even if the token may not list those. */
function catalogueReaders(lists: Lists, rows: RowEmitter): Reader[] {
  const objects = Object.values(lists).flat()
  return cataloguePaths.map(([key, path]) => {
    const nested = objects.flatMap(
      one => (key === 'tag' ? one.tags : key === 'site' ? siteOf(one) : one[key]) ?? [],
    )
    const bySlug = new Map([...nested, ...(lists[path] ?? [])].map(one => [one.slug, one]))
    const read = (entry: NetboxObject, row: number) => {
      const { slug, name: title = null, color } = entry
      const name = key === 'tag' ? `${slug}` : `${key}=${slug}`
      const fields = commonFieldsOf(entry, storedFieldsOf[key])
      rows.add(row, { type: 'tag', name, title, color: color ? `#${color}` : null, ...fields })
    }
    return [path, read, [...bySlug.values()].filter(({ slug, name }) => slug && name)]
  })
}
