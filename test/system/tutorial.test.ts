// Runs the commands of the tutorial and the README as written, and compares what they print with the answers shown.
import { join } from 'node:path'
import t from 'tap'
import { Daemon, freePorts, projectRoot } from '../support/processes.js'
import { killOnTeardown, temporaryDirectory } from './cluster-of-three.js'
import { type Example, examples } from './doc-code-blocks.js'
import { isPortInUse, NpmProgram } from './npm-program.js'
import { until } from './until.js'
import { runBash } from './workflow.js'

const TUTORIAL_PORT = 8081
/** How long `ipam watch` may take to print the lines shown. */
const WATCH_SECONDS_MAX = 120

t.test('the tutorial gives the answers it shows', async t => {
  const port = await firstOfThreeFreePorts()
  const localize = (text: string): string =>
    text.replace(/:(808[1-3])\b/g, (_, shown) => `:${port + Number(shown) - TUTORIAL_PORT}`)
  const [start, setup, ...steps] = examples('docs/start/tutorial.md')
  if (!start || !setup) throw new Error('The tutorial has no commands.')

  const [, ...npmArguments] = start.commands.trim().split(' ')
  const cluster = new NpmProgram(t, npmArguments, { PORT: String(port) })
  await cluster.waitForOutput(/^node \d leads$/m)
  t.match(withoutChance(cluster.printed), withoutChance(localize(start.answer)), start.commands)

  for (const step of steps) {
    const commands = endingLikeCtrlC(step).replace('LEADER_PID', leaderPid(cluster.printed))
    const { printed } = await runBash(`exec 2>&1\n${localize(setup.commands)}${commands}`, {
      directory: projectRoot(),
    })
    t.equal(withoutChance(printed), withoutChance(step.answer), step.commands)
  }
  t.match(cluster.printed, /^node \d ended \(killed\); the others go on$/m, 'a node was killed')
  await cluster.interrupt()
})

t.test("the README's examples give the answers it shows", async t => {
  const directory = temporaryDirectory(t)
  const [port] = await freePorts(1)
  const url = `http://127.0.0.1:${port}`
  const daemon = new Daemon({
    url,
    logFile: join(directory, 'node.log'),
    args: ['--data-dir', join(directory, 'data'), '--listen', `127.0.0.1:${port}`],
  })
  killOnTeardown(t, [daemon])
  daemon.start()
  await daemon.ready()
  const answered = examples('README.md').filter(({ answer }) => answer !== '')
  t.ok(answered.length > 0, 'it shows answers')
  for (const { commands, answer } of answered) {
    const script = `export IPAM_SERVER=${url}\n${commands.replaceAll('http://localhost:8080', url)}`
    const { printed } = await runBash(script, { directory: projectRoot() })
    // The README wraps long lines of JSON, and indents the rest.
    const unbroken = (text: string): string => withoutChance(text).replaceAll('\n ', '')
    t.equal(unbroken(printed), unbroken(answer), commands)
  }
})

/** Removes what differs from run to run: warnings, times, revisions, process ids, the password and the leader. */
function withoutChance(text: string): string {
  return text
    .replace(/^\{"level":"warn".*\n/gm, '')
    .replace(/\d{4}-\d\d-\d\dT[\d:]{8}Z/g, 'TIME')
    .replace(/(^TIME +|"revision":|process )\d+/gm, '$1N')
    .replace(/password \S+/, 'password')
    .replace(/node \d leads/, 'a node leads')
    .replace(/ +/g, ' ')
}

/** A watch never ends by itself: this interrupts it once it has printed as many lines as its answer has. */
function endingLikeCtrlC({ commands, answer }: Example): string {
  if (!commands.startsWith('ipam watch')) return commands
  const lineCount = answer.split('\n').length - 1
  return [
    // Job control gives the pipeline a process group. Without a terminal, grep would hold its lines back.
    'set -m; grep() { command grep --line-buffered "$@"; }',
    `coproc { ${commands} }`,
    `timeout --foreground ${WATCH_SECONDS_MAX} head -n ${lineCount} <&"$COPROC"`,
    'exec 2>/dev/null; kill -INT -- "-$COPROC_PID"',
  ].join('\n')
}

/** The process id of the node that `npm run cluster` announced last as the leader. */
function leaderPid(printed: string): string {
  const [, leader] = [...printed.matchAll(/^node (\d) leads$/gm)].at(-1) ?? []
  return new RegExp(`^node ${leader}: .* process (\\d+)$`, 'm').exec(printed)?.[1] ?? ''
}

function firstOfThreeFreePorts(): Promise<number> {
  return until('three ports in a row are free', async () => {
    const [first = 0] = await freePorts(1)
    const taken = await Promise.all([first + 1, first + 2].map(isPortInUse))
    return !taken.includes(true) && first
  })
}
