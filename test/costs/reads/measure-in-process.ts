// Runs a program that measures routes. It needs its own process, because its meter changes built-in objects for good.
// IPAM_TEST_ROUTES limits the measurement to the paths that match a regular expression.
import { execFile } from 'node:child_process'
import { extname } from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { projectRoot } from '../../support/processes.js'

export const TIMEOUT_MS = 600_000
const EXTENSION = extname(import.meta.url)
const LOADER = EXTENSION === '.ts' ? ['--import', 'tsx'] : []
const chosen = new RegExp(process.env.IPAM_TEST_ROUTES ?? '')

/** @param line a path, or a finding that begins with one */
export function isChosen(line: string): boolean {
  return chosen.test(line.split(' ')[0] ?? '')
}

/** Whoever names routes is working on them, and so wants all their parameters measured at any depth. */
export const hasChosenRoutes: boolean = process.env.IPAM_TEST_ROUTES !== undefined

/**
 * @param name of the program, relative to this folder and without an extension
 * @param withParameters whether each route is also measured with each of its parameters
 * @returns the JSON that it printed
 */
export async function measureInProcess<Measurement>(
  name: string,
  withParameters = true,
): Promise<Measurement[]> {
  const program = fileURLToPath(new URL(`./${name}${EXTENSION}`, import.meta.url))
  const { stdout } = await promisify(execFile)(
    process.execPath,
    [...LOADER, program, chosen.source, ...(withParameters ? [] : ['without-parameters'])],
    {
      env: { ...process.env, NODE_OPTIONS: undefined, NODE_V8_COVERAGE: undefined },
      cwd: projectRoot(),
      maxBuffer: 64 << 20,
      timeout: TIMEOUT_MS,
    },
  )
  return JSON.parse(stdout)
}
