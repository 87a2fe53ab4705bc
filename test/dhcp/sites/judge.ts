// Sends the same clients to a node and to the server that it took over from, and finds where the answers differ.
import { alwaysDiffers } from './always.js'
import { type ClientClass, classesOf } from './classes.js'
import { ADDRESS, RANGE } from './layout.js'
import type { NewServer } from './new-server.js'
import { type NodeVisit, visitNode } from './node-visits.js'
import { withOldServer } from './old-server.js'
import {
  all,
  interfacesOf,
  isIn,
  isInPool,
  type Pool,
  readConfiguration,
  type Server,
  type Site,
  type Visitor,
} from './site.js'
import { type Fields, release, steps, type Visit, visit } from './visit.js'
import { visitorsByWire } from './visitors.js'

export type Difference = {
  readonly visitor: Visitor
  readonly field: string
  readonly old: string
  readonly ours: string
  /** What the old server gave the client. */
  readonly address: string | undefined
}

export type Hearing = {
  readonly server: Server
  readonly classes: readonly ClientClass[]
  readonly visitors: readonly Visitor[]
  /** Those whose ACKs were compared in full. */
  readonly served: readonly Visitor[]
  readonly differences: readonly Difference[]
}

type Visits = { readonly visitor: Visitor; readonly old: Visit; readonly ours: Visit }

/**
 * Servers choose differently within a pool. So each client asks the old server for the address that the node gave it,
 * and the pools agree if it gets that one.
 */
export async function hear(node: NewServer, site: Site): Promise<Hearing> {
  const configuration = readConfiguration(site.file)
  const { server, text } = configuration
  const classes = classesOf(configuration)
  const wires = visitorsByWire(site, configuration)
  const visitors = wires.flat()
  const answers = await visitNode(node, wires, all(text.replace(RANGE, ''), ADDRESS))
  const options = { ...configuration, site, visitors, directory: node.lab.directory }
  const visits: Visits[] = []
  await withOldServer(options, async line => {
    for (const visitor of visitors) {
      const { ours, wish } = answers.get(visitor) as NodeVisit
      const old = await visit(line, visitor, wish)
      await release(line, visitor, old)
      visits.push({ visitor, old, ours })
    }
  })
  const served = visits
    .filter(
      ({ visitor, old, ours }) =>
        fieldsToCompare(visitor, { old: old.ack, ours: ours.ack }).length > 1,
    )
    .map(({ visitor }) => visitor)
  const differences = visits.flatMap(one => [
    ...compare(server, site, one),
    ...comparePreference(one, visits),
  ])
  return { server, classes, visitors, served, differences }
}

/**
 * Any pool that admits a client will do. But if the old server prefers one that is closed to strangers, the node must
 * not choose an open one.
 */
function comparePreference(
  { visitor, old, ours }: Visits,
  visits: readonly Visits[],
): Difference[] {
  const [before, now] = [old, ours].map(({ ack }) =>
    visitor.choice?.find(pool => isInPool(pool, ack.address)),
  )
  if (!before || !now || before === now) return []
  const isOpen = (pool: Pool): boolean =>
    visits.some(
      one =>
        one.visitor.pool === pool &&
        one.visitor.name.startsWith('stranger@') &&
        isInPool(pool, one.old.ack.address),
    )
  if (isOpen(before) || !isOpen(now)) return []
  const { address = '' } = old.ack
  return [{ visitor, field: 'address', old: address, ours: ours.ack.address ?? '', address }]
}

/** One difference for each field, from the last step that shows it. */
function compare(server: Server, site: Site, visits: Visits): Difference[] {
  const { visitor } = visits
  const own = interfacesOf(site).map(({ address }) => address)
  const oldAddress = own.find(one => isIn(visitor.network, one)) ?? own[0] ?? 'the old server'
  const found = new Map<string, Difference>()
  for (const step of steps) {
    const old = withBootServer(visits.old[step], oldAddress)
    const ours = withBootServer(visits.ours[step], 'the node')
    for (const field of fieldsToCompare(visitor, { old, ours })) {
      if (old[field] === ours[field] || alwaysDiffers(server, { field, old, ours, visitor }))
        continue
      const values = { old: old[field] ?? 'none', ours: ours[field] ?? 'none' }
      if (step === 'short offer') values.old += ' (few asked for)'
      found.set(field, { visitor, field, address: old.address, ...values })
    }
  }
  return [...found.values()]
}

/** Firmware that is told no server fetches its file from the DHCP server, so equal bytes would hide a change. */
function withBootServer(fields: Fields, sender: string): Fields {
  return fields.file && !fields.file.includes('://') ? { siaddr: sender, ...fields } : fields
}

function fieldsToCompare(
  { wish, network, pool, choice }: Visitor,
  { old, ours }: { old: Fields; ours: Fields },
): string[] {
  const addresses = [old.address, ours.address]
  const admitted = addresses.filter(address => pool && isInPool(pool, address))
  if (pool && admitted.length < 2) return admitted.length === 1 ? ['address'] : []
  // Each server chose a pool. What a pool tells this kind of client is compared for those who ask for it.
  if (addresses.every(address => choice?.some(one => isInPool(one, address)))) return []
  if (pool) return Object.keys({ ...old, ...ours }).filter(field => field !== 'address')
  if (wish !== undefined && old.address !== ours.address)
    return addresses.includes(wish) ? ['address'] : []
  if (wish !== undefined && old.address !== wish) return []
  // With silence, or in another subnet, all else differs as a matter of course.
  if (!old.address || !ours.address || isIn(network, old.address) !== isIn(network, ours.address))
    return ['address']
  return Object.keys({ ...old, ...ours })
}
