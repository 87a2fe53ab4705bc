// Makes conda-forge's providers available to OpenTofu, so that tests download nothing.
import { execFileSync } from 'node:child_process'
import { cpSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'

/** @param source such as `hashicorp/dns` @returns the directory for `tofu init -plugin-dir` */
export function copyProvider(directory: string, source: string): string {
  const prefix = dirname(dirname(execFileSync('which', ['tofu'], { encoding: 'utf8' })))
  const mirror = join(directory, 'providers')
  // conda-forge installs every provider under `hashicorp`, whoever made it.
  const installed = join(prefix, 'plugins/registry.terraform.io/hashicorp', basename(source))
  const options = { recursive: true, dereference: true }
  cpSync(installed, join(mirror, 'registry.opentofu.org', source), options)
  return mirror
}
