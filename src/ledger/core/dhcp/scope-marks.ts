// A take-over opens each run that is tagged as another server's scope. To open a run takes the level `manage`.

import { IMPORTED_TAG } from '../../../lib/index.js'
import { WISH_VERSION } from '../../declarations/command-versions.js'
import { formatAddress } from '../../space/address/address-text.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import { type GrantCheckContext, refuseTouches } from '../access/touch.js'
import { inNetwork } from '../access/touch-targets.js'
import type { CommandContext } from '../command-context.js'
import type { Refused } from '../decision.js'
import type { Allocation } from '../entities.js'

type Run = Pick<Allocation, 'kind' | 'first' | 'tags'>

/** For an allocation that is edited, or is new and so has no `old`. */
export function checkMayMarkAsScope(
  context: CommandContext,
  node: NetworkNode,
  run: Run,
  old?: Run,
): Refused | null {
  if (context.rights === null || context.version < WISH_VERSION || run.kind !== 'run') return null
  const { vrfId, family, isOutside } = node.network
  const isServable = vrfId === DEFAULT_VRF_ID && family === 4 && !isOutside
  const getsTag = run.tags.includes(IMPORTED_TAG) && !old?.tags.includes(IMPORTED_TAG)
  if (!isServable || !getsTag) return null
  const what = () => `the tag ${IMPORTED_TAG} of the run at ${formatAddress(family, run.first)}`
  return refuseTouches(context as GrantCheckContext, 'manage', [{ ...inNetwork(node), what }])
}
