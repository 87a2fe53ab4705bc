// Plans an import and writes the plan to the replicated state. A large plan is split into parts, one command each.

import { randomBytes } from 'node:crypto'
import { setTimeout as wait } from 'node:timers/promises'
import { GatewayError } from '../../gateway/index.js'
import {
  type Clause,
  type Counts,
  clause,
  english,
  type FileColumn,
  groupKept,
  type KeptGroup,
  type PlanOptions,
  type PlanParts,
  type PlanRequest,
  type readInProcess,
  type Spans,
  spansOf,
  type Unread,
  uncoded,
} from '../../import/index.js'
import {
  ABOUT_BYTES_MAX,
  type Command,
  type IdempotencyKey,
  type Import,
  type SourceRun,
  type Surprise,
} from '../../ledger/index.js'
import type { Access } from '../access.js'
import { Refused, replayedFrom, ServiceRefused } from '../refusals.js'
import { visitInSlices } from '../time-slicer.js'
import { requireDiskRoom } from './disk-space.js'
import { formerSiteNotes } from './former-site-notes.js'
import { planAndRehearse } from './rehearse.js'
import { appendList, type StoredList } from './stored-list.js'
import { appendDhcp, plannedLossCount, type StoredDhcp } from './stored-losses.js'

/** Maximum number of parts in flight. */
const PARTS_IN_FLIGHT_MAX = 4
/** The members' disks are looked at again after this much: others write to them too. */
const DISK_CHECK_BYTES = 16 << 20
const RETRIES_MAX = 5
const RETRY_PAUSE_MS = 500

const notRehearsedNotes = {
  'no-room': clause('row-not-rehearsed'),
  failed: uncoded(
    "This preview was not rehearsed, and the node's log says why. Applying may refuse rows that it shows as added or changed.",
  ),
} as const

/** File metadata stored with an import. */
export type ImportMetadata = {
  readonly kind: string
  readonly encoding: string | null
  readonly notes: readonly string[]
  /** For each note. Absent in an import of an earlier release, or if there was no room. */
  readonly noteSpans?: readonly Spans[]
  readonly columns: readonly FileColumn[]
  /** Absent in an import of an earlier release. */
  readonly unread?: Unread
  /** For each part, how many rows were planned with each result, in the order of `results`. */
  readonly counts: Counts
  /** Absent in an import of an earlier release, which rehearsed none. */
  readonly isRehearsed?: boolean
  /** The parts in which a planned row has a warning. Absent if there are none. */
  readonly warnedParts?: readonly number[]
  /** Only for the configuration of a DHCP server, and not in an import of an earlier release. */
  readonly dhcp?: StoredDhcp
  /** Of `KeptAddress`. Absent if it keeps none. */
  readonly kept?: StoredList
  /** Of `KeptGroup`. Absent if no range has several of the addresses, and in an import of an earlier release. */
  readonly keptGroups?: StoredList
  /** Only for a copy: the places that must be empty. */
  readonly targets?: { readonly vrf: string; readonly cidrs: readonly string[] }
  /** Only for a source's run: whether the plan differs from the listing. */
  readonly differs?: boolean
  /** Only if it was uploaded with an Idempotency-Key: the hashes of the key and of the plan. */
  readonly upload?: { readonly key: string; readonly plan: string }
}

export type ImportRefusal =
  /** An earlier try with the same idempotency key made an import, which is gone. */
  | { readonly code: 'earlier-import-deleted' }
  | { readonly code: 'no-room-for-import'; readonly nodeId: number }

export type Uploader = {
  readonly access: Access
  /** A node that is shutting down does not try a command again. */
  readonly isClosing: () => boolean
  /** Words a refusal for the uploader, without what she may not see. */
  readonly word: (refused: Extract<Surprise, { result: 'refused' }>) => Clause
  readonly wordWarning: PlanRequest['wordWarning']
}
export type Upload = {
  /** The file name. */
  readonly name: string | null
  readonly file: Awaited<ReturnType<typeof readInProcess>> & Pick<ImportMetadata, 'targets'>
  readonly options: PlanOptions
  readonly amend?: PlanRequest['amend']
}
type Plan = Pick<Upload, 'name'> & {
  readonly about: ImportMetadata
  readonly parts: PlanParts
  readonly source?: SourceRun
}
/** `replayedFrom` is the revision of the earlier try, if this is its import. */
export type StoredPlan = { readonly uid: string; readonly replayedFrom: number | null }

