// Copies the plugin and the Node that runs it into a host's directory of CNI plugins.
import { spawnSync } from 'node:child_process'
import { chmodSync, copyFileSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

/** Finds its files by its own path, which in the installer's container is not the host's. */
const LAUNCHER = '#!/bin/sh\nexec "$0.d/node" "$0.d/plugin.cjs" "$@"\n'

/** The exit code of a program whose libraries are not found. */
const CANNOT_LOAD = 127

/** @param bundle the file of the running plugin */
export function installPlugin(
  directory: string,
  bundle: URL,
  node: string = process.execPath,
): void {
  const launcher = join(directory, 'ipam-cni')
  mkdirSync(`${launcher}.d`, { recursive: true })
  replace(`${launcher}.d/node`, path => copyNode(node, path))
  replace(`${launcher}.d/plugin.cjs`, path => copyFileSync(bundle, path))
  replace(launcher, path => writeFileSync(path, LAUNCHER))
}

function copyNode(node: string, path: string): void {
  copyFileSync(node, path)
  if (spawnSync(path, ['--version']).status !== CANNOT_LOAD) return
  rmSync(path)
  throw new Error(
    `${node} does not run without the libraries beside it, so the plugin would not either. Install it with a Node from nodejs.org.`,
  )
}

/** By renaming, as containers start meanwhile, and a running program cannot be written to. */
function replace(path: string, write: (path: string) => void): void {
  const unfinished = `${path}.new`
  write(unfinished)
  chmodSync(unfinished, 0o755)
  renameSync(unfinished, path)
}
