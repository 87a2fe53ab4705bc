// Opens every part of a node in order, connects them, and closes them in reverse.

import { type Config, formatHostPort, type HostPort, isLoopbackHost } from '../config/index.js'
import { DhcpServer } from '../dhcp/index.js'
import { DnsServer } from '../dns/index.js'
import { createHttpServer, type HttpDependencies } from '../http/index.js'
import { deferred, softwareVersion } from '../lib/index.js'
import { createLogger, createRegistry } from '../observe/index.js'
import { type BootstrapMember, type Log, systemClock } from '../raft/index.js'
import { Service } from '../service/index.js'
import { CleanupStack } from './cleanup-stack.js'
import { admissionOf } from './cluster/admission.js'
import {
  type ClusterConnection,
  createClusterConnection,
  describeWait,
  rejectOnFinalRefusal,
  unlessAborted,
} from './cluster/cluster-connection.js'
import { describeUnresolvedPeers } from './cluster/unresolved-peers.js'
import { describeVersionWait, waitForMinimumVersion } from './cluster/upgrade-window.js'
import { upgradeHolders } from './cluster/versions.js'
import { startDhcpReport } from './dhcp/dhcp-report.js'
import { watchHealthierPeers } from './health/healthier-peers.js'
import { onceReady } from './health/once-ready.js'
import { canServe, firstFailure, readinessChecks } from './health/readiness.js'
import { ReadinessReport } from './health/readiness-report.js'
import {
  checkFirstPassword,
  createIdentityTools,
  createWorkloads,
  firstAdminPasswordReader,
} from './identity.js'
import { followMembership, startJobs } from './jobs/jobs.js'
import { startHealthJobs } from './jobs/start-health-jobs.js'
import { startPriorityJob } from './jobs/start-member-jobs.js'
import { createTestDeliveries } from './jobs/test-deliveries.js'
import { raftMetrics, ruleFailureCounter } from './metrics/node-metrics.js'
import { addScopeGauges } from './metrics/scope-metrics.js'
import type { NodeEnvironment, NodeResources, RunningMember } from './node-resources.js'
import { openLog, openState } from './open-log-and-state.js'
import { httpOptions, serviceOptions } from './options.js'
import { startRaftThread } from './raft-thread/raft-thread.js'
import { startMember, versionViewOf } from './running-member.js'
import { NodeSecrets } from './secrets/node-secrets.js'
import { deleteCopyOfSecret } from './secrets/own-secret.js'
import { followProviderSecrets } from './secrets/provider-secrets.js'
import { followSecretFiles } from './secrets/secret-reloader.js'
import { guardWrites } from './split-brain/guard-writes.js'
import type { Sideline } from './split-brain/split-brain-guard.js'
import { serveNothing, startGuard } from './split-brain/start-guard.js'
import { openCertificates } from './tls/node-certificates.js'

/** By then the members have called a newcomer that they know. */
const USUAL_WAIT_MS = 15_000

export type IpamNode = {
  /** The first HTTP address, with the port that the system chose. */
  readonly httpAddress: HostPort
  /** Resolves on a fatal error (a disk failure or a bug). By then the node has stopped acknowledging anything. */
  readonly failed: Promise<Error>
  /** Resolves when the node can first serve requests, even if a slow disk makes it fail /readyz. */
  readonly ready: Promise<void>
  /** Resolves when it must serve no more. Close it and open it again: then it stays up only to say why. */
  readonly sidelined: Promise<Sideline>
  /** `stopping` hands leadership over and finishes requests; `failed` ends at once. */
  close(reason: 'stopping' | 'failed'): Promise<void>
}

type Server = { listen(): Promise<void>; serve(service: Service): void; close(): void }