/** Plans and stores an import. @throws GatewayError, Refused, ServiceRefused */
export async function planImport(
  uploader: Uploader,
  upload: Upload,
  key: IdempotencyKey | null,
): Promise<StoredPlan> {
  return storePlan(uploader, await makeImportPlan(uploader, upload), key)
}

/** Plans against the state as the last read left it, yielding to other requests meanwhile. */
export async function makeImportPlan(
  uploader: Uploader,
  { name, file: { rows, mentioned, dhcp: read, ...fileInfo }, options, amend }: Upload,
): Promise<Plan> {
  const { word, wordWarning } = uploader
  const request = { rows, mentioned, fileName: name, options, word, wordWarning, amend }
  const planned = await planAndRehearse(uploader.access, request)
  const { parts, whyNotRehearsed } = planned
  const warning = whyNotRehearsed === null ? [] : [[notRehearsedNotes[whyNotRehearsed]]]
  const formerSites = await formerSiteNotes(uploader.access, planned.siteNames)
  const notes = [...warning, ...formerSites, ...fileInfo.notes, ...planned.notes]
  const dhcp = read && (await appendDhcp(uploader.access, { rows, read, parts, vrf: options.vrf }))
  const lossCount = dhcp ? plannedLossCount(dhcp) : 0
  if (lossCount > 0) notes.push([clause('row-left-behind', { n: lossCount })])
  const kept = planned.kept.length > 0 && (await appendList(uploader.access, parts, planned.kept))
  const groups: KeptGroup[] = []
  await visitInSlices(uploader.access, groupKept(planned.kept, groups), () => {})
  const keptGroups =
    groups.length < planned.kept.length && (await appendList(uploader.access, parts, groups))
  const about = {
    ...fileInfo,
    notes: notes.map(english),
    noteSpans: notes.map(spansOf),
    counts: parts.counts,
    isRehearsed: whyNotRehearsed === null,
    ...(parts.warnedCount > 0 && { warnedParts: parts.warnedParts }),
    ...(dhcp && { dhcp }),
    ...(kept && { kept }),
    ...(keptGroups && { keptGroups }),
  }
  return { name, about, parts }
}

/** The ledger decides whether the key is new. If it is not, the result is the import of the earlier try. */
export async function storePlan(
  uploader: Uploader,
  plan: Plan,
  key: IdempotencyKey | null,
): Promise<StoredPlan> {
  const upload = key && { key: key.scopeHash, plan: plan.parts.digest }
  const { access } = uploader
  const create = {
    ...createCommand(upload === null ? plan : { ...plan, about: { ...plan.about, upload } }),
    ...titleFieldsOf(plan.about),
  }
  const { version } = plan.parts
  // A repeated upload that is stored already needs no room.
  if (key === null || access.storedOutcome(key) === null)
    await requireDiskRoom(access.service, create.uid, plan.parts.bytes)
  const replayedFrom = await submitWithRetry(uploader, create, key, version)
  if (upload === null || replayedFrom === null) {
    await fill(uploader, create.uid, plan.parts)
    return { uid: create.uid, replayedFrom }
  }
  const earlier = importWithKey(uploader.access, upload.key)
  if (earlier.state !== 'filling') return { uid: earlier.uid, replayedFrom }
  // The earlier try was cut off, or is still at work. Its parts may be mixed only with those of the same plan.
  if (uploadOf(earlier)?.plan === upload.plan) {
    await fill(uploader, earlier.uid, plan.parts)
    return { uid: earlier.uid, replayedFrom }
  }
  await submitWithRetry(uploader, create, null, version)
  await submitWithRetry(uploader, { type: 'import.delete', uid: earlier.uid })
  await fill(uploader, create.uid, plan.parts)
  return { uid: create.uid, replayedFrom: null }
}

/** The whole import that an earlier try with the key has stored, if any. Call `read` first. @throws Refused, ServiceRefused */
export function planOfEarlierTry(access: Access, key: IdempotencyKey): StoredPlan | null {
  const outcome = access.storedOutcome(key)
  if (outcome === null) return null
  if (!outcome.ok) throw new Refused(outcome.refusal, replayedFrom(outcome))
  const { uid, state } = importWithKey(access, key.scopeHash)
  return state === 'filling' ? null : { uid, replayedFrom: outcome.originalRevision }
}

