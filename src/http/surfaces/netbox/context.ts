// Per-request context: the state to read, and the base URL for links.
import { MODEL_VERSION } from '../../../ledger/index.js'
import type { Reads } from '../../../service/index.js'
import { publicUrlOf } from '../../answer/public-url.js'
import type { Call } from '../../call.js'

export type Context = {
  readonly call: Call
  readonly reads: Reads
  /** The API's base URL, such as `http://ipam.example/api`. */
  readonly api: string
}

export function contextOf(call: Call): Context {
  return { call, reads: call.view.reads, api: `${publicUrlOf(call)}/api` }
}

/** An object's URL, absolute because clients follow it unchanged. @param path such as `ipam/vrfs` */
export function urlOf({ api }: Context, path: string, id: number): string {
  return `${api}/${path}/${id}/`
}

/** False while a cluster is being upgraded to the command version with ranges and named VLANs. */
export function isUpgraded({ reads }: Context): boolean {
  return (reads.cluster()?.commandVersion ?? 1) >= MODEL_VERSION
}
