// What the node said may surprise about writes that succeeded. The HTTP client collects it, so no page can forget to.
import type { Fields } from '../errors/word-error'
import { makeStore } from './store'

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

export function collectWarnings(response: Response, body: unknown): void {
  const given = warningsOf(response, body)
  if (given.length === 0) return
  const bySentence = new Map([...given, ...openWarnings.get()].map(each => [each.message, each]))
  openWarnings.set([...bySentence.values()].slice(0, WARNINGS_MAX))
}

/** Closes warnings that no longer apply, for example because their change has been undone. */
export function withdrawWarnings(warnings: readonly Warning[] = []): void {
  const messages = new Set(warnings.map(({ message }) => message))
  openWarnings.set(openWarnings.get().filter(({ message }) => !messages.has(message)))
}
