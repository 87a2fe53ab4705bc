// Tests loading the configuration: defaults, precedence of flags, variables and file, and invalid values.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  ConfigError,
  formatEffectiveConfig,
  loadConfig,
  optionTable,
} from '../../src/config/index.js'
import { defaultHttpOptions } from '../../src/http/index.js'
import { httpOptions } from '../../src/node/options.js'
import { t } from '../support/tap.js'

const directory = mkdtempSync(join(tmpdir(), 'ipam-config-'))
t.teardown(() => rmSync(directory, { recursive: true }))
const secretFile = join(directory, 'secret')
writeFileSync(secretFile, 'a secret of some length\n')

function writeConfigFile(name: string, text: string): string {
  const path = join(directory, name)
  writeFileSync(path, text)
  return path
}

t.test('the default is a standalone node on loopback', async t => {
  const { config } = loadConfig({ file: null, environment: {}, flags: {} })
  t.match(config, { nodeId: 1, nodes: [], join: false, coreAuthMode: 'open', secret: null })
  t.same(config.listen, [{ host: '127.0.0.1', port: 8080 }])
  t.same(config.peerListen, [])
})

t.test('a node with peers drains for a while before it stops', async t => {
  const drainOf = (flags: object, environment = {}) =>
    loadConfig({ file: null, environment, flags: { secret_file: secretFile, ...flags } }).config
      .drainMs
  const peers = { peer_listen: '127.0.0.1:5001' }
  t.equal(drainOf({}), 0)
  t.equal(drainOf(peers), 500)
  t.equal(drainOf(peers, { IPAM_HTTP_DRAIN: '2s' }), 2000)
})

t.test('cluster.example.yaml loads, and names every option', async t => {
  const { config } = loadConfig({
    file: 'cluster.example.yaml',
    environment: {},
    flags: { secret_file: secretFile, node: 2 },
  })
  t.equal(config.clusterId, 100)
  t.equal(config.nodes.length, 3)
  t.same(config.listen, [{ host: 'node2.example.com', port: 8080 }])
  t.same(config.peerListen, [{ host: 'node2.example.com', port: 5001 }])
  const text = readFileSync('cluster.example.yaml', 'utf8')
  for (const { key } of optionTable) {
    const last = key.split('.').at(-1)
    t.match(text, new RegExp(`^(# )?\\s*(# )?\\s*${last}:`, 'm'), `the example has ${key}`)
  }
})

t.test('flags override variables, and variables override the file', async t => {
  const path = writeConfigFile(
    'order.yaml',
    'data_dir: from-file\nlog: { level: warn }\nraft: { heartbeat: 60ms }',
  )
  const environment = { IPAM_DATA_DIR: 'from-variable', IPAM_LOG_LEVEL: 'error' }
  const { config } = loadConfig({ file: path, environment, flags: { data_dir: 'from-flag' } })
  t.match(config, { dataDirectory: 'from-flag', logLevel: 'error', heartbeatMs: 60 })
})

t.test('the file may use any common encoding and line ending', async t => {
  const text = '# Größe\ndata_dir: daten\nraft:\n  heartbeat: 60ms\n'
  const utf16 = Buffer.from(text, 'utf16le')
  const withBom = (bytes: Buffer) => Buffer.concat([Buffer.from([0xff, 0xfe]), bytes])
  const saved: readonly (readonly [string, Buffer])[] = [
    ['UTF-8 with a BOM', Buffer.from(`\ufeff${text}`)],
    ['UTF-16', withBom(utf16)],
    ['UTF-16, big-endian', Buffer.from(withBom(utf16)).swap16()],
    ['UTF-16 without a BOM', utf16],
    ['old Mac', Buffer.from(text.replaceAll('\n', '\r'))],
    ['Windows', Buffer.from(text.replaceAll('\n', '\r\n'))],
  ]
  const path = join(directory, 'saved.yaml')
  for (const [name, bytes] of saved) {
    writeFileSync(path, bytes)
    const { config } = loadConfig({ file: path, environment: {}, flags: {} })
    t.match(config, { dataDirectory: 'daten', heartbeatMs: 60 }, name)
  }
})

t.test('an empty file is refused, as it may be a truncated cluster configuration', async t => {
  for (const text of ['', ' \n\n', '\ufeff'])
    t.throws(
      () => loadConfig({ file: writeConfigFile('empty.yaml', text), environment: {}, flags: {} }),
      /empty\.yaml is empty/,
      JSON.stringify(text),
    )
})

