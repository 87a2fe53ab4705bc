// Plans a source's run. A run that has steps is stored as a preview; one that has none is only recorded.
import {
  type Listing,
  type PlanParts,
  reportsDifference,
  requireFittingListing,
  results,
  type ShownRow,
  type SourceTerms,
  unpackRows,
} from '../../import/index.js'
import {
  EntrySet,
  FOLLOW_VERSION,
  type IdempotencyKey,
  type Source,
  type SourceRun,
} from '../../ledger/index.js'
import type { Access } from '../access.js'
import { Refused } from '../refusals.js'
import { visitInSlices } from '../time-slicer.js'
import { type ListedIds, termsOf } from './source-terms.js'
import {
  type ImportMetadata,
  makeImportPlan,
  type StoredPlan,
  saysListingIsIncomplete,
  storePlan,
  submitWithRetry,
  type Upload,
  type Uploader,
} from './store-plan.js'

export type RunRequest = Pick<SourceTerms, 'name' | 'pruneAfterMs' | 'adopt' | 'force'> & {
  /** null clears the interval, and undefined keeps it. */
  readonly expectedIntervalMs: number | null | undefined
  /** Whether a run without steps stays unrecorded. */
  readonly isPreview: boolean
}
/** A run may end in either of two commands, and each needs a key of its own. */
export type RunKeys = Readonly<Record<'preview' | 'record', IdempotencyKey | null>>
export type UnchangedRun = {
  readonly about: ImportMetadata
  readonly parts: PlanParts
  readonly replayedFrom: number | null
}
type ListingUpload = Upload & { readonly file: { readonly listing: Listing } }

/** Call `read` first. @returns null before its first run @throws Refused */
export function sourceToRun(access: Access, name: string): Source | null {
  const { reads } = access.service.internal.store
  const source = reads.sources.byName(name)
  if (source === null) return null
  const isAdmin = access.rights?.permits('admin') ?? true
  if (!isAdmin && source.userId !== access.caller?.user.id)
    throw new Refused({ code: 'source-not-yours', name })
  // A plan that is made now would see only a part of that run's changes.
  const last = source.lastImportUid === null ? null : reads.imports.import(source.lastImportUid)
  if (last?.state === 'applying' || last?.state === 'undoing')
    throw new Refused({ code: 'source-running', name, uid: last.uid })
  return source
}

/** Call `read` first. @throws GatewayError, ListingRefused, Refused, ServiceRefused */
export async function planSourceRun(
  uploader: Uploader,
  upload: ListingUpload,
  request: RunRequest,
  keys: RunKeys,
): Promise<StoredPlan | UnchangedRun> {
  const { access } = uploader
  const { file } = upload
  const source = sourceToRun(access, request.name)
  requireFittingListing(source, file)
  const { name, pruneAfterMs, adopt, force } = request
  const isComplete = file.listing.unparsable === 0 && file.unread.count === 0
  const settings = { name, pruneAfterMs, adopt, force, isComplete }
  const { terms, listedIds } = termsOf(access, source, settings)
  const options = { ...upload.options, existing: 'keep', source: terms } as const
  const plan = await makeImportPlan(uploader, { ...upload, options })
  const { parts } = plan
  const about = { ...plan.about, differs: await differs(access, parts) }
  const { expectedIntervalMs = source?.expectedIntervalMs ?? null } = request
  const run: SourceRun = {
    name,
    id: terms.id,
    lastRunRevision: source?.lastRunRevision ?? 0,
    format: file.kind,
    // A listing may lack some of the source's accounts, for example while they have no VPC.
    accounts: [...(source?.accounts.length ? source.accounts : file.listing.accounts)],
    expectedIntervalMs,
    refusedCount: countOf(parts, 'refused'),
    ...(terms.version >= FOLLOW_VERSION && listingFactsOf(source, about, listedIds)),
  }
  if (parts.stepCount > 0) return storePlan(uploader, { ...plan, about, source: run }, keys.preview)
  const record = { type: 'source.record-run', run } as const
  const replayedFrom = request.isPreview
    ? null
    : await submitWithRetry(uploader, record, keys.record)
  return { about, parts, replayedFrom }
}

/** The first `limit` rows that are not `same`. @param rowsOfPart gives a part's rows in their stored form */
export async function notableRows(
  access: Access,
  { counts }: ImportMetadata,
  rowsOfPart: (part: number) => string | undefined,
  limit: number,
): Promise<ShownRow[]> {
  const rows: ShownRow[] = []
  const collect = ([part, ofPart]: readonly [number, readonly number[]]): void => {
    const isNotable = ofPart.some((count, at) => count > 0 && results[at] !== 'same')
    const packed = isNotable && rows.length < limit && rowsOfPart(part)
    if (packed) rows.push(...unpackRows(packed).filter(({ result }) => result !== 'same'))
  }
  await visitInSlices(access, counts.entries(), collect, 1)
  return rows.slice(0, limit)
}

/** A line that could not be read may stand for any entry, so an incomplete listing keeps those of the last run. */
function listingFactsOf(
  source: Source | null,
  { noteSpans = [] }: ImportMetadata,
  listedIds: ListedIds,
): Pick<SourceRun, 'alsoListed' | 'isIncomplete'> {
  const isIncomplete = noteSpans.some(saysListingIsIncomplete)
  const kept = EntrySet.parse(isIncomplete ? (source?.alsoListed ?? null) : null)
  const alsoListed = kept.with(listedIds).toText()
  return { ...(alsoListed !== null && { alsoListed }), ...(isIncomplete && { isIncomplete }) }
}

async function differs(access: Access, parts: PlanParts): Promise<boolean> {
  if (parts.stepCount > 0 || countOf(parts, 'missing') > 0) return true
  let isFound = false
  const search = ([part, counts]: readonly [number, readonly number[]]): void => {
    if (isFound || counts[results.indexOf('left-out')] === 0) return
    isFound = unpackRows(parts.part(part).rows).some(
      ({ result, clauses }) => result === 'left-out' && reportsDifference(clauses),
    )
  }
  await visitInSlices(access, parts.counts.entries(), search, 1)
  return isFound
}

function countOf({ counts }: PlanParts, result: ShownRow['result']): number {
  return counts.reduce((sum, ofPart) => sum + (ofPart[results.indexOf(result)] ?? 0), 0)
}
