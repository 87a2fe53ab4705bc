// A missing translation falls back to English, so only a release must have them all.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Test } from 'tap'
import { projectRoot } from '../support/processes.js'

const changelog = readFileSync(join(projectRoot(), 'CHANGELOG.md'), 'utf8')
const isRelease = !/^## Unreleased$/m.test(changelog) || process.env.IPAM_RELEASE === '1'

/** Fails at a release, and only counts before. */
export function demandAtRelease(t: Test, missing: readonly unknown[], what: string): void {
  if (isRelease) t.strictSame(missing, [], what)
  else if (missing.length > 0) t.comment(`${what}: ${missing.length} to translate`)
}