t.test('PORT is where a standalone node listens, unless an address is given', async t => {
  const listen = (environment: object, flags = {}) =>
    loadConfig({ file: null, environment: { ...environment }, flags }).config.listen
  t.same(listen({ PORT: '8090' }), [{ host: '127.0.0.1', port: 8090 }])
  t.same(listen({ PORT: '' }), [{ host: '127.0.0.1', port: 8080 }])
  t.same(listen({ PORT: '8090', IPAM_LISTEN: '127.0.0.1:8070' }), [
    { host: '127.0.0.1', port: 8070 },
  ])
  t.same(listen({ PORT: '8090' }, { listen: '[::1]:8060' }), [{ host: '::1', port: 8060 }])
  t.throws(() => listen({ PORT: 'http' }), /PORT must be a port such as 8090, not "http"/)
  const nodes = 'nodes: [{ node_id: 1, raft_addr: "127.0.0.1:5001", api_addr: "127.0.0.1:8081" }]'
  const { config } = loadConfig({
    file: writeConfigFile('nodes.yaml', nodes),
    environment: { PORT: '8090' },
    flags: { secret_file: secretFile },
  })
  t.same(config.listen, [{ host: '127.0.0.1', port: 8081 }], 'the node list overrides PORT')
})

t.test('the effective configuration can be loaded again', async t => {
  const first = loadConfig({
    file: 'cluster.example.yaml',
    environment: {},
    flags: { secret_file: secretFile, node: 1 },
  })
  const path = writeConfigFile('effective.yaml', formatEffectiveConfig(first.values))
  const second = loadConfig({ file: path, environment: {}, flags: {} })
  t.same(second.config, first.config)
  t.notMatch(formatEffectiveConfig(first.values), /a secret of some length/)
})

t.test('login settings have the documented defaults', async t => {
  const load = (environment: object) =>
    loadConfig({ file: null, environment: { ...environment }, flags: {} }).config
  t.match(load({}), {
    adminPasswordFile: null,
    accessTtlMs: 3_600_000,
    keyRotationMs: 30 * 86_400_000,
    loginAttemptsMax: 5,
    lockAfterFailures: 10,
    lockMs: 900_000,
  })
  const chosen = {
    IPAM_AUTH_ADMIN_PASSWORD_FILE: '/etc/ipam/admin.password',
    IPAM_AUTH_ACCESS_TTL: '10m',
    IPAM_AUTH_LOCK_FOR: '1h',
  }
  t.match(load(chosen), {
    adminPasswordFile: '/etc/ipam/admin.password',
    accessTtlMs: 600_000,
    lockMs: 3_600_000,
  })
})

t.test('the effective configuration names the password file, but no password', async t => {
  const passwordFile = writeConfigFile('admin-password', 'correct horse battery\n')
  const { values } = loadConfig({
    file: null,
    environment: { IPAM_ADMIN_PASSWORD: 'staple of horses' },
    flags: { 'auth.admin_password_file': passwordFile },
  })
  const text = formatEffectiveConfig(values)
  t.match(text, `admin_password_file: ${passwordFile}`)
  t.notMatch(text, /correct horse|staple/)
})

t.test('rate limits of /api have defaults and can be configured', async t => {
  const load = (text: string, environment = {}) =>
    loadConfig({ file: writeConfigFile('limits.yaml', text), environment, flags: {} }).config
  t.match(load('{}'), {
    limitsEnabled: true,
    apiPerSecond: 10,
    searchPerSecond: 5,
    exportPerMinute: 2,
  })
  const config = load('limits: { enabled: false, api_per_second: 50, export_per_minute: 9 }', {
    IPAM_LIMITS_SEARCH_PER_SECOND: '7',
  })
  t.match(config, { limitsEnabled: false, apiPerSecond: 50, searchPerSecond: 7 })
  const { limits } = httpOptions(config)
  t.match(limits, {
    enabled: false,
    api: { points: 50, windowMs: 1000 },
    search: { points: 7, windowMs: 1000 },
    download: { points: 9, windowMs: 60_000 },
  })
})

t.test('rate limits of /ipam have their own defaults', async t => {
  const limits = (text: string) =>
    httpOptions(
      loadConfig({ file: writeConfigFile('ipam.yaml', text), environment: {}, flags: {} }).config,
    ).limits.ipam
  t.strictSame(limits('{}'), defaultHttpOptions.limits.ipam)
  t.strictSame(
    limits(
      'limits: { ipam_per_minute: 1, ipam_dashboard_per_minute: 2, reservations_per_hour: 3, shares_per_hour: 4, rules_per_hour: 5, webhooks_per_hour: 6, bulk_per_hour: 7, queries_per_hour: 8 }',
    ),
    {
      perMinute: 1,
      dashboardPerMinute: 2,
      reservationsPerHour: 3,
      sharesPerHour: 4,
      rulesPerHour: 5,
      webhooksPerHour: 6,
      bulkPerHour: 7,
      queriesPerHour: 8,
    },
  )
})

