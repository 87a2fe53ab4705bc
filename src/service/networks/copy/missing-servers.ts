// Finds the routers and servers that a copy's DHCP settings name inside its targets. Hosts are not copied, so clients
// would be told of addresses at which nothing answers.
import { clause, type Sentence } from '../../../import/index.js'
import {
  addressBits,
  type CustomFields,
  parseAddress,
  rulesOfFields,
  scopeOfFields,
  serversOfScope,
} from '../../../ledger/index.js'
import { isFailure } from '../../../lib/index.js'
import type { Access } from '../../access.js'
import { contains } from '../../exports/selection.js'
import { visitInSlices } from '../../time-slicer.js'
import { listText } from './notes.js'
import type { Copy, CopyTerms } from './read-sources.js'

/** The notes are stored with the import, whose metadata is limited in size. */
const SERVERS_MAX = 50
const NETWORKS_PER_SERVER_MAX = 3

export async function missingServerNotes(
  access: Access,
  { pairs }: CopyTerms,
  copy: Copy,
): Promise<Sentence[]> {
  const networks = copy.entries.map(({ entry }) => entry).filter(one => one.entry === 'network')
  const gateways = new Set(networks.map(({ gateway }) => gateway))
  const scopes = new Map(copy.scopes.map(({ step }) => [step.cidr, step.settings]))
  const isMissing = (ip: string): boolean => {
    const address = parseAddress(ip)
    if (address === null || gateways.has(ip)) return false
    const { family, value: first } = address
    return pairs.some(({ to }) =>
      contains(to, { family, first, prefixLength: addressBits(family) }),
    )
  }
  const usersByServer = new Map<string, Set<string>>()
  await visitInSlices(access, networks, ({ network, custom_fields: fields = {} }) => {
    const cidr = String(network)
    // Settings that were imported from another DHCP server are custom fields until the scope is taken over.
    for (const ip of serversNamedBy(scopes.get(cidr) ?? (fields as CustomFields)).filter(isMissing))
      usersByServer.set(ip, (usersByServer.get(ip) ?? new Set<string>()).add(cidr))
  })
  const notes = [...usersByServer]
    .slice(0, SERVERS_MAX)
    .map(([ip, users]) => [
      clause('row-copy-no-host', { ip, list: listText(users, NETWORKS_PER_SERVER_MAX) }),
    ])
  const unlisted = usersByServer.size - notes.length
  return unlisted > 0 ? [...notes, [clause('row-copy-no-host-more', { n: unlisted })]] : notes
}

function serversNamedBy(settings: CustomFields): string[] {
  const read = rulesOfFields(settings)
  const rules = isFailure(read) ? [] : read.rules.map(rule => ({ ...rule, ranges: [] }))
  return serversOfScope({ ...scopeOfFields(settings), rules }).map(({ ip }) => ip)
}
