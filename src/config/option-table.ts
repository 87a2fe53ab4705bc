// Every option of a node: key, type, default, help. The YAML file, the IPAM_* variables, cluster.example.yaml
// and docs/reference/options.md are derived from this table.
import { dhcpOptions } from './dhcp-options.js'
import { dnsOptions } from './dns-options.js'
import { leaderOptions } from './leader-options.js'
import { signInOptions } from './sign-in-options.js'

export type OptionType =
  | 'integer'
  | 'duration'
  | 'bytes'
  | 'text'
  | 'flag'
  | 'addresses'
  | 'origins'
  | 'ranges'
  | 'names'
  | 'texts'
  | 'nodes'
  | 'objects'

export type OptionSpec = {
  readonly key: string
  /** `addresses`, `origins`, `ranges` (CIDRs), `names` (host names), `texts`, `nodes` and `objects` (mappings) are lists. */
  readonly type: OptionType
  /** In the syntax of the configuration file; null if there is no default. */
  readonly default: string | number | boolean | null
  /** Describes what applies when the option is not set. */
  readonly unset?: string
  readonly oneOf?: readonly string[]
  readonly min?: number
  readonly max?: number
  /** The newest release that does not know the option. Those before the first way back are not named. */
  readonly unknownTo?: string
  /** The newest release that refuses some values which are valid now, and its objection to a value; null if it has none. */
  readonly stricterIn?: {
    readonly release: string
    readonly objection: (value: never) => string | null
  }
  /** The description shown in cluster.example.yaml and docs/reference/options.md. */
  readonly help: string
}