t.test('allowed hosts are the configured names and those of nodes and listeners', async t => {
  const load = (text: string, environment: object = {}) =>
    loadConfig({
      file: writeConfigFile('hosts.yaml', text),
      environment: { ...environment },
      flags: {},
    })
  t.same(load('{}').config.allowedHostNames, ['127.0.0.1'])
  const named = load('http: { hosts: ["IPAM.example.com"] }', {
    IPAM_LISTEN: 'N1.example.com:80',
    IPAM_AUTH_CORE: 'open',
  })
  t.same(named.config.allowedHostNames, ['ipam.example.com', 'n1.example.com'])
  t.same(httpOptions(named.config).allowedHostNames, named.config.allowedHostNames)
  for (const wrong of ['https://a.example', 'a.example:80', 'a b', ''])
    t.throws(() => load(`http: { hosts: ["${wrong}"] }`), /host names such as/, wrong)
})

t.test('CORS origins must be written as browsers send them', async t => {
  const load = (environment: object, text = '{}') =>
    loadConfig({
      file: writeConfigFile('cors.yaml', text),
      environment: { ...environment },
      flags: {},
    })
  t.same(load({}).config.corsOrigins, [])
  const named = load({}, 'http: { cors_origins: ["https://a.example", "http://b.example:81"] }')
  t.same(named.config.corsOrigins, ['https://a.example', 'http://b.example:81'])
  t.same(httpOptions(named.config).corsOrigins, named.config.corsOrigins)
  t.match(formatEffectiveConfig(named.values), /cors_origins:\n +- https:\/\/a.example/)
  const listed = { IPAM_HTTP_CORS_ORIGINS: 'https://a.example, *' }
  t.same(load(listed).config.corsOrigins, ['https://a.example', '*'])
  for (const wrong of [
    'a.example',
    'https://a.example/',
    'https://A.example',
    'https://a.example:443',
    'https://*.example',
    'ftp://a.example',
    'null',
    '',
  ])
    t.throws(
      () => load({ IPAM_HTTP_CORS_ORIGINS: wrong }),
      /must be origins such as https:\/\/ipam.example.com, or \*/,
      wrong,
    )
})

t.test('trusted proxies are addresses and ranges', async t => {
  const load = (environment: object, text = '{}') =>
    loadConfig({
      file: writeConfigFile('proxies.yaml', text),
      environment: { ...environment },
      flags: {},
    })
  t.same(load({}).config.trustedProxies, [])
  const { config } = load(
    {},
    'http: { trusted_proxies: ["10.0.0.5", "10.1.0.0/24", "2001:db8::/64"] }',
  )
  t.same(config.trustedProxies, ['10.0.0.5', '10.1.0.0/24', '2001:db8::/64'])
  t.same(httpOptions(config).trustedProxies, config.trustedProxies)
  t.same(load({ IPAM_HTTP_TRUSTED_PROXIES: '::1, 127.0.0.1' }).config.trustedProxies, [
    '::1',
    '127.0.0.1',
  ])
  for (const wrong of [
    'proxy.example',
    '10.0.0.0/33',
    '::/129',
    '10.0.0',
    'fe80::1%eth0',
    '10.0.0.0/',
    '',
  ])
    t.throws(
      () => load({ IPAM_HTTP_TRUSTED_PROXIES: wrong }),
      /must be addresses or CIDRs such as/,
      wrong,
    )
})

