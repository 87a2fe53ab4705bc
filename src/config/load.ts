// Merges file, environment and flags (later wins) into a validated Config. Errors name the option and its source.
import type { AuthorityPaths, CertificatePaths } from './certificates.js'
import { type ConfigFile, readConfigFile } from './config-file.js'
import { chosenCoreAuth, coreAuthModeOf } from './core-auth.js'
import { type DhcpConfig, dhcpOf } from './dhcp-options.js'
import { type DnsConfig, dnsOf } from './dns-options.js'
import { checkEmptyValues } from './empty-values.js'
import { environmentName, type OptionKey, type OptionSpec, optionTable } from './option-table.js'
import { type OutboundConfig, outboundOf } from './outbound-options.js'
import { parseOption } from './parse-option.js'
import { type Providers, providersOf } from './provider-options.js'
import { hideProxyCredentials } from './proxy-url.js'
import { readSecret, type SecretFiles, secretFilesOf } from './secret-file.js'
import { type SharedOptions, sharedOptionsOf } from './shared-options.js'
import { authorityOf, clientCaOf, httpTlsOf, peerTlsOf } from './tls-options.js'
import { ConfigError, type HostPort, hostNamesOf, type NodeSpec, parseHostPort } from './values.js'
import { type WorkloadOptions, workloadsOf } from './workload-options.js'

/** `buildConfig` shows which option each field comes from; option-table.ts describes the options. */
export type Config = {
  readonly clusterId: number
  readonly nodeId: number
  readonly dataDirectory: string
  /** null when there are no peers. */
  readonly secret: string | null
  readonly secretFiles: SecretFiles | null
  /** Empty = standalone. */
  readonly nodes: readonly NodeSpec[]
  readonly listen: readonly HostPort[]
  readonly peerListen: readonly HostPort[]
  readonly join: boolean
  readonly holdsUpgrade: boolean
  /** The operator confirms that no node runs an old release any longer. */
  readonly areAllNodesStopped: boolean
  /** Whether /api/v1 needs a token. */
  readonly coreAuthMode: 'open' | 'required'
  readonly isCoreAuthChosen: boolean
  /** null if not set. The file is used only while no user exists. */
  readonly adminPasswordFile: string | null
  readonly accessTtlMs: number
  readonly keyRotationMs: number
  readonly loginAttemptsMax: number
  readonly lockAfterFailures: number
  readonly lockMs: number
  readonly providers: Providers
  readonly workloads: readonly WorkloadOptions[]
  readonly dns: DnsConfig
  readonly dhcp: DhcpConfig
  readonly outbound: OutboundConfig
  readonly logLevel: 'debug' | 'info' | 'warn' | 'error'
  readonly heartbeatMs: number
  readonly electionMs: number
  /** Preference for this node as the leader; higher is preferred. */
  readonly priority: number
  readonly uncommittedBytesMax: number
  readonly compactEntries: number
  readonly tailEntries: number
  readonly diskStallMs: number
  readonly logBytesMax: number
  readonly cacheBytes: number
  /** null: as much as the machine, the cgroup and the JavaScript heap allow. */
  readonly memoryBytes: number | null
  readonly bodyBytesMax: number
  readonly connectionsMax: number
  readonly watchersMax: number
  readonly keepAliveMs: number
  readonly drainMs: number
  readonly corsOrigins: readonly string[]
  /** Host names that clients use to reach the nodes. */
  readonly allowedHostNames: readonly string[]
  /** Those of them that `http.hosts` lists. */
  readonly listedHostNames: readonly string[]
  /** Addresses and CIDRs. */
  readonly trustedProxies: readonly string[]
  /** Has no trailing slash. If null, the URL is derived from each request. */
  readonly publicUrl: string | null
  readonly reportFontPath: string | null
  readonly limitsEnabled: boolean
  readonly apiPerSecond: number
  readonly searchPerSecond: number
  readonly exportPerMinute: number
  readonly ipamPerMinute: number
  readonly ipamDashboardPerMinute: number
  readonly reservationsPerHour: number
  readonly sharesPerHour: number
  readonly rulesPerHour: number
  readonly webhooksPerHour: number
  readonly bulkPerHour: number
  readonly queriesPerHour: number
  /** How often the nodes compare their states. */
  readonly compareEveryMs: number
  readonly reviewAlertsEveryMs: number
  readonly alertsAfterMs: number
  /** Whether TLS is required before the SMTP password is sent. */
  readonly mailTls: 'auto' | 'offered' | 'required'
  readonly alertsLocale: 'en' | 'zh'
  readonly reviewRulesEveryMs: number
  readonly webhooks: {
    /** `deny` and `allow` both hold addresses and CIDRs. */
    readonly deny: readonly string[]
    readonly allow: readonly string[]
    readonly allowsUnresolved: boolean
    readonly timeoutMs: number
    readonly retryMs: number
    readonly concurrency: number
    readonly perHour: number
    readonly servesOwnerless: boolean
  }
  readonly historyRetentionMs: number
  readonly historyRowsMax: number
  readonly idempotencyRetentionMs: number
  readonly idempotencyKeysMax: number
  /** The CA with which the node makes its own certificate. It serves where `httpTls` or `peerTls` is null. */
  readonly authority: AuthorityPaths | null
  /** What a node that joins by invitation is given. */
  readonly sharedOptions: SharedOptions
  /** Without these and `authority`, client connections are unencrypted. */
  readonly httpTls: CertificatePaths | null
  /** Path of the CA of which clients need a certificate; null if they need none. */
  readonly clientCa: string | null
  /** Without these and `authority`, peer connections are encrypted with a key from the secret. */
  readonly peerTls: CertificatePaths | null
}

