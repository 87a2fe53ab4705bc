// Pushes to a real BIND the names that queries alone cannot judge: those under wildcards, aliases, and the names of members.
import { execFileSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { pushOnce, type WantedSet } from '../../src/dns-push/index.js'
import { startBindPrimary } from '../dns/bind-primary.js'
import { needs } from '../dns/dig.js'
import { missing } from '../dns/secondaries.js'
import { KEY_BODY } from '../dns/update/update-client.js'
import { freePorts } from '../support/processes.js'
import { t } from '../support/tap.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { managersSet, snapshotOf, wantedSet, ZONE } from './samples.js'

const FOREIGN = [
  '*.w A 10.9.0.1',
  'real.w A 10.9.0.1',
  '*.c CNAME x.example.',
  'text TXT hello',
  'sub NS ns.example.',
]

/** A set that is given to `push` as text is a manager's. */
async function startBind(t: Test, foreign: readonly string[]) {
  const directory = temporaryDirectory(t)
  const [port = 0] = await freePorts(1)
  const server = { host: '127.0.0.1', port, label: 'bind' }
  t.teardown(await startBindPrimary(directory, server, ZONE))
  const keyFile = join(directory, 'push.key')
  writeFileSync(
    keyFile,
    `key ${KEY_BODY.name} { algorithm hmac-sha256; secret "${KEY_BODY.secret}"; };\n`,
  )
  const updates = foreign.map(line => `update add ${line.replace(' ', `.${ZONE} 60 `)}\n`)
  const input = `server 127.0.0.1 ${port}\nzone ${ZONE}\n${updates.join('')}send\n`
  execFileSync('nsupdate', ['-k', keyFile], { input })
  const push = async (...sets: (string | WantedSet)[]): Promise<string[]> => {
    const snapshot = snapshotOf(sets.map(set => (typeof set === 'string' ? managersSet(set) : set)))
    const { rows, failure } = await pushOnce({
      wanted: { readAll: async () => snapshot, nextChanges: async () => ({ kind: 'read-all' }) },
      server,
      identity: { keyFile },
      stateDirectory: join(directory, 'state'),
      metricsFile: null,
      adopt: false,
      force: false,
      isDryRun: false,
      carryOver: null,
      forgottenZones: [],
      environment: process.env,
      signal: new AbortController().signal,
    })
    if (failure !== null) throw failure
    return rows.map(row => `${row.name.replace(`.${ZONE}`, '')} ${row.type} ${row.result}`).sort()
  }

  return { push, keyFile }
}

const options = { skip: missing('BIND') || needs('nsupdate').skip }

t.test('wildcards, delegations and aliases', options, async t => {
  const { push, keyFile } = await startBind(t, FOREIGN)
  t.same(
    await push(
      'a.c A 10.1.0.1',
      'a.sub A 10.1.0.2',
      'a.w A 10.9.0.1',
      'real.w A 10.9.0.1',
      'text CNAME x.example',
      'web A 10.1.0.3',
    ),
    [
      'a.c A add',
      'a.sub A conflict',
      'a.w A add',
      'real.w A unowned',
      'text CNAME conflict',
      'web A add',
    ],
  )
  t.same(await push('web CNAME x.example'), [
    'a.c A remove',
    'a.w A remove',
    'web A remove',
    'web CNAME add',
  ])
  t.same(await push('web A 10.1.0.3'), ['web A add', 'web CNAME remove'])

  writeFileSync(keyFile, `key ${KEY_BODY.name} { algorithm hmac-sha256; secret "c2VjcmV0"; };\n`)
  await t.rejects(push('new A 10.1.0.4', 'web A 10.1.0.3'), /the key's secret is wrong/)
  writeFileSync(keyFile, 'c2VjcmV0\n')
  await t.rejects(push(), { message: /^cannot use the key file (?!.*c2VjcmV0)/ })
})

const OWNERS = [
  'files A 10.9.0.2',
  'mail MX 10 x.example.',
  'shop HTTPS 1 x.example.',
  'text TXT hello',
  'dual A 10.1.0.5',
  'dmz A 192.0.2.5',
  'same A 10.9.0.80',
  '*.apps A 10.9.0.80',
  '*.alias CNAME x.example.',
]

// The second wildcard gives the same answers as `*.apps` and `same`, so that only prerequisites can tell them apart.
for (const apex of [[], ['* A 10.9.0.1'], ['* A 10.9.0.80'], ['* CNAME x.example.']])
  t.test(`a member takes no foreign name, with [${apex}] below the apex`, options, async t => {
    const { push } = await startBind(t, [...OWNERS, ...apex])
    const taken = ['a.alias', 'a.b.apps', 'files', 'login.apps', 'mail', 'same', 'shop']
    const free = ['a.b', 'dual', 'text', 'web']
    const sets = [...taken, ...free].map(label => wantedSet(`${label} AAAA fd00::1`))
    const own = [
      wantedSet('dual A 10.1.0.5'),
      { ...wantedSet('dmz AAAA fd00::1'), otherAddresses: ['192.0.2.5'] },
    ]
    const expected = [
      ...taken.map(label => `${label} AAAA conflict`),
      ...[...free, 'dmz'].map(label => `${label} AAAA add`),
      'dual A unowned',
    ]
    t.same(await push(...sets, ...own), expected.sort())
  })

t.test("a manager's name is published, stays, and does not pass to a member", options, async t => {
  const { push } = await startBind(t, OWNERS)
  const texts = ['files AAAA fd00::1', 'login.apps A 10.1.0.1']
  t.same(await push(...texts), ['files AAAA add', 'login.apps A add'])
  const unknown = texts.map(text => wantedSet(text))
  t.same(await push(...unknown), ['files AAAA same', 'login.apps A same'], 'an older node')
  const members = ['files AAAA fd00::2', 'login.apps A 10.1.0.2'].map(text => wantedSet(text))
  t.same(await push(...members), ['files AAAA conflict', 'login.apps A conflict'])
  t.same(await push(), [], "the manager's former addresses are gone")
})
