// Prints the effective options as YAML, for `ipam serve --check`.
import { stringify } from 'yaml'
import type { OptionValues } from './load.js'
import { type OptionSpec, optionTable } from './option-table.js'
import { formatProxyUrl } from './proxy-url.js'
import {
  formatDuration,
  formatHostPort,
  formatSize,
  type HostPort,
  type NodeSpec,
} from './values.js'

/** The effective configuration as loadable YAML. Secret files appear by path only, and a proxy's credentials are hidden. */
export function formatEffectiveConfig(values: OptionValues): string {
  const document: Record<string, unknown> = {}
  for (const spec of optionTable as readonly OptionSpec[]) {
    const value = printable(spec, (values as Record<string, unknown>)[spec.key])
    if (value !== null) nest(document, spec.key.split('.'), value)
  }
  return stringify(document)
}

/** A value as the configuration file has it; null if it is not set. */
export function printable(spec: OptionSpec, value: unknown): unknown {
  if (value === null || value === undefined) return null
  switch (spec.type) {
    case 'duration':
      return formatDuration(value as number)
    case 'bytes':
      return formatSize(value as number)
    case 'addresses':
      return (value as readonly HostPort[]).map(formatHostPort)
    case 'proxy':
      return formatProxyUrl(value as string)
    case 'nodes':
      return (value as readonly NodeSpec[]).map(node => ({
        node_id: node.nodeId,
        raft_addr: node.raftAddress,
        api_addr: node.apiAddress,
      }))
    default:
      return value
  }
}

function nest(tree: Record<string, unknown>, path: readonly string[], value: unknown): void {
  const [head, ...rest] = path
  if (head === undefined) return
  if (rest.length === 0) tree[head] = value
  else {
    const branch = (tree[head] ?? {}) as Record<string, unknown>
    tree[head] = branch
    nest(branch, rest, value)
  }
}
