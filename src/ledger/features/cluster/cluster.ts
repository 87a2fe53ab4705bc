// The cluster's first command ("genesis"), the switch for its automatic effects (expiry, pruning, mail, webhooks), and
// the confirmation of its data after a restore or a recovery.

import { assert } from '../../../lib/index.js'
import type { CommandContext } from '../../core/command-context.js'
import { type Decision, done, invalid } from '../../core/decision.js'
import { Vrf } from '../../core/entities.js'
import { clusterImage } from '../../core/history/images.js'
import type { ClusterIdentity } from '../../core/ports.js'
import { RECOVERY_VERSION } from '../../declarations/command-versions.js'
import { imageOf } from '../../declarations/record.js'
import { DEFAULT_VRF_ID, DEFAULT_VRF_NAME } from '../../space/networks/vrf-table.js'
import type { GenesisCommand, SwitchEffectsCommand } from './commands.js'
/** Creates the cluster's identity and default VRF. Does nothing if they exist. */
export function decideGenesis(context: CommandContext, command: GenesisCommand): Decision {
  const { rows, state, vrfs } = context
  if (state.cluster !== null) return done()
  const { clusterId, clusterUuid, members } = command
  const cluster = { clusterId, clusterUuid, members }
  rows.saveCluster(cluster)
  state.cluster = cluster
  context.record('cluster.created', 'cluster', clusterId, null, clusterImage(cluster))

  const vrf: Vrf = {
    id: rows.nextId('vrf'),
    name: DEFAULT_VRF_NAME,
    description: null,
    createdMs: context.timeMs,
    revision: context.revision,
    details: null,
  }
  assert(vrf.id === DEFAULT_VRF_ID, 'genesis comes before every other VRF')
  rows.vrfs.save(vrf)
  vrfs.put(vrf)
  context.record('vrf.created', 'vrf', vrf.id, null, imageOf(Vrf, vrf))
  return done()
}

export function switchEffects(context: CommandContext, { on }: SwitchEffectsCommand): Decision {
  const { rows, state } = context
  if (state.cluster === null)
    return invalid('enabled', String(on), 'the cluster is not founded yet')
  const { effects, ...cluster } = state.cluster
  if (on === (effects !== 'off')) {
    // Under an upgrade hold, the log may contain only what the previous release can read. There, a switch that changes
    // nothing stands for `data.confirm`.
    if (context.version < RECOVERY_VERSION) endWait(context)
    return done()
  }
  const switched: ClusterIdentity = on ? cluster : { ...cluster, effects: 'off' }
  rows.saveCluster(switched)
  state.cluster = switched
  const image = (isOn: boolean) => ({ effects: isOn ? 'on' : 'off' })
  context.record('effects.switched', 'cluster', cluster.clusterId, image(!on), image(on))
  return done()
}

export function confirmData(context: CommandContext): Decision {
  const cluster = endWait(context)
  if (cluster !== null)
    context.record('cluster.confirmed', 'cluster', cluster.clusterId, null, { confirmed: true })
  return done()
}

/** @returns null if automatic choice did not wait */
function endWait({ rows, state }: CommandContext): ClusterIdentity | null {
  if (!state.cluster?.isUnconfirmed) return null
  const { isUnconfirmed: _, ...cluster } = state.cluster
  rows.saveCluster(cluster)
  state.cluster = cluster
  return cluster
}