function titleFieldsOf({ counts, targets }: ImportMetadata): { rowCount: number; isCopy: boolean } {
  const rowCount = counts.flat().reduce((sum, count) => sum + count, 0)
  return { rowCount, isCopy: targets !== undefined }
}

function createCommand({ name, about, parts, source }: Plan) {
  return {
    type: 'import.create',
    uid: randomBytes(6).toString('hex'),
    name,
    about: aboutText(about, parts.bytes),
    partCount: parts.count,
    stepCount: parts.stepCount,
    ...parts.part(0),
    ...(source && { source }),
  } as const
}

/**
 * A file with very many notes keeps them in English alone, rather than be refused. The note on an incomplete listing
 * keeps its code, because the CLI's exit code depends on it.
 */
export function aboutText(about: ImportMetadata, bytes: number): string {
  const text = JSON.stringify({ bytes, ...about })
  if (Buffer.byteLength(text) <= ABOUT_BYTES_MAX) return text
  const needed = about.noteSpans?.map(spans => (saysListingIsIncomplete(spans) ? spans : null))
  return JSON.stringify({ bytes, ...about, noteSpans: needed?.some(Boolean) ? needed : undefined })
}

export function saysListingIsIncomplete(note: Spans): boolean {
  return note?.some(([code]) => code === 'row-listing-incomplete') ?? false
}

function uploadOf({ about }: Import): ImportMetadata['upload'] {
  return (JSON.parse(about) as ImportMetadata).upload
}

/** @throws ServiceRefused */
function importWithKey({ view }: Access, key: string): Import {
  const found = view.reads.imports.newest().find(stored => uploadOf(stored)?.key === key)
  if (found !== undefined) return found
  throw new ServiceRefused({ code: 'earlier-import-deleted' })
}

/** Stores the parts after the first. The first look at the disks sees the uploads that began at the same time. */
async function fill(uploader: Uploader, uid: string, parts: PlanParts): Promise<void> {
  let nextPart = 1
  let sentBytes = 0
  const sendUpTo = async (bytes: number) => {
    while (nextPart < parts.count && sentBytes < bytes) {
      const part = nextPart++
      const content = parts.part(part)
      sentBytes += content.rows.length + Buffer.byteLength(content.steps)
      await submitWithRetry(uploader, { type: 'import.fill', uid, part, ...content })
    }
  }
  try {
    while (nextPart < parts.count) {
      await requireDiskRoom(uploader.access.service, uid, parts.bytes - sentBytes)
      const bytes = sentBytes + DISK_CHECK_BYTES
      await Promise.all(Array.from({ length: PARTS_IN_FLIGHT_MAX }, () => sendUpTo(bytes)))
    }
  } catch (error) {
    // What it has announced would keep other uploads out.
    if (error instanceof ServiceRefused)
      await submitWithRetry(uploader, { type: 'import.delete', uid })
    // Another try with the same key has stored the rest, and its client has applied the import already.
    if (!(error instanceof Refused) || error.refusal.code !== 'import-state') throw error
  }
}

/**
 * Retries transient errors such as a leader election; the commands are idempotent.
 * @returns the revision of the first try, if this is a replay @throws GatewayError, Refused
 */
export async function submitWithRetry(
  { access, isClosing }: Uploader,
  command: Command,
  idempotency: IdempotencyKey | null = null,
  version = 1,
): Promise<number | null> {
  for (let retriesLeft = RETRIES_MAX; ; retriesLeft--) {
    try {
      const outcome = await access.submit(command, idempotency, version)
      if (!outcome.ok) throw new Refused(outcome.refusal, replayedFrom(outcome))
      return replayedFrom(outcome)
    } catch (error) {
      const isTransient = error instanceof GatewayError && transientCodes.has(error.code)
      if (!isTransient || retriesLeft === 0 || isClosing()) throw error
      await wait(RETRY_PAUSE_MS)
    }
  }
}

const transientCodes: ReadonlySet<GatewayError['code']> = new Set([
  'no-leader',
  'timeout',
  'overloaded',
])
