// npm run bench -- keys: the state machine alone, on disk, with many idempotency keys: the time to open it, of the first
// commands after that, and of an allocation with a key.
// Environment (defaults): KEYS_STORED (a million), KEYS_TURNS (9).
// IPAM_OLDER_PROGRAM=/path/to/dist/bin/ipam.js adds an older build, with its tests built, and the migration of its state.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { ipamProgram } from '../support/processes.js'
import type { Steps } from './keys-store.js'
import { inOrderOf, milliseconds, print, printComparison } from './statistics.js'
import { printUsage } from './usage.js'

type Result<Step extends keyof Steps> = Awaited<ReturnType<Steps[Step]>>
type Build = (typeof builds)[number]

const STORED = Number(process.env.KEYS_STORED ?? 1_000_000)
const TURNS = Number(process.env.KEYS_TURNS ?? 9)
const OPENINGS = Math.min(TURNS, 6)
const WARM_UP_TURNS = 4

const parent = mkdtempSync(join(tmpdir(), 'ipam-keys-'))
const olderProgram = process.env.IPAM_OLDER_PROGRAM
const builds = [ipamProgram(), ...(olderProgram ? [olderProgram] : [])].map((program, n) => {
  const args = [resolve(program, '../..'), String(STORED)]
  const child = fork(new URL('./keys-store.js', import.meta.url), args)
  return { child, exited: once(child, 'exit'), directory: mkdtempSync(join(parent, `${n}-`)) }
})
try {
  await Promise.all(builds.map(build => run(build, 'fill')))
  print(`the state machine alone, ${STORED} keys stored`)
  const openings = await takeTurns(OPENINGS, async build => {
    const opening = await run(build, 'open')
    await run(build, 'close')
    return opening
  })
  printComparison('opening, ms', openings, turn => turn.openMs)
  printComparison('then a new and a repeated key, ms', openings, turn => turn.firstMs)
  for (const build of builds) await run(build, 'open')
  await takeTurns(WARM_UP_TURNS, build => run(build, 'allocate'))
  const turns = await takeTurns(TURNS, build => run(build, 'allocate'))
  printComparison('an allocation with a key, µs', turns, turn => turn.wallMicros)
  printUsage(turns)
  for (const build of builds) await run(build, 'close')
  const [ours, older] = builds
  if (ours && older) {
    const { openMs, firstMs } = await run({ ...ours, directory: older.directory }, 'open')
    print(
      `  migrating the older state: ${milliseconds(openMs)}, then two keys: ${milliseconds(firstMs)}`,
    )
  }
} finally {
  for (const { child } of builds) child.kill('SIGKILL')
  await Promise.all(builds.map(build => build.exited))
  rmSync(parent, { recursive: true })
}

async function takeTurns<Turn>(
  count: number,
  take: (build: Build) => Promise<Turn>,
): Promise<Turn[][]> {
  const sides = builds.map(build => ({ build, turns: [] as Turn[] }))
  for (let turn = 0; turn < count; turn++)
    for (const { build, turns } of inOrderOf(turn, sides)) turns.push(await take(build))
  return sides.map(side => side.turns)
}

async function run<Step extends keyof Steps>(
  { child, exited, directory }: Build,
  step: Step,
): Promise<Result<Step>> {
  child.send({ step, directory })
  const answer = await Promise.race([once(child, 'message'), exited.then(() => null)])
  if (answer === null) throw new Error(`the step "${step}" failed`)
  return answer[0].result
}
