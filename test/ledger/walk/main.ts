// npm run walk -- [--minutes N | --episodes N] [--seed S] [--command-version V] [--keep-going] [--ignore-gaps]
// Walks until the time is up or something fails. With --keep-going, it lists each kind of failure once.
import { parseArgs } from 'node:util'
import { COMMAND_VERSION } from '../../../src/ledger/index.js'
import { meetings } from './meetings.js'
import { walk } from './walk.js'

const { values } = parseArgs({
  options: {
    minutes: { type: 'string', default: '1' },
    episodes: { type: 'string' },
    seed: { type: 'string', default: String(Math.floor(Math.random() * 1e9)) },
    'command-version': { type: 'string', default: String(COMMAND_VERSION) },
    'keep-going': { type: 'boolean', default: false },
    // For walks that may be too short to meet every command.
    'ignore-gaps': { type: 'boolean', default: false },
  },
})

function numberOf(name: Exclude<keyof typeof values, 'keep-going' | 'ignore-gaps'>): number {
  const value = Number(values[name])
  if (!(value >= 0)) throw new Error(`--${name} must be a number, not ${values[name]}.`)
  return value
}

const [seed, version] = [numberOf('seed'), numberOf('command-version')]
const episodesMax = values.episodes === undefined ? null : numberOf('episodes')
const endMs = performance.now() + numberOf('minutes') * 60_000
console.log(`seeds from ${seed} on, command version ${version}`)
const { tally, failures } = await walk({
  seed,
  version,
  isOver: ({ episodes }) =>
    episodesMax === null ? performance.now() >= endMs : episodes >= episodesMax,
  keepsGoing: values['keep-going'] === true,
  print: line => console.log(line),
})
for (const name of meetings) console.log(`${tally.met.get(name) ?? 0} times ${name}`)
console.log(tally.summary())
// A replay is too short to meet every command, and older versions lack some.
const isComplete = episodesMax !== 1 && version === COMMAND_VERSION && failures.length === 0
const gaps = isComplete && !values['ignore-gaps'] ? tally.gaps() : []
for (const gap of gaps) console.log(gap)
console.log(`${failures.length} kinds of failure`)
process.exitCode = failures.length + gaps.length === 0 ? 0 : 1
