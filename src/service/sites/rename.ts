// Plans the rename of a site. It reads the whole state, because a rename must not leave hidden objects behind, and it
// reveals details only to a caller who manages all of them.
import {
  type CarrierKind,
  type Command,
  labelForm,
  labelSlugOf,
  mayRelabel,
  type NumberPool,
  numberKinds,
  SITE_NOT_MANAGED,
  SITE_RENAME_OBJECTS_MAX,
  type Tag,
  type WantedLabel,
} from '../../ledger/index.js'
import { tagValue, valueAt } from '../../lib/index.js'
import type { Reads } from '../../store/index.js'
import type { Access } from '../access.js'
import { Refused, ServiceRefused } from '../refusals.js'
import { upToLimit, visitInSlices } from '../time-slicer.js'
import { type Candidate, candidatesFor } from './labelled-objects.js'

export type SiteRefusal =
  | { readonly code: 'site-exists'; readonly name: string }
  | { readonly code: 'site-too-large'; readonly max: number }
  | { readonly code: 'site-defined-twice'; readonly tags: string }
  | { readonly code: 'site-changing' }

/** What an undo restores: the site's label value, and each object's own by `carrierKey`. */
export type FormerLabels = {
  readonly value: string
  readonly byObject: ReadonlyMap<string, string | null>
}

export type PlannedRename = {
  readonly command: Command<'site.rename'>
  readonly definition: Tag | null
  /** The values of the labels that the site's objects and its definition have. */
  readonly spellings: readonly string[]
  /** The pools that keep the old name. */
  readonly namesakePools: readonly NumberPool[]
}

export const carrierKey = (kind: string, id: number): string => `${kind} ${id}`

/** @throws Refused, ServiceRefused, GatewayError */
export async function planSiteRename(
  access: Access,
  site: WantedLabel,
  name: string,
  former?: FormerLabels,
): Promise<PlannedRename> {
  const { reads } = access.service.internal.store
  const values = await readSiteValues(access, reads)
  const spellings = values.filter(site.matches)
  const definition = definitionAmong(reads, spellings)
  const title = definition?.details?.title ? name : null
  const to = former?.value ?? (title === null ? name : labelSlugOf(name))
  const namesakePools = poolsNamedLike(reads, site, to).filter(
    ({ id }) => former?.byObject.has(carrierKey('number-pool', id)) ?? true,
  )
  const carriers = await findCarriers(access, site, spellings, namesakePools)
  requireManaged(access, carriers, definition)
  const isTaken = (value: string): boolean => {
    if (site.matches(value)) return false
    const otherName = reads.catalogue().tagNamed(`site=${value}`)?.details?.title ?? value
    return labelForm(value) === labelForm(to) || labelForm(otherName) === labelForm(name)
  }
  if (values.some(isTaken)) throw new ServiceRefused({ code: 'site-exists', name })
  if (carriers.length > SITE_RENAME_OBJECTS_MAX)
    throw new ServiceRefused({ code: 'site-too-large', max: SITE_RENAME_OBJECTS_MAX })
  const main = tagValue([definition?.name ?? ''], 'site') ?? site.value
  const inUse = [...spellings, ...carriers.flatMap(({ value }) => value ?? [])]
  // A released address may still have the site's name as its label, and a firewall may ask for that name.
  const oldName = definition?.details?.title ?? main
  const from = [...new Set([main, ...inUse, ...[oldName].filter(site.matches)])]
  const relabels = relabelsOf(carriers, to, former)
  const command = { type: 'site.rename', from, to, title, relabels } as const
  return { command, definition, spellings: inUse, namesakePools }
}

/** The values of all site labels that are in use or defined. */
async function readSiteValues(access: Access, reads: Reads): Promise<string[]> {
  const values = new Set<string>()
  const defined = reads
    .catalogue()
    .tags()
    .map(({ name }) => name)
  for (const tags of [defined, reads.tagUses().names()])
    await visitInSlices(access, tags, tag => {
      const value = tagValue([tag], 'site')
      if (value !== null) values.add(value)
    })
  return [...values]
}

function definitionAmong(reads: Reads, spellings: readonly string[]): Tag | null {
  const definitions = spellings.flatMap(value => reads.catalogue().tagNamed(`site=${value}`) ?? [])
  if (definitions.length <= 1) return definitions[0] ?? null
  const tags = definitions.map(({ name }) => name).join(', ')
  throw new ServiceRefused({ code: 'site-defined-twice', tags })
}

/** These belong to the site only through their name or layer-2 domain, so they need the label to stay with it. */
function poolsNamedLike({ plan }: Reads, site: WantedLabel, to: string): NumberPool[] {
  const isStillNamesake = (text: string | null): boolean =>
    site.matches(to) && text !== null && labelForm(text) === labelForm(to)
  return plan
    .numberPools(numberKinds.names)
    .filter(({ details }) => tagValue(details?.tags ?? [], 'site') === null)
    .filter(({ name, administrator }) => site.matches(name) || site.matches(administrator))
    .filter(({ name, administrator }) => ![name, administrator].some(isStillNamesake))
}

/** Stops once it has found one object too many. */
async function findCarriers(
  access: Access,
  site: WantedLabel,
  spellings: readonly string[],
  namesakePools: readonly NumberPool[],
): Promise<Candidate[]> {
  const tags = spellings.map(value => `site=${value}`)
  const poolIds = new Set(namesakePools.map(({ id }) => id))
  const found: Candidate[] = []
  const candidates = candidatesFor(access.service.internal.store.reads, tags)
  await visitInSlices(access, upToLimit(candidates, found, SITE_RENAME_OBJECTS_MAX + 1), one => {
    const isNamesake = one.kind === 'number-pool' && poolIds.has(one.id)
    if (isNamesake || site.matches(one.value)) found.push(one)
  })
  return found
}

/** The ledger checks this again; a preview has only this check. */
function requireManaged(
  { rights }: Access,
  carriers: readonly Candidate[],
  definition: Tag | null,
): void {
  if (rights === null || rights.permits('update')) return
  const isManaged =
    definition === null && carriers.every(({ place }) => mayRelabel(rights, place()))
  if (!isManaged) throw new Refused(SITE_NOT_MANAGED)
}

function relabelsOf(
  carriers: readonly Candidate[],
  to: string,
  former: FormerLabels | undefined,
): Command<'site.rename'>['relabels'] {
  const groups = new Map<string, { kind: CarrierKind; value: string | null; ids: number[] }>()
  for (const { kind, id, value: old } of carriers) {
    const restored = former?.byObject.get(carrierKey(kind, id))
    const value = restored === undefined ? to : restored
    if (value !== old)
      valueAt(groups, JSON.stringify([kind, value]), { kind, value, ids: [] }).ids.push(id)
  }
  return [...groups.values()]
}
