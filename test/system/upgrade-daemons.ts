// The daemons of the upgrade test, with the older program or with this one.
import { join } from 'node:path'
import type { Test } from 'tap'
import { needsLab, openLab, SERVING } from '../dhcp/lab.js'
import { Daemon, freePorts } from '../support/processes.js'
import { type ClusterOfThree, startCluster } from './cluster-of-three.js'
import { shiftedClockArgs, withClockShifted } from './shifted-clock.js'
import { signIn } from './signed-in.js'
import { until } from './until.js'
import type { Trip } from './upgrade-back.js'
import { write } from './upgrade-plan.js'

export const { IPAM_OLDER_PROGRAM: olderProgram } = process.env
export const ADMIN = { username: 'admin', password: 'a password for tests' }

/** The same daemon, running the older version. */
export function withOlderVersion({ options }: Daemon, program = olderProgram): Daemon {
  return new Daemon({ ...options, ...(program === undefined ? {} : { program }) })
}

export function withCurrentVersion({ options: { program: _, ...options } }: Daemon): Daemon {
  return new Daemon(options)
}

/** With a known password, no rate limits, alerts at once, and frequent comparisons of the states. */
const TEST_OPTIONS = {
  IPAM_ADMIN_PASSWORD: ADMIN.password,
  IPAM_LIMITS_ENABLED: 'false',
  IPAM_ALERTS_REVIEW_EVERY: '1s',
  // Nobody serves the scope here. On a slow machine, its alert would come between two readings of the lists.
  IPAM_ALERTS_AFTER: '1d',
  // A comparison is given up when the next is due, so this must leave a busy machine the time to hash the state.
  IPAM_STATE_COMPARE_EVERY: '15s',
}

export function withTestOptions({ options }: Daemon): Daemon {
  return new Daemon({ ...options, environment: { ...options.environment, ...TEST_OPTIONS } })
}

/** A permanent one, which outlasts the shifted clock and a restore. */
export async function createToken(url: string): Promise<string> {
  const site = { url, token: await until('admin can sign in', () => signIn(url, ADMIN)) }
  return (await write<{ token: string }>(site, '/api/auth/permanent-tokens', {})).token
}

export async function standalone(directory: string, name: string): Promise<Daemon> {
  const [port] = await freePorts(1)
  return new Daemon({
    url: `http://127.0.0.1:${port}`,
    logFile: join(directory, `${name}.log`),
    args: ['--data-dir', join(directory, name), '--listen', `127.0.0.1:${port}`],
  })
}

type OlderCluster = ClusterOfThree & {
  /** null if this machine has no lab for the DHCP clients. */
  readonly wayBack: Pick<Trip, 'lab' | 'nodes' | 'program'> | null
}

export async function startOlderCluster(
  t: Test,
  program: string,
  clockShiftMs: number,
): Promise<OlderCluster> {
  const { skip } = needsLab()
  if (skip) {
    // CI does not allow this skip, so it fails if the rollback is left out.
    await t.test('the upgrade is held and rolled back', { skip }, async () => undefined)
    const cluster = await startCluster(t, daemon =>
      withOlderVersion(withTestOptions(withClockShifted(daemon, clockShiftMs))),
    )
    return { ...cluster, wayBack: null }
  }
  const lab = await openLab(t)
  // The list of zones would name each node's own address for DNS.
  lab.answersDns = false
  const nodes = await lab.startNodes(
    { ...SERVING, ...TEST_OPTIONS },
    3,
    program,
    shiftedClockArgs(clockShiftMs),
  )
  return {
    directory: lab.directory,
    daemons: nodes.map(({ daemon }) => daemon),
    urls: nodes.map(({ url }) => url),
    wayBack: { lab, nodes, program },
  }
}
