// The architecture as data: the modules ("rooms") of the source tree, and which other modules each may import.

/** Module → the modules it may import. A file belongs to the module with the longest matching path prefix. */
export const arrows: { readonly [room: string]: readonly string[] } = {
  'src/lib': [],
  'src/backup': ['src/lib'],
  'src/raft/core': ['src/lib'],
  'src/split-brain': ['src/lib'],
  'src/raft': ['src/split-brain', 'src/raft/core', 'src/lib'],
  'src/ledger': ['src/lib'],
  'src/store': ['src/ledger', 'src/raft', 'src/lib'],
  'src/gateway': ['src/split-brain', 'src/raft', 'src/store', 'src/ledger', 'src/lib'],
  'src/effects': ['src/gateway', 'src/ledger', 'src/lib'],
  'src/auth': ['src/ledger', 'src/lib'],
  'src/reports': ['src/lib'],
  'src/import': ['src/export', 'src/ledger', 'src/lib'],
  'src/export': ['src/ledger', 'src/lib'],
  'src/service': [
    'src/gateway',
    'src/store',
    'src/auth',
    'src/ledger',
    'src/import',
    'src/export',
    'src/lib',
  ],
  'src/http': [
    'src/service',
    'src/ledger',
    'src/backup',
    'src/reports',
    'src/import',
    'src/export',
    'src/lib',
  ],
  'src/dns/messages': ['src/ledger'],
  'src/dns': ['src/dns/messages', 'src/service', 'src/ledger', 'src/observe', 'src/lib'],
  'src/dhcp': ['src/service', 'src/ledger', 'src/scan', 'src/observe', 'src/lib'],
  'src/client/types': [],
  'src/client': ['src/client/types', 'src/lib'],
  'src/drivers': ['src/client', 'src/lib'],
  'src/scan': ['src/client', 'src/ledger'],
  'src/dns-push': ['src/client', 'src/dns/messages', 'src/ledger', 'src/lib'],
  'src/cli/local': ['src/cli', 'src/client', 'src/node', 'src/config', 'src/lib'],
  'src/cli': [
    'src/lib',
    'src/config',
    'src/backup',
    'src/client',
    'src/drivers',
    'src/scan',
    'src/dns-push',
    'src/cli/local',
  ],
  'src/config': ['src/lib'],
  'src/observe': ['src/lib'],
  'src/node': [
    'src/split-brain',
    'src/lib',
    'src/raft',
    'src/raft/core',
    'src/ledger',
    'src/store',
    'src/gateway',
    'src/effects',
    'src/auth',
    'src/service',
    'src/http',
    'src/dns',
    'src/dhcp',
    'src/backup',
    'src/config',
    'src/observe',
  ],
  'src/web': ['src/client/types'],
  bin: ['src/cli', 'src/cli/local', 'src/config', 'src/drivers'],
}

/**
 * The floors of the ledger, lowest first; what is in none of them is on top. Values are imported downwards only, and
 * between features in no circle.
 */
export const ledgerFloors: readonly string[] = ['declarations', 'space', 'core', 'features']

/** The files that put the APIs of src/http/surfaces together, and alone may import from them. */
export const aboveSurfaces = /^src\/http\/(server|malformed-request|operations\/surface)\.ts$/

/** Modules that must be deterministic: no clock, no randomness, no async code and no packages. */
export const pureRooms: readonly string[] = ['src/raft/core', 'src/split-brain', 'src/ledger']

/** What a pure module may not use. Matched against code without comments and strings. */
export const impureWords: readonly { readonly pattern: RegExp; readonly what: string }[] = [
  { pattern: /\bDate\b/, what: 'the clock (Date)' },
  { pattern: /\bMath\s*\.\s*random\b/, what: 'chance (Math.random)' },
  { pattern: /\bset(Timeout|Interval|Immediate)\b/, what: 'a timer' },
  { pattern: /\bqueueMicrotask\b/, what: 'a timer (queueMicrotask)' },
  { pattern: /\b(async|await)\b/, what: 'waiting (async or await)' },
  { pattern: /\bPromise\b/, what: 'waiting (Promise)' },
  { pattern: /\bprocess\s*\./, what: 'the process' },
  { pattern: /\bperformance\b/, what: 'the clock (performance)' },
  { pattern: /\bcrypto\b/, what: 'chance (crypto)' },
  { pattern: /\bIntl\b|\blocaleCompare\b|\btoLocale/, what: 'the locale' },
]

/** Maximum lines per source file. */
export const linesMax = 400

/** `npm run record` writes these files, so they are exempt from `linesMax`. */
export const generatedFiles: readonly string[] = [
  'src/client/types/paths.ts',
  'src/client/types/schemas.ts',
]

/** Maximum files per folder, without its subfolders and Markdown files. Divide a full folder by topic. */
export const filesPerFolderMax = 40

/**
 * The only file that may use `export *`: it exports the ledger's types, the vocabulary that all modules share.
 * Elsewhere `export *` is forbidden, because it hides what is exported.
 */
export const vocabulary = 'src/ledger/index.ts'