const refusals: readonly { name: string; text?: string; flags?: object; error: RegExp }[] = [
  {
    name: 'an unknown key',
    text: 'data_dirr: x',
    error: /unknown key data_dirr; did you mean data_dir\?/,
  },
  {
    name: 'a nested unknown key',
    text: 'raft: { hartbeat: 1s }',
    error: /did you mean raft.heartbeat/,
  },
  {
    name: 'a bare number as duration',
    text: 'raft: { heartbeat: 50 }',
    error: /a duration such as 500ms.*not 50/,
  },
  {
    name: 'a negative number as text',
    text: 'raft: { priority: "-1" }',
    error: /a whole number of 0 or more, not "-1"/,
  },
  { name: 'too small a number', text: 'http: { connections_max: 1 }', error: /at least 10, not 1/ },
  {
    name: 'an unknown choice',
    text: 'log: { level: loud }',
    error: /debug or info or warn or error, not "loud"/,
  },
  {
    name: 'a node without address',
    text: 'nodes: [{ node_id: 1 }]',
    error: /nodes\[0\].raft_addr must be HOST:PORT/,
  },
  {
    name: 'a duplicate node id',
    text: 'nodes: [{ node_id: 1, raft_addr: "a:1", api_addr: "a:2" }, { node_id: 1, raft_addr: "b:1", api_addr: "b:2" }]',
    error: /node_id 1 twice/,
  },
  {
    name: 'a node list without this node',
    text: 'nodes: [{ node_id: 2, raft_addr: "a:1", api_addr: "127.0.0.1:2" }]',
    error: /node 1 is not among nodes \(2\)/,
  },
  {
    name: 'joining without a peer address',
    text: 'join: true',
    error: /to join, node 1 needs an address for the other nodes: its own line in nodes/,
  },
  {
    name: 'peers without a secret',
    text: 'nodes: [{ node_id: 1, raft_addr: "a:1", api_addr: "127.0.0.1:2" }]',
    error: /secret_file is needed/,
  },
  {
    name: 'a missing secret file',
    flags: { secret_file: '/nonexistent' },
    error: /cannot read secret_file/,
  },
  {
    name: 'listening on all addresses without setting auth.core',
    flags: { listen: '0.0.0.0:8080' },
    error: /auth.core: required/,
  },
  {
    name: 'an election timeout of too few heartbeats',
    text: 'raft: { election: 100ms }',
    error: /four times raft.heartbeat/,
  },
  { name: 'a CA without its key', text: 'tls: { ca_cert: x }', error: /ca_key go together/ },
  {
    name: 'a CA for clients without TLS',
    text: 'http: { tls: { client_ca: x } }',
    error: /both cert and key/,
  },
  { name: 'an incomplete TLS configuration', text: 'tls: { peer_cert: x }', error: /go together/ },
  {
    name: 'too short a login lifetime',
    text: 'auth: { access_ttl: 30s }',
    error: /auth.access_ttl in .* must be at least 1m, not "30s"/,
  },
  {
    name: 'too long a login lifetime',
    text: 'auth: { access_ttl: 7d }',
    error: /must be at most 1d/,
  },
  {
    name: 'too frequent key rotation',
    text: 'auth: { key_rotation: 1h }',
    error: /must be at least 1d/,
  },
  { name: 'zero login attempts', text: 'auth: { login_attempts: 0 }', error: /at least 1, not 0/ },
  {
    name: 'a rate limit of zero',
    text: 'limits: { api_per_second: 0 }',
    error: /at least 1, not 0/,
  },
  { name: 'broken YAML', text: 'a: [', error: /cannot read/ },
]

t.test('an invalid value is refused, naming its option', async t => {
  for (const { name, text, flags, error } of refusals) {
    const path = text === undefined ? null : writeConfigFile('refused.yaml', text)
    t.throws(
      () => loadConfig({ file: path, environment: {}, flags: flags ?? {} }),
      ConfigError,
      name,
    )
    t.throws(() => loadConfig({ file: path, environment: {}, flags: flags ?? {} }), error, name)
  }
})

t.test('listening beyond loopback is fine once auth.core is chosen', async t => {
  for (const choice of ['open', 'required']) {
    const { config } = loadConfig({
      file: null,
      environment: { IPAM_AUTH_CORE: choice },
      flags: { listen: '0.0.0.0:8080' },
    })
    t.equal(config.coreAuthMode, choice)
  }
})

t.test('a public URL on another host requires sign-in, unless auth.core is open', async t => {
  for (const [url, choice, mode, shared] of [
    ['https://ipam.example.com/ipam', undefined, 'required', 'required'],
    ['http://192.0.2.1:8080', undefined, 'required', 'required'],
    ['https://ipam.example.com', 'open', 'open', 'open'],
    ['http://127.0.0.1:8000', undefined, 'open', null],
    ['http://[::1]:8000', undefined, 'open', null],
    ['https://ipam.localhost', undefined, 'open', null],
  ] as const) {
    const environment = { IPAM_HTTP_PUBLIC_URL: url, IPAM_AUTH_CORE: choice }
    const { config } = loadConfig({ file: null, environment, flags: {} })
    t.same([config.coreAuthMode, config.sharedOptions['auth.core']], [mode, shared], url)
  }
})