/** @throws an error with a one-sentence message for the operator */
export async function openNode(
  config: Config,
  nodeEnvironment: NodeEnvironment,
): Promise<IpamNode> {
  checkFirstPassword(firstAdminPasswordReader(config, nodeEnvironment.environment))
  const log = createLogger({ level: config.logLevel, nodeId: config.nodeId })
  const closing = new CleanupStack()
  const failure = deferred<Error>()
  const report = new ReadinessReport(systemClock, nodeEnvironment.onReadiness ?? null)
  let hasFailed = false
  const fail = (error: Error): void => {
    hasFailed = true
    report.close(`stopping after a failure: ${error.message}`)
    failure.resolve(error)
  }
  nodeEnvironment.onUncaught?.(error => {
    // After a failure, timers and sockets that still read the state throw too. That is no news.
    if (!hasFailed) log.error({ err: error }, 'fatal error: nothing caught it')
    fail(error)
  })
  try {
    const registry = createRegistry()
    const metrics = raftMetrics(registry)
    const channel = startRaftThread(config, { log, metrics, closing, fail })
    await report.enter(() => 'its Raft log is being read')
    const nodeLog = await openLog(config, channel, closing)
    const certificates = await openCertificates(config, { clock: systemClock, log }, closing)
    if (certificates.http === null) warnOfPlainHttp(config, log)
    const secrets = NodeSecrets.open(config, log)
    if (secrets !== null && config.secretFiles !== null)
      await deleteCopyOfSecret(config.dataDirectory, secrets.pair, config.secretFiles)
    const joining = createClusterConnection(
      config,
      nodeLog,
      { clock: systemClock, log },
      {
        certificates: certificates.peers,
        secrets,
        copyRefusal: nodeEnvironment.copyRefusal ?? null,
      },
    )
    const { links } = joining
    if (links !== null) certificates.guardLinks(tls => links.cutOffBy(tls))
    // The tools for authentication: password hasher, signing keys and token cache.
    const identity = {
      ...(await createIdentityTools(config, secrets)),
      ...createWorkloads(config, log),
    }
    void report.enter(() => describeJoinWait(joining))
    const options = { ...httpOptions(config), tls: certificates.http }
    const http = createHttpServer(options, {
      node: { nodeId: config.nodeId, mode: modeOf(config) },
      startupWaitReason: () => report.reason ?? 'starting',
      log,
      clock: systemClock,
      registry,
      version: softwareVersion,
    })
    certificates.onChange(() => http.renewCertificate())
    const [address] = await http.listen()
    closing.add('waiting requests', () => http.close())
    const servers = await openServers(config, { log, registry }, closing)
    const failed = failure.promise
    onReload({ nodeEnvironment, closing }, () => certificates.reload())
    const providerSecrets = followProviderSecrets(config.providers, { clock: systemClock, log })
    closing.add('secrets of identity providers', providerSecrets.close)
    onReload({ nodeEnvironment, closing }, providerSecrets.reload)
    const stopFollowing = followSecretFiles(secrets, config.secretFiles, {
      clock: systemClock,
      log,
    })
    const joined = join(joining, closing, nodeEnvironment.abort, log)
    const members = await unlessFailed(joined, failed).finally(stopFollowing)
    await report.enter(() => describeWait(joining.bootstrap, false))
    const state = await openState(config, nodeLog, members, {
      log,
      closing,
      onFailure: fail,
      onRuleFailure: ruleFailureCounter(registry),
    })
    // From now on, peer addresses come from the replicated member list. Closing unsubscribes from it.
    closing.add('address book', joining.useState(state.store))
    closing.add('addresses of the certificate', certificates.useState(state.store))
    const dhcp = servers.find(server => server instanceof DhcpServer) ?? null
    const dns = servers.find(server => server instanceof DnsServer) ?? null
    const parts = { certificates, dhcp, nodeLog, joining, members, state, identity, http, registry }
    const opened = {
      config,
      nodeEnvironment,
      log,
      closing,
      dns,
      secrets,
      ...parts,
      raftMetrics: metrics,
      fail,
      failed,
    }
    const httpAddress = { host: address?.address ?? '', port: address?.port ?? 0 }
    return { httpAddress, ...(await run(opened, servers, report)) }
  } catch (error) {
    report.close('stopping')
    await closing.run(log)
    throw error
  }
}

function onReload(
  { nodeEnvironment, closing }: Pick<NodeResources, 'nodeEnvironment' | 'closing'>,
  reload: () => void,
): void {
  if (nodeEnvironment.onReload) closing.add('reload requests', nodeEnvironment.onReload(reload))
}

function describeJoinWait({ bootstrap, links }: ClusterConnection): string {
  const wait =
    describeWait(bootstrap, false) + describeUnresolvedPeers(links?.facts?.linkHealth ?? [])
  return links?.facts?.isSecretRefused ? `${wait}; another node has a different secret_file` : wait
}