export const optionTable = [
  {
    key: 'cluster_id',
    type: 'integer',
    default: 1,
    min: 1,
    help: 'Label of the cluster, shown by ipam cluster status',
  },
  {
    key: 'node',
    type: 'integer',
    default: 1,
    min: 1,
    help: 'Id of this node in the list of nodes; usually set with --node',
  },
  {
    key: 'data_dir',
    type: 'text',
    default: './ipam-data',
    help: 'Directory for log, state and identity. Every node needs its own',
  },
  {
    key: 'secret_file',
    type: 'text',
    default: null,
    help: 'File with the secret that all nodes share, at least 16 characters; needed with more than one node',
  },
  {
    key: 'secret_also_file',
    type: 'text',
    default: null,
    unset: 'secret_file with .also appended',
    unknownTo: '1.3.0',
    help: 'File with a second secret, while the secret is changed. It is accepted, but never proves or seals anything. It need not exist',
  },
  {
    key: 'nodes',
    type: 'nodes',
    default: null,
    help: 'Initial nodes: node_id, raft_addr, api_addr. Read only when the cluster first forms',
  },
  {
    key: 'listen',
    type: 'addresses',
    default: null,
    unset: 'api_addr of the node, else 127.0.0.1:8080',
    help: 'HTTP addresses, HOST:PORT',
  },
  {
    key: 'peer_listen',
    type: 'addresses',
    default: null,
    unset: 'raft_addr of the node',
    help: 'Address to listen on for other nodes',
  },
  {
    key: 'join',
    type: 'flag',
    default: false,
    help: 'Start empty and wait to be added to a cluster',
  },
  ...signInOptions,
  {
    key: 'log.level',
    type: 'text',
    default: 'info',
    oneOf: ['debug', 'info', 'warn', 'error'],
    help: 'debug, info, warn or error',
  },
  {
    key: 'raft.heartbeat',
    type: 'duration',
    default: '50ms',
    min: 10,
    max: 10_000,
    help: "Time between the leader's heartbeats; about the round trip between nodes",
  },
  {
    key: 'raft.election',
    type: 'duration',
    default: '400ms',
    min: 50,
    max: 60_000,
    help: 'Without a leader for this long, or up to twice as long, a node starts an election. Keep it at eight heartbeats or more',
  },
  {
    key: 'raft.uncommitted_bytes_max',
    type: 'bytes',
    default: '64MiB',
    min: 65_536,
    help: 'Maximum size of writes waiting for a majority; above it, new writes get 503',
  },
  {
    key: 'raft.compact_entries',
    type: 'integer',
    default: 50_000,
    min: 100,
    help: 'The log is compacted once this many entries, or 32 MiB, can be dropped',
  },
  {
    key: 'raft.tail_entries',
    type: 'integer',
    default: 10_000,
    min: 0,
    help: 'Entries kept for slow followers after a compaction. If the log exceeds 32 MiB, at most a third of it is kept',
  },
  {
    key: 'raft.log_bytes_max',
    type: 'bytes',
    default: '256MiB',
    min: 1_048_576,
    help: 'How large the in-memory copy of the log may grow while a follower receives a snapshot',
  },
  {
    key: 'raft.disk_stall',
    type: 'duration',
    default: '1s',
    min: 100,
    max: 600_000,
    help: 'If a log write takes longer than this, the node hands over leadership and fails /readyz until the disk responds',
  },
  {
    key: 'store.cache_bytes',
    type: 'bytes',
    default: '16MiB',
    min: 1_048_576,
    help: "SQLite's page cache",
  },
  {
    key: 'http.body_bytes_max',
    type: 'bytes',
    default: '1MiB',
    min: 1024,
    help: 'Maximum size of a request body; larger ones get 413',
  },
  {
    key: 'http.connections_max',
    type: 'integer',
    default: 20_000,
    min: 10,
    help: 'Open connections; further ones are closed at once',
  },
  {
    key: 'http.watchers_max',
    type: 'integer',
    default: 1000,
    min: 0,
    help: 'Watch streams; further ones get 503',
  },
  {
    key: 'http.drain',
    type: 'duration',
    default: null,
    unset: '500ms; 0ms for a single node',
    min: 0,
    max: 60_000,
    help: 'How long a stopping node still answers while /readyz says 503. Set it longer than your load balancer needs to notice',
  },
  {
    key: 'http.cors_origins',
    type: 'origins',
    default: null,
    help: 'Sites whose pages may call the API, such as https://ipam.example.com. * allows all; if auth.core is open, any web page can then change data',
  },
  {
    key: 'http.public_url',
    type: 'text',
    default: null,
    unset: 'taken from the request',
    help: 'URL at which clients reach the cluster. Its path, which the proxy must strip, is prefixed to all links',
  },
  {
    key: 'http.hosts',
    type: 'names',
    default: null,
    help: 'Host names of this server. Requests without a token to any other name get 403, except IP addresses and names without a dot',
  },
  {
    key: 'http.tls.cert',
    type: 'text',
    default: null,
    help: 'PEM certificate for HTTPS, with its intermediates. Read again within 10 s of a change, or on SIGHUP',
  },
  { key: 'http.tls.key', type: 'text', default: null, help: 'Its private key (PEM)' },
  {
    key: 'http.tls.client_ca',
    type: 'text',
    default: null,
    help: 'CA certificate (PEM). If set, clients must present a certificate signed by it',
  },
  {
    key: 'http.trusted_proxies',
    type: 'ranges',
    default: null,
    help: 'Addresses and CIDRs of proxies whose X-Forwarded-For, -Proto and -Host are trusted. Do not list addresses that anyone else can send from',
  },
  {
    key: 'limits.enabled',
    type: 'flag',
    default: true,
    help: 'Limit requests to /api (not /api/v1) and /ipam. Failed logins are always limited',
  },
  {
    key: 'limits.api_per_second',
    type: 'integer',
    default: 10,
    min: 1,
    max: 1_000_000,
    help: 'Requests to /api. Further ones wait up to a second, then get 429',
  },
  {
    key: 'limits.search_per_second',
    type: 'integer',
    default: 5,
    min: 1,
    max: 1_000_000,
    help: 'Search requests to /api; they also count toward api_per_second',
  },
  {
    key: 'limits.export_per_minute',
    type: 'integer',
    default: 2,
    min: 1,
    max: 1_000_000,
    help: 'Export requests to /api; they also count toward api_per_second',
  },
  {
    key: 'limits.ipam_per_minute',
    type: 'integer',
    default: 100,
    min: 1,
    max: 1_000_000,
    help: 'Requests to /ipam; further ones get 429',
  },
  {
    key: 'limits.ipam_dashboard_per_minute',
    type: 'integer',
    default: 20,
    min: 1,
    max: 1_000_000,
    help: 'Dashboard requests to /ipam; they also count toward ipam_per_minute',
  },
  {
    key: 'limits.reservations_per_hour',
    type: 'integer',
    default: 100,
    min: 1,
    max: 1_000_000,
    help: 'New reservations under /ipam, per user',
  },
  {
    key: 'limits.shares_per_hour',
    type: 'integer',
    default: 100,
    min: 1,
    max: 1_000_000,
    help: 'New public links under /ipam, per user',
  },
  {
    key: 'limits.rules_per_hour',
    type: 'integer',
    default: 50,
    min: 1,
    max: 1_000_000,
    help: 'New notification rules under /ipam, per user',
  },
  {
    key: 'limits.webhooks_per_hour',
    type: 'integer',
    default: 20,
    min: 1,
    max: 1_000_000,
    help: 'New webhooks, per user and API',
  },
  {
    key: 'limits.bulk_per_hour',
    type: 'integer',
    default: 10,
    min: 1,
    max: 1_000_000,
    help: 'Bulk tag operations under /ipam, per user',
  },
  {
    key: 'limits.queries_per_hour',
    type: 'integer',
    default: 500,
    min: 1,
    max: 1_000_000,
    help: 'GET requests to /ipam, per user',
  },
  {
    key: 'reports.font',
    type: 'text',
    default: null,
    unset: 'bundled fonts, then system fonts',
    help: 'Font file (TTF, OTF, TTC) that PDF reports prefer for everything but Latin',
  },
  ...dnsOptions,
  ...dhcpOptions,
  {
    key: 'upgrade.hold',
    type: 'flag',
    default: false,
    unknownTo: '1.3.0',
    help: 'Keep the way back to the earlier release open. While any member has it, what is new in this release waits',
  },
  ...leaderOptions,
  {
    key: 'tls.ca_cert',
    type: 'text',
    default: null,
    help: "The cluster's own CA certificate (PEM). With it a node makes and renews its certificate, for clients unless http.tls.cert is set, and for the other nodes unless tls.peer_cert is",
  },
  {
    key: 'tls.ca_key',
    type: 'text',
    default: null,
    help: 'Its private key (PEM). Set both or neither',
  },
  {
    key: 'tls.peer_cert',
    type: 'text',
    default: null,
    help: 'PEM certificate for the link between nodes. Set all three tls.peer_* or none',
  },
  { key: 'tls.peer_key', type: 'text', default: null, help: 'Its private key (PEM)' },
  {
    key: 'tls.peer_ca',
    type: 'text',
    default: null,
    help: "CA certificate (PEM) that signed the other nodes' certificates",
  },
] as const satisfies readonly OptionSpec[]

export type OptionKey = (typeof optionTable)[number]['key']

/** Name of the environment variable of an option: `raft.heartbeat` → `IPAM_RAFT_HEARTBEAT`. */
export function environmentName(key: string): string {
  return `IPAM_${key.toUpperCase().replaceAll('.', '_')}`
}
