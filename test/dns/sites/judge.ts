// Gives zone files to BIND and to a fresh node, asks both the same, and lists where they differ.
import { join } from 'node:path'
import { type DnsNode, makeDnsNodes } from '../nodes.js'
import { alwaysDiffers, comparable, entriesOf } from './always.js'
import { addNetworks, exportFrom, importZone, type Report, transferFrom } from './new-server.js'
import { type OldServer, startBind } from './old-server.js'
import { type Question, questionsFor } from './questions.js'
import { type Entry, textOf } from './records.js'
import { askAll, type Reply, transferOf } from './replies.js'
import type { Zone } from './zone.js'

/** One of a transfer or an export has the type `AXFR` or `export`, and is about one set of records. */
export type Difference = Question & {
  readonly old: Side
  readonly ours: Side
}
/** @property entries those that the other side lacks */
type Side = { readonly status: string; readonly entries: readonly Entry[] }

/** What BIND said, for any number of hearings. */
export type Testimony = {
  readonly zones: readonly Zone[]
  readonly bind: OldServer
  readonly questions: readonly Question[]
  readonly replies: readonly Reply[]
}

export type Hearing = {
  readonly imports: readonly { readonly zone: Zone; readonly report: Report }[]
  readonly differences: readonly Difference[]
}

/** The caller stops `bind`. */
export async function askBind(directory: string, zones: readonly Zone[]): Promise<Testimony> {
  const bind = await startBind(join(directory, 'bind'), zones)
  const questions = questionsFor(zones)
  const replies = await askAll(bind, questions).catch(async error => {
    await bind.stop()
    throw error
  })
  return { zones, bind, questions, replies }
}

/** @param order the zones as they are imported */
export async function hear(
  testimony: Testimony,
  order: readonly Zone[],
  { directory, hasNetworks }: { readonly directory: string; readonly hasNetworks: boolean },
): Promise<Hearing> {
  const [node] = (await makeDnsNodes(directory, 1)) as [DnsNode]
  node.daemon.start()
  try {
    await node.daemon.ready()
    if (hasNetworks) await addNetworks(node, order)
    const imports = []
    for (const zone of order)
      imports.push({ zone, report: await importZone(node, directory, zone) })
    const differences = await inReplies(testimony, node)
    for (const zone of order) {
      const old = await transferOf(testimony.bind, zone.name)
      if (old.length === 0) throw new Error(`BIND does not serve ${zone.name}`)
      const copies = {
        AXFR: await transferFrom(node, zone, testimony.bind),
        export: await exportFrom(node, directory, zone),
      }
      for (const [type, ours] of Object.entries(copies))
        differences.push(...inCopy({ name: zone.name, type }, old, ours, testimony.zones))
    }
    return { imports, differences }
  } finally {
    await node.daemon.end('SIGKILL')
  }
}

async function inReplies({ zones, questions, replies }: Testimony, node: DnsNode) {
  const ourReplies = await askAll(node, questions)
  return questions.flatMap((question, at): Difference[] => {
    const [old, ours] = [replies[at], ourReplies[at]] as [Reply, Reply]
    const [lost, added] = unmatched(entriesOf(old), entriesOf(ours), zones)
    const isSame = old.status === ours.status && lost.length + added.length === 0
    if (isSame || alwaysDiffers(question, old, ours)) return []
    return [
      {
        ...question,
        old: { status: old.status, entries: lost },
        ours: { status: ours.status, entries: added },
      },
    ]
  })
}

/** @param ours is a text if there is no copy */
function inCopy(
  question: Question,
  old: readonly Entry[],
  ours: readonly Entry[] | string,
  zones: readonly Zone[],
): Difference[] {
  if (typeof ours === 'string' || ours.length === 0) {
    const status = `REFUSED ${ours}`.trim()
    return [{ ...question, old: { status: 'NOERROR', entries: [] }, ours: { status, entries: [] } }]
  }
  const [lost, added] = unmatched(old, ours, zones)
  const setOf = ({ owner, type }: Entry): string => `${owner} ${type}`
  return [...new Set([...lost, ...added].map(setOf))].map(set => ({
    name: set.split(' ')[0] ?? '',
    type: question.type,
    old: { status: '', entries: lost.filter(one => setOf(one) === set) },
    ours: { status: '', entries: added.filter(one => setOf(one) === set) },
  }))
}

/** What only the first has, and what only the second has. A record sent twice counts twice. */
function unmatched(
  old: readonly Entry[],
  ours: readonly Entry[],
  zones: readonly Zone[],
): [Entry[], Entry[]] {
  const lost = new Map(old.map(one => comparable(one, zones)).map(one => [textOf(one), one]))
  const added = ours.map(one => comparable(one, zones)).filter(one => !lost.delete(textOf(one)))
  return [[...lost.values()], added]
}
