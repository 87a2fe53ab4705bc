// Formats the program's name and version.
import { programCommit, softwareVersion } from '../lib/index.js'

/** `ipam 1.0.0 (eed1854a1b2c)` */
export function describeProgram(): string {
  return `ipam ${withCommit(softwareVersion, programCommit)}`
}

export function withCommit(version: string, commit: string | null | undefined): string {
  return commit ? `${version} (${commit})` : version
}
