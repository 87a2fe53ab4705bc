// A write whose path has the prefix `/dry-run` is answered with its refusal or its warnings, and changes nothing.
// It is a path and not a parameter, because a node that does not know the path cannot carry out the write by mistake.
import { dryRun, ServiceRefused } from '../service/index.js'
import type { Call } from './call.js'
import { type Answer, answerOf, type Route } from './route.js'

export const DRY_RUN_PREFIX = '/dry-run'
export const DRY_RUN_ANSWER: Answer = { status: 200, body: '{"dry_run":true}' }

/** The liveness probe answers under the prefix too, so that a client can find out whether the node knows it. */
const PROBE_PATH = '/livez'

/** @throws ServiceRefused no-dry-run, and what the route would throw */
export async function answerUnderDryRunPrefix(
  route: Route,
  call: Call,
  input: Parameters<Route['handle']>[1],
): Promise<Answer> {
  let answer = DRY_RUN_ANSWER
  const handle = async (): Promise<void> => {
    const own = await answerOf(route, call, input)
    if (route.previewable === 'answers' && own !== null) answer = own
  }
  if (!route.previewable && !route.paths.includes(PROBE_PATH))
    throw new ServiceRefused({ code: 'no-dry-run' })
  const result = route.previewable ? await dryRun(call.access, handle) : null
  const fields = result && route.previewFields?.(call, result, input.body)
  return fields ? { status: 200, body: JSON.stringify({ dry_run: true, ...fields }) } : answer
}