/** DNS and DHCP, where switched on. They listen before the cluster is joined, so that a port in use is reported at once. */
async function openServers(
  { dns, dhcp, coreAuthMode }: Config,
  dependencies: Pick<NodeResources, 'log' | 'registry'>,
  closing: CleanupStack,
): Promise<readonly Server[]> {
  const servers: Server[] = []
  const isOpen = coreAuthMode === 'open'
  if (dns.listen.length > 0) servers.push(new DnsServer({ ...dns, isOpen }, dependencies))
  if (dhcp.interfaces.length > 0) servers.push(new DhcpServer(dhcp, dependencies))
  for (const server of servers) {
    closing.add('sockets of DNS or DHCP', () => server.close())
    await server.listen()
  }
  return servers
}

/** Warns at startup if other machines can reach this node without TLS. */
function warnOfPlainHttp({ listen, publicUrl }: Config, log: Log): void {
  const exposed = listen.filter(({ host }) => !isLoopbackHost(host)).map(formatHostPort)
  if (exposed.length === 0 || publicUrl?.startsWith('https:')) return
  log.warn(
    { listen: exposed },
    'clients send passwords and tokens to this node unencrypted: set http.tls.cert and http.tls.key, or http.public_url to the https:// address of the proxy in front',
  )
}

/** Connects to the peers and waits until this node is part of a cluster. Returns the cluster's initial members. */
async function join(
  { links, bootstrap }: ClusterConnection,
  closing: CleanupStack,
  abort: AbortSignal,
  log: Log,
): Promise<readonly BootstrapMember[]> {
  await links?.start()
  closing.add('peer link', () => links?.close())
  bootstrap.start()
  const cancelWarning = systemClock.after(USUAL_WAIT_MS, () => {
    const state = bootstrap.state()
    if (state.type === 'waiting')
      log.warn({ reason: state.reason }, 'waiting: this node is not a member')
  })
  return unlessAborted(
    Promise.race([bootstrap.whenBootstrapped, rejectOnFinalRefusal(bootstrap)]),
    abort,
  ).finally(cancelWarning)
}

/** Starts Raft. Once the cluster is initialized, starts the leader's jobs and serves requests. */
async function run(
  opened: NodeResources,
  servers: readonly Server[],
  report: ReadinessReport,
): Promise<Omit<IpamNode, 'httpAddress'>> {
  const { config, log, closing, state, http, failed, nodeEnvironment } = opened
  void report.enter(() => 'checking that no other copy of this node or cluster is running')
  const stopReason = await unlessFailed(startGuard(opened), failed)
  if (stopReason !== null) {
    void report.enter(() => stopReason)
    return serveNothing(opened, stopReason)
  }
  const member = await startMember(opened)
  followMembership(opened, member)
  let unavailable: string | null = null
  const { secretWatch } = member
  onReload(opened, () => {
    if (unavailable === null && !state.store.hasFailed()) secretWatch?.reload()
  })
  void report.enter(
    () =>
      secretWatch?.need() ??
      describeVersionWait(state.store) ??
      describeWait(opened.joining.bootstrap, true),
  )
  const versionReached = unlessFailed(waitForMinimumVersion(state.store), failed)
  await unlessAborted(versionReached, nodeEnvironment.abort)
  const clockChecked = startJobs(opened, member)
  const handOver = startPriorityJob(opened, member)
  // A new leader checks the cluster's time. A single node leads at once, so wait for that before accepting writes.
  const { voters } = member.driver.status().membership
  if (voters.length === 1 && voters[0] === config.nodeId)
    await unlessAborted(unlessFailed(clockChecked, failed), nodeEnvironment.abort)
  const dependencies = httpDependencies(opened, member, () => unavailable)
  member.serving.canServe = () => canServe(dependencies.checks)
  http.serve(dependencies)
  for (const server of servers) {
    server.serve(dependencies.service)
    closing.add('DNS or DHCP', () => server.close())
  }
  closing.add('report of DHCP interfaces', startDhcpReport(dependencies.service, opened.dhcp, log))
  closing.add('alerts about health', startHealthJobs(opened, member, dependencies.service))
  addScopeGauges(member.registry, opened.state.store, dependencies.service)
  void report.enter(() => firstFailure(dependencies.checks))
  const ready = deferred<void>()
  closing.add('readiness', onceReady(dependencies.checks, systemClock, ready.resolve))
  // Added last, and so closed first, so that requests finish before the parts they use are closed.
  closing.add('http', () => http.close())
  return {
    failed,
    // The status is brought up to date first, so that it is right when `systemctl start` returns.
    ready: ready.promise.then(() => report.refresh()),
    sidelined: opened.joining.guard.sidelined,
    async close(reason) {
      unavailable = reason
      report.close('stopping')
      if (reason === 'failed') member.gateway.close()
      else {
        http.drain()
        await Promise.all([handOver(), drainDelay(config.drainMs, failed)])
      }
      await closing.run(log)
    },
  }
}

