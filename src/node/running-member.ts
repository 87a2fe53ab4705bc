// Starts the parts that make a node a cluster member: the Raft driver, the gateway (which submits commands and waits
// for consistent reads), the comparison of state hashes, and their metrics.
import { shortenedLifeMs } from '../effects/index.js'
import { Gateway, type MachineFacts, serveCommandVersions } from '../gateway/index.js'
import {
  RaftDriver,
  type RaftDriverDependencies,
  serveSnapshots,
  stateCopyOf,
  systemClock,
} from '../raft/index.js'
import { proposeGenesis } from './cluster/genesis.js'
import { machineFacts } from './cluster/machine-facts.js'
import { keepMembersFile } from './cluster/members-file.js'
import { startPeerSearch } from './cluster/peer-search.js'
import { signInFacts } from './cluster/sign-in-facts.js'
import { SnapshotGate } from './cluster/snapshot-gate.js'
import { logFinalUpgrade, noteHold } from './cluster/upgrade-hold.js'
import { opensOurState, type VersionView, versionLimit } from './cluster/versions.js'
import { createDhcpDesk } from './dhcp/dhcp-desk.js'
import { type DivergenceMonitor, startDivergenceMonitor } from './health/divergence-monitor.js'
import { createHistoryConflictHandler } from './health/history-conflict.js'
import { type SelfCheck, startSelfCheck } from './health/self-check.js'
import { addNodeGauges, addServingGauge } from './metrics/node-metrics.js'
import {
  addLinkHealthMetrics,
  addOtherClusterGauge,
  addPeerMetrics,
} from './metrics/peer-metrics.js'
import type { NodeResources, RunningMember } from './node-resources.js'
import { coreOptions, driverOptions, gatewayOptions } from './options.js'
import type { ToRaftHost } from './raft-thread/raft-host.js'
import { SecretWatch } from './secrets/secret-watch.js'
import { reportToGuard } from './split-brain/start-guard.js'
import { addCertificateGauge } from './tls/certificate-warnings.js'

/**
 * From here on the node votes, and may lead.
 * @param opened what startup has opened so far. `joining` has the peer links, `nodeLog` the data directory, and
 * `closing` collects the shutdown steps.
 */
export async function startMember(opened: NodeResources): Promise<RunningMember> {
  const { config, log, closing, nodeLog, joining, members, state, registry, fail } = opened
  const { store } = state
  const { directory } = nodeLog
  // The software versions of this node and of every peer seen since startup.
  const peerVersions = () => joining.peerVersions()
  // Stops this node if it turns out that its disk was rolled back.
  const conflicts = createHistoryConflictHandler({
    store,
    directory,
    log,
    fail,
    gateway: () => gateway,
  })
  const snapshotGate = new SnapshotGate({ peerVersions, opensOurState, clock: systemClock, log })
  // Frames arrive only after the driver starts, by which time `comparison` and `gateway` exist.
  const driver = await createDriver(opened, snapshotGate, {
    onConflict: conflicts.onConflict,
    // Receives the frames that are not Raft messages.
    onApplication: (from, frame) => {
      if (dhcpDesk.onFrame(from, frame) || peerSearch.onFrame(from, frame)) return
      if (!comparison.onFrame(from, frame)) gateway.onFrame(from, frame)
    },
  })
  closing.add('raft', () => driver.stop())
  const limit = (): number => versionLimit(versionViewOf(opened, driver))
  closing.add(
    'command versions',
    serveCommandVersions(nodeLog.channel, { store, versionLimit: limit }),
  )
  const selfCheck = startSelfCheck(directory, { log, fail })
  closing.add('check of the state', () => selfCheck.close())
  const serving = { canServe: () => false }
  const gateway = createGateway(opened, driver, {
    selfCheck,
    snapshotGate,
    serving,
    comparisonFacts: () => comparison.facts(),
  })
  closing.add('gateway', () => gateway.close())
  const comparisonDependencies = {
    raft: driver,
    store,
    gateway,
    directory,
    selfCheck,
    registry,
    log,
    fail,
  }
  const comparison: DivergenceMonitor = startDivergenceMonitor(config, comparisonDependencies)
  closing.add('comparison of states', () => comparison.close())
  const dhcpDesk = createDhcpDesk(opened, driver, directory.identity.startCount)
  const peerSearch = startPeerSearch(opened, { driver, gateway, serving })
  const secretWatch = SecretWatch.start(opened, driver)
  const member = {
    driver,
    gateway,
    comparison,
    conflicts,
    dhcpDesk,
    serving,
    secretWatch,
    registry,
  }
  addGauges(opened, member)
  if (config.authority !== null)
    closing.add('list of members', keepMembersFile(config.dataDirectory, store, log))
  driver.start()
  reportToGuard(opened, driver)
  closing.add('note of the hold', noteHold(opened))
  closing.add('log of the upgrade', logFinalUpgrade(opened))
  const { clusterId } = config
  // `genesis` is the first command in the log, which creates the cluster's identity.
  const genesisDependencies = {
    clusterId,
    members: () => members,
    versionLimit: limit,
    raft: driver,
    store,
    gateway,
    clock: systemClock,
    log,
  }
  closing.add('genesis', proposeGenesis(genesisDependencies))
  return member
}

