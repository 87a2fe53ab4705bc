// Asks the node what it would answer to a write, by sending the same request under `/dry-run`.
import { t } from '../ui/i18n'
import { askForSignIn, requestInitOf } from './call'
import { loadWording, type Refusal, refusalOf } from './refusal'
import { urlOf, type Write } from './request'
import { distinct, type Warning } from './warnings'

export type Preview = {
  readonly warnings: readonly Warning[]
  readonly refusal?: Refusal
  /** The body that the write would be answered with. Only `previewOfOne` gives it. */
  readonly answer?: object
  /** Those bodies for all writes, if there is one for each. Only `previewOf` gives them. */
  readonly answers?: readonly object[]
}

export const EMPTY_PREVIEW: Preview = { warnings: [] }

/** The lack of a preview is a warning like the node's own, so that no caller can take it for "no warnings". */
const missingPreview = (): Preview => ({
  warnings: [{ code: 'no-preview', message: t('noPreview') }],
})

/** How long the user waits for a preview before being asked whether to go on without it. */
const PATIENCE_MS = 3_000

/** A release that does not know the prefix answers `no-such-path`. */
const NO_PREVIEW_REASONS = new Set(['no-dry-run', 'no-such-path'])
/** These concern the session or the moment, so the write itself may still succeed. */
const TEMPORARY_STATUSES = new Set([401, 408, 429])

/**
 * Never fails: a preview that cannot be had has a warning that says so.
 * @param writes must not depend on each other, because each is judged against the current state
 */
export async function previewOf(writes: readonly Write[], signal?: AbortSignal): Promise<Preview> {
  const warnings: Warning[] = []
  const answers: object[] = []
  for (const write of writes) {
    const preview = await previewOfOne(write, signal)
    if (preview.refusal) return preview
    warnings.push(...preview.warnings)
    if (preview.answer) answers.push(preview.answer)
  }
  // A warning is blank until its texts are loaded, and must not count as shown before that.
  if (warnings.length > 0) await loadWording().catch(() => null)
  const isComplete = answers.length > 0 && answers.length === writes.length
  return { warnings: distinct(warnings), ...(isComplete && { answers }) }
}

/** As `previewOf`, for a caller that also needs the answer. */
export const previewOfOne = (write: Write, signal?: AbortSignal): Promise<Preview> =>
  ask(write, signal).catch(missingPreview)

/** @returns the preview, or the warning that there is none if it takes too long */
export const withinPatience = (preview: Promise<Preview>): Promise<Preview> =>
  Promise.race([
    preview,
    new Promise<Preview>(done => setTimeout(done, PATIENCE_MS, missingPreview())),
  ])

/** Unlike `call`, this neither retries nor reports on the connection. */
async function ask({ ifMatch, ...write }: Write, signal?: AbortSignal): Promise<Preview> {
  const url = urlOf({ ...write, path: `/dry-run${write.path}` })
  const response = await fetch(url, { ...requestInitOf(write, ifMatch), signal: signal ?? null })
  if (response.status === 401 && (await askForSignIn()))
    return ask({ ...write, ifMatch: ifMatch ?? null }, signal)
  const body = await response.json()
  if (response.ok) return { warnings: body.warnings ?? [], answer: body }
  return isRefusalOfWrite(response)
    ? { warnings: [], refusal: await refusalOf(response, body) }
    : missingPreview()
}

function isRefusalOfWrite({ status, headers }: Response): boolean {
  // An answer without a reason is a proxy's, which may not pass on this path.
  const reason = headers.get('IPAM-Reason')
  if (reason === null || NO_PREVIEW_REASONS.has(reason)) return false
  return status < 500 && !TEMPORARY_STATUSES.has(status)
}
