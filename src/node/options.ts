// Derives each module's options from the validated configuration.

import { type Config, formatHostPort } from '../config/index.js'
import { type GatewayOptions, gatewayDefaults } from '../gateway/index.js'
import { defaultHttpOptions, type HttpOptions, type LimitOptions } from '../http/index.js'
import type { WebhookPolicy } from '../ledger/index.js'
import type { RaftNodeOptions } from '../raft/core/index.js'
import type { RaftDriverOptions } from '../raft/index.js'
import { defaultServiceOptions, type ServiceOptions } from '../service/index.js'
import { memoryBudgetBytes } from './memory-size.js'

/** Two ticks per heartbeat give randomized election timeouts enough distinct values. */
const TICKS_PER_HEARTBEAT = 2
/** A leader waits at least this long for responses: enough for two TCP retransmissions at a round trip of 600 ms. */
const RESPONSE_MS_MIN = 2_000
const APPEND_BYTES_MAX = 512 * 1024
const INFLIGHT_MESSAGES_MAX = 256
const INFLIGHT_BYTES_MAX = 16 * 1024 * 1024
const APPLY_BYTES_MAX = 1024 * 1024
const PENDING_READS_MAX = 10_000
const APPLY_ENTRIES_MAX = 256
/** Longer than any ordinary request or garbage collection, and well within the time that a request may take. */
const MAIN_STALL_MS = 3_000
/** Eight of the largest commands, or about 20 s of allocations at the highest rate. */
const UNAPPLIED_BYTES_MAX = 64 * 1024 * 1024

/** Options of the Raft core. @param mayVote false while the node waits to be added to a cluster */
export function coreOptions(config: Config, mayVote: boolean): RaftNodeOptions {
  return {
    nodeId: config.nodeId,
    heartbeatTicks: TICKS_PER_HEARTBEAT,
    electionTicks: Math.ceil(config.electionMs / tickMs(config)),
    responseTimeouts: Math.max(2, Math.ceil(RESPONSE_MS_MIN / config.electionMs)),
    appendBytesMax: APPEND_BYTES_MAX,
    inflightMessagesMax: INFLIGHT_MESSAGES_MAX,
    inflightBytesMax: INFLIGHT_BYTES_MAX,
    uncommittedBytesMax: config.uncommittedBytesMax,
    applyBytesMax: APPLY_BYTES_MAX,
    pendingReadsMax: PENDING_READS_MAX,
    mayVote,
  }
}

export function driverOptions(config: Config): RaftDriverOptions {
  return {
    nodeId: config.nodeId,
    tickMs: tickMs(config),
    heartbeatMs: config.heartbeatMs,
    // A longer gap between ticks counts as an event loop stall.
    stallTicksMax: 2 * TICKS_PER_HEARTBEAT,
    applyEntriesMax: APPLY_ENTRIES_MAX,
    unappliedBytesMax: UNAPPLIED_BYTES_MAX,
    compactEntries: config.compactEntries,
    tailEntries: config.tailEntries,
    logBytesMax: config.logBytesMax,
    diskStallMs: config.diskStallMs,
    mainStallMs: MAIN_STALL_MS,
  }
}

function tickMs(config: Config): number {
  return config.heartbeatMs / TICKS_PER_HEARTBEAT
}

/** @param sessionStart how many times this node has started; distinguishes its requests from those of earlier runs */
export function gatewayOptions(config: Config, sessionStart: number): GatewayOptions {
  return { nodeId: config.nodeId, sessionStart, ...gatewayDefaults }
}

export function serviceOptions(config: Config): ServiceOptions {
  return {
    ...defaultServiceOptions,
    accessTtlSeconds: Math.floor(config.accessTtlMs / 1000),
    login: {
      ...defaultServiceOptions.login,
      failuresMax: config.loginAttemptsMax,
      lockAfter: config.lockAfterFailures,
      lockMs: config.lockMs,
    },
    memoryBudgetBytes: memoryBudgetBytes(config.memoryBytes),
    watchersMax: config.watchersMax,
  }
}

export function webhookPolicy({ coreAuthMode, webhooks }: Config): WebhookPolicy {
  return { isOpen: coreAuthMode === 'open', servesOwnerless: webhooks.servesOwnerless }
}

export function httpOptions(config: Config): HttpOptions {
  return {
    ...defaultHttpOptions,
    listen: config.listen,
    dnsListen: config.dns.listen.map(formatHostPort),
    dhcpInterfaces: config.dhcp.interfaces,
    auth: config.coreAuthMode,
    isOpenOnlyLocally: !config.isCoreAuthChosen,
    dataDirectory: config.dataDirectory,
    servesOwnerlessWebhooks: config.webhooks.servesOwnerless,
    limits: limitOptions(config),
    corsOrigins: config.corsOrigins,
    allowedHostNames: config.allowedHostNames,
    publicUrl: config.publicUrl,
    trustedProxies: config.trustedProxies,
    reports: { ...defaultHttpOptions.reports, fontPath: config.reportFontPath },
    // Long responses to slow clients are buffered in files in the data directory.
    readAhead: { ...defaultHttpOptions.readAhead, directory: config.dataDirectory },
    bodyBytesMax: config.bodyBytesMax,
    connectionsMax: config.connectionsMax,
    keepAliveMs: config.keepAliveMs,
  }
}

/** Rate limits. `points` is the number of requests allowed per window. */
function limitOptions(config: Config): LimitOptions {
  const { limits } = defaultHttpOptions
  return {
    ...limits,
    enabled: config.limitsEnabled,
    api: { ...limits.api, points: config.apiPerSecond },
    search: { ...limits.search, points: config.searchPerSecond },
    download: { ...limits.download, points: config.exportPerMinute },
    ipam: {
      perMinute: config.ipamPerMinute,
      dashboardPerMinute: config.ipamDashboardPerMinute,
      reservationsPerHour: config.reservationsPerHour,
      sharesPerHour: config.sharesPerHour,
      rulesPerHour: config.rulesPerHour,
      webhooksPerHour: config.webhooksPerHour,
      bulkPerHour: config.bulkPerHour,
      queriesPerHour: config.queriesPerHour,
    },
  }
}