/** Creates both halves of Raft: the replicator in the Raft thread, and the driver in this one. */
async function createDriver(
  { config, log, nodeLog: { channel }, state: { store }, raftMetrics, fail }: NodeResources,
  snapshotGate: SnapshotGate,
  events: Pick<RaftDriverDependencies, 'onConflict' | 'onApplication'>,
): Promise<RaftDriver> {
  const options = driverOptions(config)
  serveSnapshots(channel, { store, canOpen: nodeId => snapshotGate.canOpen(nodeId) })
  const status = await channel
    .remote<ToRaftHost>()
    // true: this node may vote.
    .call('createReplicator', options, coreOptions(config, true), stateCopyOf(store))
  return new RaftDriver(options, {
    channel,
    status,
    stateMachine: store,
    clock: systemClock,
    random: Math.random,
    log,
    metrics: raftMetrics,
    nonVoterIds() {
      const members = store.reads.cluster()?.members ?? []
      return members.filter(({ nonVoting }) => nonVoting).map(({ nodeId }) => nodeId)
    },
    ...events,
    onFatal: fail,
  })
}

function createGateway(
  opened: NodeResources,
  driver: RaftDriver,
  {
    selfCheck,
    snapshotGate,
    serving,
    comparisonFacts,
  }: Pick<RunningMember, 'serving'> & {
    readonly selfCheck: SelfCheck
    readonly comparisonFacts: DivergenceMonitor['facts']
    readonly snapshotGate: SnapshotGate
  },
): Gateway {
  const { config, log, nodeLog } = opened
  const { store } = opened.state
  const { links } = opened.joining
  const signIn = signInFacts(config)
  const peerLinks = () => links?.facts?.linkHealth ?? []
  return new Gateway(gatewayOptions(config, nodeLog.directory.identity.startCount), {
    raft: driver,
    store,
    clock: systemClock,
    log,
    // Called if the log shows a run of this node that its disk does not know of: the disk was rolled back.
    onForgottenStart: driver.onForgottenStart,
    machine: async () => ({
      ...(await machineFacts(
        config.dataDirectory,
        opened.certificates.ends(),
        store.rehearsalBytes,
      )),
      ...(selfCheck.isDamaged() && { isStateDamaged: true }),
      ...(hasStateDiverged(opened) && { hasDiverged: true }),
      ...comparisonFacts(),
      foreignNodes: opened.joining.guard.foreignNodes(),
      ...(opened.joining.guard.isAddressUnconfirmed && {
        unconfirmedAddress: opened.joining.raftAddress,
      }),
      copies: links?.facts?.refusedCopies ?? [],
      signIn,
      dnsWaiting: opened.dns?.waitingAddresses() ?? [],
      ...keyFacts(opened, driver),
      ...holdFacts(opened),
      tooOldIds: snapshotGate.waitingIds(),
      ...diskSpeedFacts(driver),
      priority: config.priority,
      canServe: serving.canServe(),
      links: peerLinks(),
    }),
    peerLinks,
  })
}

function diskSpeedFacts(driver: RaftDriver): Pick<MachineFacts, 'diskSlow' | 'fsyncMs'> {
  const { diskSlow, fsyncMs } = driver.status()
  return { diskSlow, ...(fsyncMs !== null && { fsyncMs }) }
}

function keyFacts(
  { config, state }: NodeResources,
  driver: RaftDriver,
): Pick<MachineFacts, 'keyLifeMs'> {
  const retention = { keptMs: config.idempotencyRetentionMs, rowsMax: config.idempotencyKeysMax }
  const stored = state.store.reads.retentionStats().idempotency
  const keyLifeMs = shortenedLifeMs(stored, retention, driver.entryTimeMs())
  return keyLifeMs === null ? {} : { keyLifeMs }
}

function holdFacts({ nodeLog }: NodeResources): Pick<MachineFacts, 'heldSinceMs'> {
  const { heldSinceMs } = nodeLog.directory.identity
  return heldSinceMs === undefined ? {} : { heldSinceMs }
}

/** A mark with a `why` is a conflict of histories, which Raft reports. */
function hasStateDiverged({ nodeLog }: NodeResources): boolean {
  const { diverged } = nodeLog.directory.identity
  return diverged !== undefined && diverged.why === undefined
}

export function versionViewOf(
  { state, joining, members }: NodeResources,
  driver: RaftDriver,
): VersionView {
  const cluster = state.store.reads.cluster()
  const { nodeId, membership } = driver.status()
  return {
    nodeId,
    membership,
    addressBook: cluster?.members ?? members,
    peerVersions: joining.peerVersions(),
    clusterVersion: cluster?.commandVersion ?? 1,
  }
}

function addGauges(
  { state: { store }, joining: { links, guard }, certificates }: NodeResources,
  { driver, gateway, registry, serving }: RunningMember,
): void {
  addNodeGauges(registry, { raft: driver, store, pendingCount: () => gateway.pendingCount() })
  addServingGauge(registry, () => serving.canServe())
  const traffic = () => links?.facts?.traffic ?? []
  addPeerMetrics(registry, { raft: driver, traffic, clock: systemClock })
  addLinkHealthMetrics(registry, () => gateway.peerLinks?.() ?? [])
  addOtherClusterGauge(registry, () => guard.foreignNodes())
  addCertificateGauge(registry, certificates.ends)
}
