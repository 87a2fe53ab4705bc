// Measures the CPU time and peak memory of a command, and compares ratios with their targets.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { type Build, thisBuild } from '../builds.js'
import { watchPeakMemory } from '../memory.js'
import { processorSecondsOf } from '../processor-time.js'
import { print } from '../statistics.js'

/** One build with one length of history. */
export type Run = { readonly build: Build; readonly changes: number }
export type Cost = { readonly cpuSeconds: number; readonly peakMb: number }

export function ownCpuSeconds(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1e6
}

/** Includes the command's threads and child processes. @throws unless it succeeds */
export async function measureCommand(build: Build, args: readonly string[]): Promise<Cost> {
  const childrenSeconds = () => processorSecondsOf(process.pid) - ownCpuSeconds()
  const before = childrenSeconds()
  const child = spawn(build.node, [build.program, ...args], {
    stdio: ['ignore', 'ignore', 'inherit'],
  })
  const kill = () => child.kill('SIGKILL')
  process.once('exit', kill)
  await once(child, 'spawn')
  const stopWatching = watchPeakMemory(child.pid as number)
  const [code, signal] = await once(child, 'exit')
  const peakMb = stopWatching()
  process.off('exit', kill)
  if (code !== 0) throw new Error(`ipam ${args.join(' ')} ended with ${code ?? signal}`)
  return { cpuSeconds: childrenSeconds() - before, peakMb }
}

export function formatCost({ cpuSeconds, peakMb }: Cost): string {
  return `${cpuSeconds.toFixed(1)} s of CPU time, peak ${peakMb} MB`
}

export function printResult({ build, changes }: Run, text: string): void {
  const name = build === thisBuild ? 'this build' : 'older program'
  print(`  ${name}, ${changes.toLocaleString('en')} changes: ${text}`)
}

export function printTarget(name: string, ratio: number, ratioMax: number): void {
  const verdict = ratio <= ratioMax ? 'met' : 'MISSED'
  print(`  ${name}: ${ratio.toFixed(2)} x (target: at most ${ratioMax}, ${verdict})`)
}
