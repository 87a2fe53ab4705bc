#!/usr/bin/env node
// Entry point of the CNI plugin. It is a bundle of its own, as it starts once for each container.
import { readFileSync, writeSync } from 'node:fs'
import { installPlugin } from '../src/drivers/cni/install.js'
import { runPlugin } from '../src/drivers/cni/plugin.js'
import { exitIfNodeIsTooOld } from './prepare/node-version.mjs'

exitIfNodeIsTooOld()

const USAGE = `ipam-cni is a CNI plugin: a container runtime runs it, with CNI_COMMAND set.
To copy it and its Node to the runtime's plugins: ipam-cni install /opt/cni/bin`

async function main(): Promise<number> {
  const [verb, directory, ...others] = process.argv.slice(2)
  if (verb === 'install' && directory?.startsWith('-') === false && others.length === 0) {
    installPlugin(directory, new URL(import.meta.url))
    return 0
  }
  const command = process.env.CNI_COMMAND
  if (command === undefined) throw new Error(USAGE)
  const { ok, output } = await runPlugin(command, readFileSync(0, 'utf8'))
  if (output !== undefined) writeSync(1, `${JSON.stringify(output)}\n`)
  return ok ? 0 : 1
}

// Exits at once, as a look-up beside the one that failed may still be waiting.
main().then(process.exit, (error: Error) => {
  writeSync(2, `${error.message}\n`)
  process.exit(1)
})
