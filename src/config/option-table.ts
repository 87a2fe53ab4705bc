// Every option of a node: key, type, default, help. The YAML file, the IPAM_* variables, cluster.example.yaml
// and docs/reference/options.md are derived from this table.
import { dhcpOptions } from './dhcp-options.js'
import { dnsOptions } from './dns-options.js'
import { leaderOptions } from './leader-options.js'
import { outboundOptions } from './outbound-options.js'
import { raftOptions } from './raft-options.js'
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
  | 'proxy'
  | 'destinations'

export type OptionSpec = {
  readonly key: string
  /** `addresses`, `origins`, `ranges` (CIDRs), `names` (host names), `destinations`, `texts`, `nodes` and `objects` (mappings) are lists. */
  readonly type: OptionType
  /** In the syntax of the configuration file; null if there is no default. */
  readonly default: string | number | boolean | null
  /** Describes what applies when the option is not set. */
  readonly unset?: string
  readonly oneOf?: readonly string[]
  readonly min?: number
  readonly max?: number
  /** Set if the previous release does not know the option, so that `ipam downgrade` names it. */
  readonly isNew?: true
  /** For an option that takes more values than it did: why the previous release refuses a value, or null if it accepts it. */
  readonly previousObjection?: (value: never) => string | null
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
    help: "Directory for the Raft log, the database and the node's identity. Every node needs its own directory",
  },
  {
    key: 'secret_file',
    type: 'text',
    default: null,
    help: 'File containing the cluster secret, which all nodes share and which must have at least 16 characters. Required with more than one node',
  },
  {
    key: 'secret_also_file',
    type: 'text',
    default: null,
    unset: 'secret_file with .also appended',
    help: 'File containing a second secret, for use during secret rotation. The node accepts this secret, but never uses it to authenticate itself or to encrypt. The file need not exist',
  },
  {
    key: 'nodes',
    type: 'nodes',
    default: null,
    help: "The nodes of the cluster, each with node_id, raft_addr and api_addr. The list sets the membership only when the cluster first forms. To change a node's addresses later, edit its entry and restart the node",
  },
  {
    key: 'listen',
    type: 'addresses',
    default: null,
    unset: 'api_addr of the node, else 127.0.0.1:8080',
    help: 'Addresses on which the node listens for HTTP requests, as HOST:PORT',
  },
  {
    key: 'peer_listen',
    type: 'addresses',
    default: null,
    unset: 'raft_addr of the node',
    help: 'Addresses on which the node listens for Raft connections from other nodes',
  },
  {
    key: 'join',
    type: 'flag',
    default: false,
    help: 'Start without data, and wait to be added to an existing cluster',
  },
  {
    key: 'memory_bytes',
    type: 'bytes',
    default: null,
    unset: 'the least of the physical memory, the cgroup limit and the JavaScript heap limit',
    min: 134_217_728,
    help: "Memory that the node may count on, if it shares its machine with other programs. A quarter of it is the budget for clients' requests, responses, watches and previews. It cannot raise the detected amount",
  },
  ...signInOptions,
  {
    key: 'log.level',
    type: 'text',
    default: 'info',
    oneOf: ['debug', 'info', 'warn', 'error'],
    help: 'Level of the process log: debug, info, warn or error',
  },
  ...raftOptions,
  {
    key: 'store.cache_bytes',
    type: 'bytes',
    default: '16MiB',
    min: 1_048_576,
    help: "Size of SQLite's page cache",
  },
  {
    key: 'http.body_bytes_max',
    type: 'bytes',
    default: '1MiB',
    min: 1024,
    help: 'Maximum size of a request body. Larger requests are refused with 413',
  },
  {
    key: 'http.connections_max',
    type: 'integer',
    default: 20_000,
    min: 10,
    help: 'Maximum number of open connections. Further connections are closed immediately',
  },
  {
    key: 'http.watchers_max',
    type: 'integer',
    default: 1000,
    min: 0,
    help: 'Maximum number of open watch streams. Further streams are refused with 503',
  },
  {
    key: 'http.keep_alive',
    type: 'duration',
    default: '75s',
    min: 1000,
    max: 86_400_000,
    help: 'How long an idle HTTP connection stays open. Set it longer than your load balancer keeps its idle connections to the nodes',
  },
  {
    key: 'http.drain',
    type: 'duration',
    default: null,
    unset: '500ms; 0ms for a single node',
    min: 0,
    max: 60_000,
    help: 'How long a stopping node continues to serve requests while /readyz returns 503. Set it longer than your load balancer needs to detect the failing health check',
  },
  {
    key: 'http.cors_origins',
    type: 'origins',
    default: null,
    help: 'Origins whose web pages may call the API (CORS), such as https://ipam.example.com. * allows all origins; if auth.core is open, any web page can then change data',
  },
  {
    key: 'http.public_url',
    type: 'text',
    default: null,
    unset: 'taken from the request',
    help: 'URL at which clients reach the cluster. If the URL has a path, the path is prefixed to all links, and the reverse proxy must strip it from requests',
  },
  {
    key: 'http.hosts',
    type: 'names',
    default: null,
    help: 'Host names of this node. A request without a token is refused with 403 if it uses any other name. IP addresses and names without a dot are always accepted',
  },
  {
    key: 'http.tls.cert',
    type: 'text',
    default: null,
    help: 'Certificate file (PEM) for HTTPS, including intermediate certificates. The node reloads the file within 10 s of a change, or on SIGHUP',
  },
  {
    key: 'http.tls.key',
    type: 'text',
    default: null,
    help: 'Private key file (PEM) of the HTTPS certificate',
  },
  {
    key: 'http.tls.client_ca',
    type: 'text',
    default: null,
    help: 'CA certificate file (PEM) for mutual TLS. If set, clients must present a certificate signed by this CA',
  },
  {
    key: 'http.trusted_proxies',
    type: 'ranges',
    default: null,
    help: 'Addresses and CIDRs of the reverse proxies whose X-Forwarded-For, X-Forwarded-Proto and X-Forwarded-Host headers are trusted. Do not list addresses that anyone else can send from',
  },
  {
    key: 'limits.enabled',
    type: 'flag',
    default: true,
    help: 'Apply rate limits to /api (not /api/v1) and /ipam. Failed logins are always limited',
  },
  {
    key: 'limits.api_per_second',
    type: 'integer',
    default: 10,
    min: 1,
    max: 1_000_000,
    help: 'Maximum requests a second to /api. Further requests wait for up to a second, and are then refused with 429',
  },
  {
    key: 'limits.search_per_second',
    type: 'integer',
    default: 5,
    min: 1,
    max: 1_000_000,
    help: 'Maximum search requests a second to /api. Searches also count toward api_per_second',
  },
  {
    key: 'limits.export_per_minute',
    type: 'integer',
    default: 2,
    min: 1,
    max: 1_000_000,
    help: 'Maximum export requests a minute to /api. Exports also count toward api_per_second',
  },
  {
    key: 'limits.ipam_per_minute',
    type: 'integer',
    default: 100,
    min: 1,
    max: 1_000_000,
    help: 'Maximum requests a minute to /ipam. Further requests are refused with 429',
  },
  {
    key: 'limits.ipam_dashboard_per_minute',
    type: 'integer',
    default: 20,
    min: 1,
    max: 1_000_000,
    help: 'Maximum dashboard requests a minute to /ipam. These requests also count toward ipam_per_minute',
  },
  {
    key: 'limits.reservations_per_hour',
    type: 'integer',
    default: 100,
    min: 1,
    max: 1_000_000,
    help: 'Maximum new reservations an hour under /ipam, per user',
  },
  {
    key: 'limits.shares_per_hour',
    type: 'integer',
    default: 100,
    min: 1,
    max: 1_000_000,
    help: 'Maximum new public links an hour under /ipam, per user',
  },
  {
    key: 'limits.rules_per_hour',
    type: 'integer',
    default: 50,
    min: 1,
    max: 1_000_000,
    help: 'Maximum new notification rules an hour under /ipam, per user',
  },
  {
    key: 'limits.webhooks_per_hour',
    type: 'integer',
    default: 20,
    min: 1,
    max: 1_000_000,
    help: 'Maximum new webhooks an hour, per user and API',
  },
  {
    key: 'limits.bulk_per_hour',
    type: 'integer',
    default: 10,
    min: 1,
    max: 1_000_000,
    help: 'Maximum bulk tag operations an hour under /ipam, per user',
  },
  {
    key: 'limits.queries_per_hour',
    type: 'integer',
    default: 500,
    min: 1,
    max: 1_000_000,
    help: 'Maximum GET requests an hour to /ipam, per user',
  },
  {
    key: 'reports.font',
    type: 'text',
    default: null,
    unset: 'bundled fonts, then system fonts',
    help: 'Preferred font file (TTF, OTF or TTC) for non-Latin text in PDF reports',
  },
  ...dnsOptions,
  ...dhcpOptions,
  {
    key: 'upgrade.hold',
    type: 'flag',
    default: false,
    help: 'Upgrade hold, which keeps a rollback possible. While any node has this setting, the new features of this release stay disabled',
  },
  {
    key: 'upgrade.all_stopped',
    type: 'flag',
    default: false,
    help: 'Confirms that every node was stopped for an upgrade that skips a release. Without it, a cluster member with such old data refuses to start. Remove it after the upgrade',
  },
  ...leaderOptions,
  ...outboundOptions,
  {
    key: 'tls.ca_cert',
    type: 'text',
    default: null,
    help: "Certificate file (PEM) of the cluster's CA, from which a node issues and renews its own certificate. The node presents its own certificate to clients unless http.tls.cert is set, and to other nodes unless tls.peer_cert is set",
  },
  {
    key: 'tls.ca_key',
    type: 'text',
    default: null,
    help: "Private key file (PEM) of the cluster's CA. Set this option together with tls.ca_cert",
  },
  {
    key: 'tls.peer_cert',
    type: 'text',
    default: null,
    help: 'Certificate file (PEM) for connections between nodes. Set all three tls.peer_* options or none',
  },
  {
    key: 'tls.peer_key',
    type: 'text',
    default: null,
    help: 'Private key file (PEM) for tls.peer_cert',
  },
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
