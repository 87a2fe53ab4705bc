// What the node said may surprise about writes that succeeded. The HTTP client collects it, so no page can forget to.
import type { Fields } from '../errors/word-error'
import { makeStore } from './store'
import { currentSubmission } from './submission'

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

export function collectWarnings(response: Response, body: unknown): void {
  const shown = currentSubmission()?.shownWarnings
  const given = warningsOf(response, body).filter(({ message }) => !shown?.has(message))
  if (given.length === 0) return
  openWarnings.set(distinct([...given, ...openWarnings.get()]).slice(0, WARNINGS_MAX))
}

/** Closes warnings that no longer apply, for example because their change has been undone. */
export function withdrawWarnings(warnings: readonly Warning[] = []): void {
  const messages = new Set(warnings.map(({ message }) => message))
  openWarnings.set(openWarnings.get().filter(({ message }) => !messages.has(message)))
}
