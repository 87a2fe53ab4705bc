// The version gate for what the gateway cannot see: a dry run, or a new field that becomes commands of older versions.
import { GatewayError } from '../gateway/index.js'
import type { Reads } from '../store/index.js'

/** @throws GatewayError version-gate while the cluster applies the rules of an earlier command version */
export function requireVersion(reads: Reads, version: number): void {
  if ((reads.cluster()?.commandVersion ?? 1) >= version) return
  throw new GatewayError('version-gate', 'known', 'this needs every node to be upgraded')
}
