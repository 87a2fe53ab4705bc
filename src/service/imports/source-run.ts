// Plans a source's run. A run that has steps is stored as a preview; one that has none is only recorded.
// A check is neither stored nor recorded.
import {
  afterExclusions,
  type Listing,
  PackedRows,
  type PlanParts,
  RowPacker,
  requireFittingListing,
  results,
  type ShownRow,
  type SourceTerms,
  unpackRows,
} from '../../import/index.js'
import {
  type Cidr,
  EntrySet,
  type IdempotencyKey,
  type Source,
  type SourceRun,
} from '../../ledger/index.js'
import { reportsDifference } from '../../lib/index.js'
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

const RESULTS_BY_PRIORITY: readonly ShownRow['result'][] = [
  'refused',
  'remove',
  'missing',
  'change',
  'add',
  'left-out',
]

export type RunRequest = Pick<SourceTerms, 'name' | 'pruneAfterMs' | 'adopt' | 'force'> & {
  /** null clears the interval, and undefined keeps it. */
  readonly expectedIntervalMs: number | null | undefined
  /** Whether a run without steps stays unrecorded. */
  readonly isPreview: boolean
  /** A check stores nothing, even if it has steps. */
  readonly isCheck: boolean
  readonly excluded: readonly Cidr[]
}
/** A run may end in either of two commands, and each needs a key of its own. */
export type RunKeys = Readonly<Record<'preview' | 'record', IdempotencyKey | null>>
export type UnstoredRun = {
  readonly about: ImportMetadata
  readonly parts: PlanParts
  readonly replayedFrom: number | null
}
type ListingUpload = Upload & { readonly file: { readonly listing: Listing } }

/** Call `read` first. @returns null before its first run @throws Refused */
export function sourceToRun(access: Access, { name, isCheck }: RunRequest): Source | null {
  const { reads } = access.service.internal.store
  const source = reads.sources.byName(name)
  if (source === null) return null
  const isAdmin = access.rights?.permits('admin') ?? true
  // Whoever reads the whole plan sees every source anyway.
  const mayCheck = isCheck && access.rights?.visible === null
  if (!isAdmin && !mayCheck && source.userId !== access.caller?.user.id)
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
): Promise<StoredPlan | UnstoredRun> {
  const { access } = uploader
  const { file } = upload
  const source = sourceToRun(access, request)
  requireFittingListing(source, file)
  const { name, pruneAfterMs, adopt, force, excluded } = request
  const isComplete = file.listing.unparsable === 0 && file.unread.count === 0
  const settings = { name, pruneAfterMs, adopt, force, isComplete }
  const { terms, listedIds } = termsOf(access, source, settings, excluded)
  const rows = await includedRows(access, file.rows, excluded)
  const options = { ...upload.options, existing: 'keep', source: terms } as const
  const plan = await makeImportPlan(uploader, { ...upload, file: { ...file, rows }, options })
  const { parts } = plan
  const about = { ...plan.about, differs: await differs(access, parts) }
  if (request.isCheck) return { about, parts, replayedFrom: null }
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
    ...listingFactsOf(source, about, listedIds),
  }
  if (parts.stepCount > 0) return storePlan(uploader, { ...plan, about, source: run }, keys.preview)
  const record = { type: 'source.record-run', run } as const
  const replayedFrom = request.isPreview
    ? null
    : await submitWithRetry(uploader, record, keys.record)
  return { about, parts, replayedFrom }
}

/**
 * Up to `limit` rows that are not `same`, in the plan's order. If there are more, the most important results go first.
 * @param rowsOfPart gives a part's rows in their stored form
 */
export async function notableRows(
  access: Access,
  about: ImportMetadata,
  rowsOfPart: (part: number) => string | undefined,
  limit: number,
): Promise<ShownRow[]> {
  const wanted = new Map<ShownRow['result'], number>()
  let room = limit
  for (const result of RESULTS_BY_PRIORITY) {
    const count = Math.min(room, countOf(about, result))
    wanted.set(result, count)
    room -= count
  }
  const rows: ShownRow[] = []
  const collect = ([part, ofPart]: readonly [number, readonly number[]]): void => {
    const hasWantedRows = results.some((result, at) => ofPart[at] && wanted.get(result))
    const packed = hasWantedRows && rowsOfPart(part)
    for (const row of packed ? unpackRows(packed) : []) {
      const countLeft = wanted.get(row.result) ?? 0
      if (countLeft === 0) continue
      wanted.set(row.result, countLeft - 1)
      rows.push(row)
    }
  }
  await visitInSlices(access, about.counts.entries(), collect, 1)
  return rows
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

async function includedRows(
  access: Access,
  rows: PackedRows,
  excluded: readonly Cidr[],
): Promise<PackedRows> {
  if (excluded.length === 0) return rows
  const packer = new RowPacker()
  await visitInSlices(access, rows.all(), ([, row]) => {
    const kept = afterExclusions(row, excluded)
    if (kept !== null) packer.add(kept)
  })
  return new PackedRows(packer.finish())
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

function countOf(
  { counts }: Pick<PlanParts | ImportMetadata, 'counts'>,
  result: ShownRow['result'],
): number {
  return counts.reduce((sum, ofPart) => sum + (ofPart[results.indexOf(result)] ?? 0), 0)
}