export type ConfigSources = {
  /** Path of the YAML file; null = none. */
  readonly file: string | null
  readonly environment: { readonly [name: string]: string | undefined }
  readonly flags: { readonly [Key in OptionKey]?: unknown }
  /** This node as its data directory records it, for a member that `nodes` lacks. */
  readonly recordedNode?: NodeSpec
}

/** The options do not say where this node listens. Its data directory may. */
export class UnlistedNodeError extends ConfigError {}

/** Validated values by option key, before they become a Config; also what `--check` prints. */
export type OptionValues = { readonly [Key in OptionKey]: unknown }

type LoadedConfig = {
  readonly config: Config
  readonly values: OptionValues
  /** Likely mistakes that do not prevent a start, each as a line for the administrator. */
  readonly warnings: readonly string[]
}

/** Time for load balancers to notice that a node is stopping: longer than deploy/haproxy.cfg waits between checks. */
const DRAIN_MS = 500
export const DEFAULT_PORT = 8080

/** @throws ConfigError with one full sentence. */
export function loadConfig(sources: ConfigSources): LoadedConfig {
  const file = readFile(sources)
  const read = readValues(sources, file, optionTable) as OptionValues
  const { recordedNode } = sources
  const listed = (read.nodes ?? []) as readonly NodeSpec[]
  const nodes = recordedNode ? [...listed, recordedNode] : read.nodes
  const complete = { ...read, nodes, 'auth.core': chosenCoreAuth(read) }
  const config = buildConfig(complete, sources.environment)
  const values = withDerivedValues(complete, config)
  const unsetKeys = file.emptyKeys.filter(key => !isGiven(key, sources, file))
  return { config, values, warnings: checkEmptyValues(unsetKeys, sources.file) }
}

/** The directory that a node would use. Its other options need not be complete. @throws ConfigError */
export function loadDataDirectory(sources: ConfigSources): string {
  const specs = optionTable.filter(({ key }) => key === 'data_dir')
  return readValues(sources, readFile(sources), specs).data_dir as string
}

/** The options that are set, without defaults. They need not be complete. @throws ConfigError */
export function loadGivenOptions(sources: ConfigSources): Partial<OptionValues> {
  const file = readFile(sources)
  const specs = optionTable.filter(({ key }) => isGiven(key, sources, file))
  const values = Object.entries(readValues(sources, file, specs))
  return Object.fromEntries(values.filter(([, value]) => value !== null))
}

function readFile({ file }: ConfigSources): ConfigFile {
  try {
    return readConfigFile(file)
  } catch (error) {
    throw error instanceof ConfigError
      ? new ConfigError(hideProxyCredentials(error.message))
      : error
  }
}

function isGiven(key: string, { flags, environment }: ConfigSources, file: ConfigFile): boolean {
  const value = flags[key as OptionKey] ?? environment[environmentName(key)] ?? file.values[key]
  return value !== undefined
}

