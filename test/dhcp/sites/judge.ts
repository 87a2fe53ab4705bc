// Sends the same clients to a node and to the server that it took over from, and finds where the answers differ.
import { alwaysDiffers } from './always.js'
import type { NewServer } from './new-server.js'
import { withOldServer } from './old-server.js'
import {
  interfacesOf,
  isIn,
  readConfiguration,
  type Server,
  type Site,
  type Visitor,
} from './site.js'
import { type Fields, release, steps, type Visit, visit } from './visit.js'
import { visitorsOf } from './visitors.js'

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
  readonly visitors: readonly Visitor[]
  /** Those whose ACKs were compared in full. */
  readonly served: readonly Visitor[]
  readonly differences: readonly Difference[]
}

type Visits = { readonly visitor: Visitor; readonly old: Visit; readonly ours: Visit }

const NETWORKS_AT_ONCE = 32

/**
 * Servers choose differently within a pool. So each client asks the old server for the address that the node gave it,
 * and the pools agree if it gets that one.
 */
export async function hear(node: NewServer, site: Site): Promise<Hearing> {
  const configuration = readConfiguration(site.file)
  const { server } = configuration
  const visitors = visitorsOf(site, configuration)
  const answers = await visitNode(node, visitors)
  const options = { ...configuration, site, visitors, directory: node.lab.directory }
  const visits: Visits[] = []
  await withOldServer(options, async line => {
    for (const visitor of visitors) {
      const ours = answers.get(visitor) as Visit
      const old = await visit(line, visitor, visitor.wish ?? ours.offer.address)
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
  return {
    server,
    visitors,
    served,
    differences: visits.flatMap(one => compare(server, site, one)),
  }
}

async function visitNode(
  node: NewServer,
  visitors: readonly Visitor[],
): Promise<Map<Visitor, Visit>> {
  await node.addRelays(visitors)
  const answers = new Map<Visitor, Visit>()
  const networks = new Set(visitors.map(({ network }) => network)).values()
  const work = async (): Promise<void> => {
    for (const network of networks) {
      const there = visitors.filter(one => one.network === network)
      for (const [visitor, answer] of await visitNetwork(node, there)) answers.set(visitor, answer)
    }
  }
  await Promise.all(Array.from({ length: NETWORKS_AT_ONCE }, work))
  return answers
}

/** Leases are kept until the pool is full: whether a released address is offered again depends on the clock. */
async function visitNetwork(
  node: NewServer,
  visitors: readonly Visitor[],
): Promise<Map<Visitor, Visit>> {
  const answers = new Map<Visitor, Visit>()
  const held: [Visitor, Visit][] = []
  for (const visitor of visitors.toSorted((a, b) => Number(!a.wish) - Number(!b.wish))) {
    const { wish } = visitor
    // Those with a wish are all alike, so one who got this address by chance stands for this one too.
    const alike = wish && [...answers.values()].find(({ ack }) => ack.address === wish)
    let answer = alike || (await visit(node, visitor, wish))
    if (!answer.ack.address && held.length > 0) {
      for (const lease of held.splice(0)) await release(node, ...lease)
      answer = await visit(node, visitor, wish)
    }
    if (answer.ack.address) held.push([visitor, answer])
    answers.set(visitor, answer)
  }
  return answers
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
  { wish, network }: Visitor,
  { old, ours }: { old: Fields; ours: Fields },
): string[] {
  const addresses = [old.address, ours.address]
  if (wish !== undefined && old.address !== ours.address)
    return addresses.includes(wish) ? ['address'] : []
  if (wish !== undefined && old.address !== wish) return []
  // With silence, or in another subnet, all else differs as a matter of course.
  if (!old.address || !ours.address || isIn(network, old.address) !== isIn(network, ours.address))
    return ['address']
  return Object.keys({ ...old, ...ours })
}
