// Formats the program's name and version.
import { programCommit, softwareVersion } from '../lib/index.js'

/** `ipam 1.1.0 (3f9c2a7d41be)` */
export function describeProgram(): string {
  return `ipam ${withCommit(softwareVersion, programCommit)}`
}

export function withCommit(version: string, commit: string | null | undefined): string {
  return commit ? `${version} (${commit})` : version
}