/** A flag overrides the environment, which overrides the file. */
function readValues(
  sources: ConfigSources,
  { values: fromFile }: ConfigFile,
  specs: readonly OptionSpec[],
): Record<string, unknown> {
  const values: Record<string, unknown> = {}
  for (const spec of specs) {
    const flag = (sources.flags as Record<string, unknown>)[spec.key]
    const variable = sources.environment[environmentName(spec.key)]
    if (flag !== undefined)
      values[spec.key] = parseOption(spec, flag, `--${spec.key.replaceAll('_', '-')}`)
    else if (variable !== undefined)
      values[spec.key] = parseOption(spec, variable, environmentName(spec.key))
    else if (fromFile[spec.key] !== undefined) {
      values[spec.key] = parseOption(spec, fromFile[spec.key], `${spec.key} in ${sources.file}`)
    } else values[spec.key] = parseOption(spec, spec.default, spec.key)
  }
  return values
}

/** Fills in the values that are derived from other options. */
function withDerivedValues(values: OptionValues, config: Config): OptionValues {
  const { listen, peerListen, coreAuthMode, drainMs } = config
  const peer_listen = peerListen.length === 0 ? null : peerListen
  return { ...values, listen, peer_listen, 'auth.core': coreAuthMode, 'http.drain': drainMs }
}

/** PORT is set by hosting platforms; our own options take precedence over it. */
function defaultPortFrom(variable: string | undefined): number {
  return variable === undefined || variable === '' ? DEFAULT_PORT : readPort(variable, 'PORT')
}

/** @param name the flag or variable to name in the error @throws ConfigError if the text is not a valid port */
export function readPort(text: string, name: string): number {
  const port = parseHostPort(`127.0.0.1:${text}`)?.port
  if (port !== undefined) return port
  throw new ConfigError(`${name} must be a port such as 8090, not ${JSON.stringify(text)}`)
}

