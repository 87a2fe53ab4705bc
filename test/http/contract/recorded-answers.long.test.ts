// The status and error code of every route for every kind of caller, compared with test/fixtures/recorded-answers.txt.
// After an intended change, run `npm run record` and read the fixture's diff. The tests in test/programs compare bodies.
import { readFileSync, writeFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { isDeep } from '../../support/depth.js'
import { isRecording, RECORD_COMMAND } from '../../support/recording.js'
import { t } from '../../support/tap.js'
import { askEverything } from './recorded-answers-requests.js'
import { type Caller, nameOf, type Reply, routes, World } from './recorded-answers-world.js'

/** The build does not copy fixtures, so a path under dist is mapped back to the source tree. */
const fixture = fileURLToPath(
  new URL('../../fixtures/recorded-answers.txt', import.meta.url),
).replace(/([\\/])dist[\\/](test[\\/]fixtures)/, '$1$2')
/** A change early in the requests can change many later answers. */
const MISMATCHES_SHOWN = 10

const callers: { readonly [name: string]: Caller } = {
  'nobody, open': { username: null, auth: 'open' },
  'nobody, required': { username: null, auth: 'required' },
  'user, open': { username: 'reader', auth: 'open' },
  user: { username: 'reader', auth: 'required' },
  manager: { username: 'manager', auth: 'required' },
  admin: { username: 'admin', auth: 'required' },
}
/** These cover both modes, a caller without a token, and the lowest and highest of the recorded roles. */
const callersInCi = ['nobody, open', 'user', 'admin']
const askedCallers = Object.entries(callers).filter(
  ([name]) => isDeep || isRecording || callersInCi.includes(name),
)
const heading = `# request | ${Object.keys(callers).join(' | ')}
# An answer is its status, error code and [WWW-Authenticate]. " repeats the one before it.`

function summaryOf({ status, headers, json }: Reply): string {
  const codes = status < 400 ? [] : [json?.code, json?.error?.code, json?.error]
  const code = codes.find(one => typeof one === 'string' && !one.includes(' '))
  const challenge = headers['www-authenticate']
  return [status, code, challenge && `[${challenge}]`].filter(Boolean).join(' ')
}

function lineOf(name: string, summaries: readonly string[]): string {
  return [name, ...summaries.map((one, at) => (one === summaries[at - 1] ? '"' : one))].join(' | ')
}

/** @returns each request's summaries, in the order of `callers` */
function readFixture(): Map<string, string[]> {
  const recorded = new Map<string, string[]>()
  for (const line of readFileSync(fixture, 'utf8').trimEnd().split('\n')) {
    const [name = '', ...summaries] = line.split(' | ')
    for (const [at, one] of summaries.entries())
      if (one === '"') summaries[at] = `${summaries[at - 1]}`
    if (!name.startsWith('#')) recorded.set(name, summaries)
  }
  return recorded
}

// The runner limits the file's time; tap's 30 s are too few on a busy machine.
t.setTimeout(0)

t.test('every route answers every caller as recorded', { timeout: 0 }, async t => {
  const answers = new Map<string, Reply[]>()
  for (const [, caller] of askedCallers) {
    const world = await World.open(t, caller)
    await askEverything(world)
    for (const [name, reply] of world.answers)
      answers.set(name, [...(answers.get(name) ?? []), reply])
  }
  const notAsked = routes.map(nameOf).filter(name => !answers.has(name))
  t.same(notAsked, [], 'every route is asked')

  if (isRecording) {
    const lines = [...answers].map(([name, replies]) => lineOf(name, replies.map(summaryOf)))
    writeFileSync(fixture, `${[heading, ...lines].join('\n')}\n`)
  }
  const recorded = readFixture()
  t.same([...answers.keys()], [...recorded.keys()], 'the recorded requests are those asked')
  const mismatches = [...answers].flatMap(([name, replies]) =>
    replies.flatMap((reply, at) => {
      const caller = askedCallers[at]?.[0] ?? ''
      const column = Object.keys(callers).indexOf(caller)
      const [now, before] = [summaryOf(reply), recorded.get(name)?.[column]]
      return now === before
        ? []
        : [`${name} for ${caller}: was ${before}, is ${now}: ${reply.text}`]
    }),
  )
  t.same(
    mismatches.slice(0, MISMATCHES_SHOWN),
    [],
    `no answer differs; if one should: ${RECORD_COMMAND}`,
  )
})
