// npm run bench -- member-table [DIRECTORY]: first pages over a million addresses, a member's beside an admin's. The
// data is that of `npm run bench -- table`, and gets users and grants: give it a copy.
import { mkdirSync } from 'node:fs'
import { loadavg } from 'node:os'
import { join } from 'node:path'
import { Harness } from '../http/harness.js'
import { OfficeHarness, rotateKey } from '../http/subnet/office.js'
import { projectRoot } from '../support/processes.js'
import { openLargeSampleStore } from '../web/pictures/large-sample-store.js'
import { waitForIndex } from './search-index.js'
import { median, print } from './statistics.js'

const NOW_MS = Date.UTC(2026, 11, 23, 10)
/** With the number of rounds. */
const questions = {
  '/addresses': 41,
  '/addresses?sort=hostname': 21,
  '/addresses?q=web': 3,
  '/search?q=web': 5,
  '/changes': 5,
}
const scopes = {
  admin: [],
  'nearly-all': [
    { vrf: 'kubernetes' },
    ...['10.0.0.0/10', '10.64.0.0/11', '10.96.0.0/12'].map(cidr => ({ vrf: 'default', cidr })),
  ],
  'one-24': [{ vrf: 'default', cidr: '10.100.0.0/24' }],
}

const directory = process.argv[2] ?? join(projectRoot(), 'dist', 'pictures', 'members')
mkdirSync(directory, { recursive: true })
const gateway = await openLargeSampleStore(directory, NOW_MS, new AbortController().signal)
const office = new OfficeHarness(await new Harness(gateway).start({ auth: 'required' }))
try {
  const tokens = await signIn()
  await waitForIndex(office.harness.url, { authorization: `Bearer ${tokens.get('admin')}` })
  await measure(tokens)
} finally {
  await office.harness.server.close()
  await gateway.store.close()
}

/** @returns tokens by user */
async function signIn(): Promise<Map<string, string>> {
  rotateKey({ gateway })
  const tokens = new Map<string, string>()
  for (const [user, granted] of Object.entries(scopes)) {
    const isNew = office.identities.userNamed(user) === null
    if (isNew) await office.addUser(user, user === 'admin' ? 'admin' : 'member')
    tokens.set(user, await office.token(user))
    for (const scope of isNew ? granted : [])
      await ask(tokens.get('admin') ?? '', '/grants', { user, scope, level: 'view' })
  }
  return tokens
}

async function ask(token: string, path: string, body?: object): Promise<{ total?: number }> {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
  const sent = body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) }
  const response = await fetch(`${office.harness.url}/api/v1${path}`, { headers, ...sent })
  const text = await response.text()
  if (!response.ok) throw new Error(text)
  return JSON.parse(text)
}

async function measure(tokens: ReadonlyMap<string, string>): Promise<void> {
  for (const [path, rounds] of Object.entries(questions)) {
    const runs = [...tokens].map(([user, token]) => ({
      user,
      token,
      times: [] as number[],
      total: 0,
    }))
    for (let round = 0; round < rounds; round++)
      for (const run of runs) {
        const startMs = performance.now()
        run.total = (await ask(run.token, path)).total ?? 0
        run.times.push(performance.now() - startMs)
      }
    for (const { user, times, total } of runs)
      print(`${path} ${user}: ${median(times).toFixed(1)} ms, total ${total}`)
  }
  print(`load ${loadavg()[0]}`)
}
