// Copies the plugin and the Node that runs it into a host's directory of CNI plugins.
import { chmodSync, copyFileSync, mkdirSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** Finds its files by its own path, which in the installer's container is not the host's. */
const LAUNCHER = '#!/bin/sh\nexec "$0.d/node" "$0.d/plugin.cjs" "$@"\n'

/** @param bundle the file of the running plugin */
export function installPlugin(directory: string, bundle: URL): void {
  const launcher = join(directory, 'ipam-cni')
  mkdirSync(`${launcher}.d`, { recursive: true })
  replace(`${launcher}.d/node`, path => copyFileSync(process.execPath, path))
  replace(`${launcher}.d/plugin.cjs`, path => copyFileSync(bundle, path))
  replace(launcher, path => writeFileSync(path, LAUNCHER))
}

/** By renaming, as containers start meanwhile, and a running program cannot be written to. */
function replace(path: string, write: (path: string) => void): void {
  const unfinished = `${path}.new`
  write(unfinished)
  chmodSync(unfinished, 0o755)
  renameSync(unfinished, path)
}
