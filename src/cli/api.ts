// The answers in which older servers lack fields, as the CLI must read those too.
import { type Api, RefusedError } from '../client/index.js'

type Lacking<Answer, Field extends keyof Answer> = Omit<Answer, Field> &
  Partial<Pick<Answer, Field>>

export type MemberAnswer = Lacking<
  Api.Member,
  | 'program'
  | 'command_version'
  | 'history_conflict'
  | 'held'
  | 'reachable'
  | 'round_trip_ms'
  | 'fsync_ms'
  | 'disk_slow'
  | 'priority'
  | 'connection_error'
  | 'voting'
>

export type ClusterStatusAnswer = Lacking<
  Omit<Api.ClusterStatus, 'members'>,
  | 'clock'
  | 'last_failure'
  | 'set_aside'
  | 'upgrade'
  | 'secret_change'
  | 'removed'
  | 'has_majority'
  | 'failures_tolerated'
  | 'last_backup'
  | 'attention'
  | 'links'
  | 'notices'
> & { readonly members: readonly MemberAnswer[] }

export type VersionAnswer = Lacking<Api.Version, 'commit'>

/** Whether an older server refused a request for a query parameter or body field that it does not know. */
export function isUnknownParameter(error: unknown, name: string): boolean {
  const body = error instanceof RefusedError ? Object(error.body) : {}
  return body.field === name && 'known' in body
}

/** Whether an older server refused a request because it has no such route. */
export function isUnknownPath(error: unknown): boolean {
  return error instanceof RefusedError && Object(error.body).reason === 'no-such-path'
}

/**
 * For a request whose filters only save work. An older server refuses a filter that it lacks, and any server may
 * refuse a value; the caller then reads the unfiltered list, which reports any real mistake.
 */
export function nullIfUnsupported(error: unknown): null {
  if (isUnknownPath(error) || (error instanceof RefusedError && error.status === 400)) return null
  throw error
}

export type WatchEvent = Lacking<Api.WatchEvent, 'details'>
