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
