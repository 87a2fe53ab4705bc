// What a group of parsers must provide in order to be fuzzed, and the limits that each input must stay within.
import { readdirSync } from 'node:fs'

export type FuzzTarget = {
  /** Valid inputs, made from our own fixtures, from which the fuzzer starts. */
  readonly seeds: readonly Buffer[]
  /** Keywords of the format, which the fuzzer inserts into inputs. */
  readonly keywords?: readonly string[]
  readonly inputBytesMax: number
  /**
   * Returns `result` if the input was understood, and `refusal` if it was rejected in the way that its parser declares.
   * Anything that it throws is a finding.
   */
  run(input: Buffer): Outcome | Promise<Outcome>
  /** How many inputs reached each stage of the target, for the report. */
  readonly counts?: Readonly<Record<string, number>>
  close?(): void | Promise<void>
}

export type Outcome = 'result' | 'refusal'

/** The CPU time of one input, in code that is instrumented and therefore several times slower than usual. */
export const INPUT_CPU_MS_MAX = 2000
/** An input that never ends cannot be measured, so the fuzzer stops after this wall time. */
export const INPUT_SECONDS_MAX = 60
export const HEAP_MB_MAX = 1024
export const RESIDENT_MB_MAX = 2048

/** Each file in `groups` is a group, and exports `createTarget`. */
export function groupNames(): string[] {
  return readdirSync(new URL('groups', import.meta.url))
    .filter(file => /^[a-z-]+\.[jt]s$/.test(file))
    .map(file => file.slice(0, -'.js'.length))
}

export async function loadTarget(group: string): Promise<FuzzTarget> {
  type GroupModule = { createTarget(): FuzzTarget | Promise<FuzzTarget> }
  const module: GroupModule = await import(`./groups/${group}.js`)
  return module.createTarget()
}
