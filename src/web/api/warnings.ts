// What the node said may surprise about writes that succeeded. The HTTP client collects it, so no page can forget to.
import type { Fields } from '../errors/word-error'
import { removesCause } from './outdated-warnings'
import { makeStore } from './store'
import { currentSubmission } from './submission'
import type { Change } from './types'

export type Warning = { readonly code: string; readonly message: string; readonly details?: Fields }

/** Older ones make room. */
const WARNINGS_MAX = 100

/** Those that are not dismissed yet, the newest first. */
export const openWarnings = makeStore<readonly Warning[]>([])

/** A response has its warnings in the body, or in a header if the body has no place for them. */
export function warningsOf({ headers }: Response, body: unknown): readonly Warning[] {
  const inBody = (body as { readonly warnings?: readonly Warning[] } | undefined)?.warnings
  return inBody ?? JSON.parse(headers.get('IPAM-Warnings') ?? '[]')
}

/** Keeps one of the warnings that say the same. */
export const distinct = (warnings: readonly Warning[]): Warning[] => [
  ...new Map(warnings.map(each => [each.message, each])).values(),
]

/** The user has confirmed the current submission despite these warnings, so its answers do not repeat them. */
export function noteShownWarnings(warnings: readonly Warning[] = []): void {
  for (const { message } of warnings) currentSubmission()?.shownWarnings.add(message)
}

/** The revision of the write that each open warning came with. */
const revisions = new WeakMap<Warning, number>()

export function collectWarnings(response: Response, body: unknown): void {
  const shown = currentSubmission()?.shownWarnings
  const given = warningsOf(response, body).filter(({ message }) => !shown?.has(message))
  if (given.length === 0) return
  const revision =
    response.headers.get('IPAM-Action-Revision') ?? response.headers.get('IPAM-Revision')
  for (const warning of given) revisions.set(warning, Number(revision))
  openWarnings.set(distinct([...given, ...openWarnings.get()]).slice(0, WARNINGS_MAX))
}

/** Closes warnings that no longer apply, for example because their change has been undone. */
export function withdrawWarnings(warnings: readonly Warning[] = []): void {
  const messages = new Set(warnings.map(({ message }) => message))
  openWarnings.set(openWarnings.get().filter(({ message }) => !messages.has(message)))
}

/** Closes the warnings whose cause this change has removed. */
export function withdrawOutdatedWarnings(change: Change): void {
  const outdated = openWarnings
    .get()
    .filter(
      warning =>
        change.revision > (revisions.get(warning) ?? 0) &&
        removesCause(change, warning.code, warning.details),
    )
  if (outdated.length > 0) withdrawWarnings(outdated)
}

/** Closes the warnings of a write that has been undone. */
export function withdrawWarningsOf(revision: number): void {
  withdrawWarnings(openWarnings.get().filter(warning => revisions.get(warning) === revision))
}