/** @param unavailable returns why this node should get no more requests, or null if it is available */
function httpDependencies(
  opened: NodeResources,
  { driver, gateway, comparison, conflicts, dhcpDesk, secretWatch }: RunningMember,
  unavailable: () => string | null,
): HttpDependencies {
  const { config, joining, members, state, identity } = opened
  const { store } = state
  const healthierPeers = watchHealthierPeers({ raft: driver, gateway, clock: systemClock })
  opened.closing.add('watch for healthier peers', healthierPeers.close)
  return {
    service: new Service(serviceOptions(config), {
      timeMs: () => driver.entryTimeMs(),
      gateway: guardWrites(gateway, joining.guard),
      store,
      raft: driver,
      cluster: {
        mode: modeOf(config),
        nodeId: config.nodeId,
        clusterId: config.clusterId,
        canInvite: config.authority !== null,
        addressBook: () => store.reads.cluster()?.members ?? members,
        softwareVersionOf: nodeId => joining.peerVersions().get(nodeId) ?? null,
        upgradeHolders: () => upgradeHolders(versionViewOf(opened, driver)),
        ...(secretWatch !== null && { secrets: secretWatch }),
        msSinceHeardFrom: nodeId => msSinceLastContact(joining, nodeId),
        removed: () => joining.removalReason() !== null,
      },
      identity,
      dhcp: dhcpDesk,
      ...admissionOf(config, opened.secrets),
      clock: systemClock,
      log: opened.log,
    }),
    // Sends test webhooks and test mails.
    testSender: createTestDeliveries(opened, () => driver.entryTimeMs()),
    checks: readinessChecks({
      raft: driver,
      store,
      clock: systemClock,
      findHealthierPeer: healthierPeers.find,
      peerLinks: () => joining.links?.facts?.linkHealth ?? [],
      // `conflicts` detects that this node's disk was rolled back; `comparison`, that its state differs from others'.
      unavailableReason: () =>
        unavailable() ??
        (joining.guard.isServing ? null : 'stopping') ??
        joining.removalReason() ??
        conflicts.reason() ??
        comparison.divergenceReason() ??
        secretWatch?.need() ??
        null,
    }),
  }
}

function msSinceLastContact({ links }: ClusterConnection, nodeId: number): number | null {
  const heardAtMs = links?.facts?.traffic.find(peer => peer.nodeId === nodeId)?.heardMs ?? null
  return heardAtMs === null ? null : systemClock.monotonicMs() - heardAtMs
}

function modeOf({ peerListen }: Config): 'standalone' | 'cluster' {
  return peerListen.length === 0 ? 'standalone' : 'cluster'
}

/** @throws the node's failure, if that comes first */
async function unlessFailed<T>(wait: Promise<T>, failed: Promise<Error>): Promise<T> {
  const rejection = failed.then(cause => {
    const message = `this node stopped before its cluster was initialized: ${cause.message}`
    throw new Error(message, { cause })
  })
  return Promise.race([wait, rejection])
}

/** Waits out the drain period, so that load balancers notice this node is not ready. A failure ends the wait. */
function drainDelay(delayMs: number, failed: Promise<Error>): Promise<unknown> {
  const delay = deferred<void>()
  const cancel = systemClock.after(delayMs, () => delay.resolve())
  return Promise.race([delay.promise, failed.then(cancel)])
}