function buildConfig(values: OptionValues, environment: ConfigSources['environment']): Config {
  const port = defaultPortFrom(environment.PORT)
  const nodes = (values.nodes ?? []) as readonly NodeSpec[]
  const nodeId = values.node as number
  const self = nodes.find(node => node.nodeId === nodeId)
  if (nodes.length > 0 && self === undefined && values.join !== true) {
    const ids = nodes.map(node => node.nodeId).join(', ')
    throw new UnlistedNodeError(
      `node ${nodeId} is not among nodes (${ids}), and its data directory is not a member's; say which one this is with --node, or add its line to nodes`,
    )
  }
  const listen = (values.listen as readonly HostPort[] | null) ?? [
    parseHostPort(self?.apiAddress ?? `127.0.0.1:${port}`) as HostPort,
  ]
  const peerListen =
    (values.peer_listen as readonly HostPort[] | null) ??
    (self === undefined ? [] : [parseHostPort(self.raftAddress) as HostPort])
  if (values.join === true && peerListen.length === 0) {
    throw new UnlistedNodeError(
      `to join, node ${nodeId} needs an address for the other nodes: its own line in nodes, or --peer-listen`,
    )
  }
  const electionMs = values['raft.election'] as number
  const heartbeatMs = values['raft.heartbeat'] as number
  if (electionMs < 4 * heartbeatMs) {
    throw new ConfigError('raft.election must be at least four times raft.heartbeat')
  }
  return {
    clusterId: values.cluster_id as number,
    nodeId,
    dataDirectory: values.data_dir as string,
    secret: readSecret(values.secret_file as string | null, peerListen.length > 0),
    secretFiles: secretFilesOf(values),
    nodes,
    listen,
    peerListen,
    join: values.join as boolean,
    holdsUpgrade: values['upgrade.hold'] as boolean,
    areAllNodesStopped: values['upgrade.all_stopped'] as boolean,
    coreAuthMode: coreAuthModeOf(values, listen),
    isCoreAuthChosen: values['auth.core'] !== null,
    adminPasswordFile: values['auth.admin_password_file'] as string | null,
    accessTtlMs: values['auth.access_ttl'] as number,
    keyRotationMs: values['auth.key_rotation'] as number,
    loginAttemptsMax: values['auth.login_attempts'] as number,
    lockAfterFailures: values['auth.lock_after'] as number,
    lockMs: values['auth.lock_for'] as number,
    providers: providersOf(values, environment),
    workloads: workloadsOf(values),
    dns: dnsOf(values),
    dhcp: dhcpOf(values),
    outbound: outboundOf(values, environment),
    logLevel: values['log.level'] as Config['logLevel'],
    heartbeatMs,
    electionMs,
    priority: values['raft.priority'] as number,
    uncommittedBytesMax: values['raft.uncommitted_bytes_max'] as number,
    compactEntries: values['raft.compact_entries'] as number,
    tailEntries: values['raft.tail_entries'] as number,
    diskStallMs: values['raft.disk_stall'] as number,
    logBytesMax: values['raft.log_bytes_max'] as number,
    cacheBytes: values['store.cache_bytes'] as number,
    memoryBytes: values.memory_bytes as number | null,
    bodyBytesMax: values['http.body_bytes_max'] as number,
    connectionsMax: values['http.connections_max'] as number,
    watchersMax: values['http.watchers_max'] as number,
    keepAliveMs: values['http.keep_alive'] as number,
    drainMs: (values['http.drain'] as number | null) ?? (peerListen.length > 0 ? DRAIN_MS : 0),
    corsOrigins: (values['http.cors_origins'] as readonly string[] | null) ?? [],
    allowedHostNames: hostNamesOf(values['http.hosts'] as readonly string[] | null, nodes, listen),
    listedHostNames: (values['http.hosts'] as readonly string[] | null) ?? [],
    trustedProxies: (values['http.trusted_proxies'] as readonly string[] | null) ?? [],
    publicUrl: readPublicUrl(values['http.public_url'] as string | null),
    reportFontPath: values['reports.font'] as string | null,
    limitsEnabled: values['limits.enabled'] as boolean,
    apiPerSecond: values['limits.api_per_second'] as number,
    searchPerSecond: values['limits.search_per_second'] as number,
    exportPerMinute: values['limits.export_per_minute'] as number,
    ipamPerMinute: values['limits.ipam_per_minute'] as number,
    ipamDashboardPerMinute: values['limits.ipam_dashboard_per_minute'] as number,
    reservationsPerHour: values['limits.reservations_per_hour'] as number,
    sharesPerHour: values['limits.shares_per_hour'] as number,
    rulesPerHour: values['limits.rules_per_hour'] as number,
    webhooksPerHour: values['limits.webhooks_per_hour'] as number,
    bulkPerHour: values['limits.bulk_per_hour'] as number,
    queriesPerHour: values['limits.queries_per_hour'] as number,
    compareEveryMs: values['state.compare_every'] as number,
    reviewAlertsEveryMs: values['alerts.review_every'] as number,
    alertsAfterMs: values['alerts.after'] as number,
    alertsLocale: values['alerts.locale'] as Config['alertsLocale'],
    mailTls: values['alerts.smtp_tls'] as Config['mailTls'],
    reviewRulesEveryMs: values['notifications.review_every'] as number,
    webhooks: webhookOptions(values),
    historyRetentionMs: values['history.retention'] as number,
    historyRowsMax: values['history.rows_max'] as number,
    idempotencyRetentionMs: values['idempotency.retention'] as number,
    idempotencyKeysMax: values['idempotency.keys_max'] as number,
    authority: authorityOf(values),
    sharedOptions: sharedOptionsOf(values),
    httpTls: httpTlsOf(values),
    clientCa: clientCaOf(values),
    peerTls: peerTlsOf(values),
  }
}

function webhookOptions(values: OptionValues): Config['webhooks'] {
  return {
    deny: (values['webhooks.deny'] as readonly string[] | null) ?? [],
    allow: (values['webhooks.allow'] as readonly string[] | null) ?? [],
    allowsUnresolved: values['webhooks.allow_unresolved'] as boolean,
    timeoutMs: values['webhooks.timeout'] as number,
    retryMs: values['webhooks.retry_wait'] as number,
    concurrency: values['webhooks.concurrency'] as number,
    perHour: values['webhooks.per_hour'] as number,
    servesOwnerless: values['webhooks.ownerless'] as boolean,
  }
}

function readPublicUrl(text: string | null): string | null {
  if (text === null) return null
  if (/^https?:\/\/[^?#\s]+$/.test(text) && URL.canParse(text)) return text.replace(/\/+$/, '')
  throw new ConfigError(
    `http.public_url must be a URL such as https://ipam.example.com, not ${JSON.stringify(text)}`,
  )
}
