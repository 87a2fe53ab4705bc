// Runs the commands of the tutorial, the README and the planning guides as written, and compares what they print with the answers shown.
import { join } from 'node:path'
import type { Test } from 'tap'
import { atFullDepth } from '../support/depth.js'
import { claimPort } from '../support/port-claims.js'
import { Daemon, freePorts, projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { killOnTeardown, temporaryDirectory } from './cluster-of-three.js'
import { examples } from './doc-code-blocks.js'
import { isPortInUse, NpmProgram } from './npm-program.js'
import { DEFINE_IPAM } from './pasted-line.js'
import { until } from './until.js'
import { runBash } from './workflow.js'

const TUTORIAL_PORT = 8081

/** The pages of one group build on each other, so they run in this order on one node. */
const GUIDE_GROUPS: readonly (readonly string[])[] = [
  ['networks', 'hosts', 'vlans', 'tags', 'nat', 'vrfs'].map(name => `docs/use/${name}.md`),
  ['docs/use/sites.md'],
]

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
    const commands = step.commands.replace('LEADER_PID', leaderPid(cluster.printed))
    const { printed } = await runBash(`exec 2>&1\n${localize(setup.commands)}${commands}`, {
      directory: projectRoot(),
    })
    t.equal(withoutChance(printed), withoutChance(step.answer), step.commands)
  }
  t.match(cluster.printed, /^node \d ended \(killed\); the others go on$/m, 'a node was killed')
  await cluster.interrupt()
})

t.test('the examples of README.md give the answers shown', t => checkPages(t, ['README.md']))

for (const pages of GUIDE_GROUPS)
  atFullDepth(t)?.test(`the examples of ${pages.join(', ')} give the answers shown`, t =>
    checkPages(t, pages),
  )

async function checkPages(t: Test, pages: readonly string[]): Promise<void> {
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
  // The README runs the program by its path in a clone, whereas a guide may write a file.
  for (const page of pages)
    await checkExamples(t, page, {
      url,
      directory: page === 'README.md' ? projectRoot() : directory,
    })
}

async function checkExamples(
  t: Test,
  page: string,
  { url, directory }: { readonly url: string; readonly directory: string },
): Promise<void> {
  const answered = examples(page).filter(({ answer }) => answer !== '')
  t.ok(answered.length > 0, `${page} shows answers`)
  for (const { commands, answer } of answered) {
    const script = `${DEFINE_IPAM}; export IPAM_SERVER=${url}\n${commands.replaceAll('http://localhost:8080', url)}`
    const { printed } = await runBash(script, { directory })
    // The README wraps long lines of JSON, and indents the rest.
    const unbroken = (text: string): string => withoutChance(text).replaceAll('\n ', '')
    t.equal(unbroken(printed), unbroken(answer), commands)
  }
}

/** Removes what differs from run to run: warnings, times, revisions, process ids, the password and the leader. */
function withoutChance(text: string): string {
  return text
    .replace(/^\{"level":"warn".*\n/gm, '')
    .replace(/\d{4}-\d\d-\d\d[T ][\d:]{8}(Z| \S+)/g, 'TIME')
    .replace(/("revision":|process )\d+|^\d+(?= +TIME)/gm, '$1N')
    .replace(/--undo [\da-f]{12}/, '--undo ID')
    .replace(/password \S+/, 'password')
    .replace(/node \d leads/, 'a node leads')
    .replace(/ +/g, ' ')
}

/** The process id of the node that `npm run cluster` announced last as the leader. */
function leaderPid(printed: string): string {
  const [, leader] = [...printed.matchAll(/^node (\d) leads$/gm)].at(-1) ?? []
  return new RegExp(`^node ${leader}: .* process (\\d+)$`, 'm').exec(printed)?.[1] ?? ''
}

function firstOfThreeFreePorts(): Promise<number> {
  return until('three ports in a row are free', async () => {
    const [first = 0] = await freePorts(1)
    for (const port of [first + 1, first + 2])
      if (!(await claimPort(port)) || (await isPortInUse(port))) return false
    return first
  })
}
