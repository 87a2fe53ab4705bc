// Runs a script under a real systemd, in a container without a network.
import { execFile, spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Test } from 'tap'
import { projectRoot } from '../support/processes.js'
import { temporaryDirectory } from '../system/cluster-of-three.js'
import { environmentWithoutTestHooks } from '../system/workflow.js'

export const TIMEOUT_MS = 600_000
const here = join(projectRoot(), 'test', 'deploy')

/** Checks that a container like that of systemd-boot.sh can start here, by running /bin/true in one. */
const PROBE_CONTAINER = `
  place=$(mktemp -d)
  trap 'umount -R "$place"; rmdir "$place"' EXIT
  mount -t tmpfs tmpfs "$place"
  mkdir "$place/upper" "$place/work" "$place/root"
  mount -t overlay overlay -o "lowerdir=/,upperdir=$place/upper,workdir=$place/work" "$place/root"
  systemd-nspawn --quiet --register=no --keep-unit --private-network --directory="$place/root" /bin/true`

export function skipReason(): string | false {
  if (process.getuid?.() !== 0) return 'only root can boot a container'
  if (spawnSync('systemd-nspawn', ['--version']).status !== 0)
    return 'systemd-nspawn is not installed'
  const { status, stderr } = spawnSync('unshare', ['--mount', 'bash', '-ec', PROBE_CONTAINER], {
    encoding: 'utf8',
    env: environmentWithoutTestHooks(),
  })
  return status === 0 ? false : `no container starts here: ${stderr.trim()}`
}

/**
 * Runs a script of this folder as a service under systemd.
 * systemd-boot.sh writes its stdout to the file `said`, and its stderr to `told`.
 */
export async function boot(
  t: Test,
  script: string,
  environment: { readonly IPAM_PACKAGES?: string } = {},
): Promise<{ outputLines: string[]; errorOutput: string }> {
  const results = temporaryDirectory(t)
  const command = ['--mount', join(here, 'systemd-boot.sh'), projectRoot(), join(here, script)]
  const env = { ...environmentWithoutTestHooks(), IPAM_TEST_NODE: process.execPath, ...environment }
  const options = { env, timeout: TIMEOUT_MS }
  const bootError = await promisify(execFile)('unshare', [...command, results], options).then(
    () => '',
    String,
  )
  const read = (name: string) => readFileSync(join(results, name), 'utf8')
  return { outputLines: read('said').trim().split('\n'), errorOutput: bootError + read('told') }
}
