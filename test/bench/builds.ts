// The older build that a benchmark runs beside this one, and the Node that runs each.
import { execFileSync } from 'node:child_process'
import { ipamProgram } from '../support/processes.js'
import { print } from './statistics.js'

export type Build = { readonly program: string; readonly node: string }

const { IPAM_OLDER_PROGRAM, IPAM_OLDER_NODE } = process.env

export const thisBuild: Build = { program: ipamProgram(), node: process.execPath }

/** With IPAM_OLDER_NODE alone, it is this build on that Node. */
export const olderBuild: Build | null =
  IPAM_OLDER_PROGRAM || IPAM_OLDER_NODE
    ? { program: IPAM_OLDER_PROGRAM || thisBuild.program, node: IPAM_OLDER_NODE || thisBuild.node }
    : null

export const builds: readonly Build[] = olderBuild ? [thisBuild, olderBuild] : [thisBuild]

export function printNodes(): void {
  const [ours, older] = builds.map(({ node }) => String(execFileSync(node, ['--version'])).trim())
  print(`Node ${ours}${older ? ` | older program on Node ${older}` : ''}`)
}
