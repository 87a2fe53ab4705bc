// During an upgrade, a load balancer may pass any request to a node of the previous release.
import { callPage, type PageOf, Refusal } from './call'
import type { Path, Read, Target } from './request'

export type Part<P extends Path<'GET'>> = PageOf<P> & { readonly isWhole?: true }

/**
 * GETs a part of a list. An older node refuses the parameters that select the part, and is then asked for the whole
 * list. The caller must therefore be able to find its part in the whole.
 * @param keep the parameters that the previous release knows, and that the request for the whole list needs
 */
export async function readPart<P extends Path<'GET'>>(
  read: Read<P>,
  options: Parameters<typeof callPage>[1] = {},
  keep: readonly string[] = [],
): Promise<Part<P>> {
  try {
    return await callPage<P>(read, options)
  } catch (error) {
    const given = (read as Target).query ?? {}
    // The APIs word an unknown parameter differently, but all answer 400. Any other mistake in the kept parameters is
    // refused again.
    if (!(error instanceof Refusal) || error.status !== 400) throw error
    const query = Object.fromEntries(Object.entries(given).filter(([name]) => keep.includes(name)))
    return { ...(await callPage<P>({ ...read, query }, options)), isWhole: true }
  }
}
