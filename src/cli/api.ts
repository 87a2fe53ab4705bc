// The answers in which older servers lack fields, as the CLI must read those too.
import type { Api } from '../client/index.js'

type Lacking<Answer, Field extends keyof Answer> = Omit<Answer, Field> &
  Partial<Pick<Answer, Field>>

export type MemberAnswer = Lacking<
  Api.Member,
  'program' | 'command_version' | 'history_conflict' | 'held'
>

export type ClusterStatusAnswer = Lacking<
  Omit<Api.ClusterStatus, 'members'>,
  'clock' | 'last_failure' | 'set_aside' | 'removed'
> & { readonly members: readonly MemberAnswer[] }

export type VersionAnswer = Lacking<Api.Version, 'commit'>

export type WatchEvent = Lacking<Api.WatchEvent, 'details'>
