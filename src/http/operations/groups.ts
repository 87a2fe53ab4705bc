// The documentation's endpoint groups in reading order, and an introduction to the server's APIs ("surfaces").
import type { OpenApiTag, Surface } from '../surface.js'

export const groups: readonly string[] = [
  'Networks',
  'Allocations',
  'Holders',
  'Ranges',
  'VRFs',
  'DNS',
  'DHCP',
  'Transactions',
  'Imports',
  'Exports',
  'Watch',
  'Webhooks for changes',
  'IP pools',
  'Number pools',
  'RT/RD pools',
  'Subnets',
  'IP addresses',
  'Tags',
  'Custom fields',
  'Reports',
  'Audit log',
  'Countries',
  'Regions',
  'Hosts',
  'Reservations',
  'Search',
  'Statistics',
  'Bulk operations',
  'Shares',
  'Preferences',
  'Notification rules',
  'Notifications',
  'Webhooks',
  'Quotas',
  // Late, as its examples use up ids that those above count on.
  'Discovery',
  'System configuration',
  'System',
  'Cluster',
  'Users',
  'Access',
  'Permanent tokens',
  'Sign-in',
  'Operations',
  'Service',
  'Health',
]

export const apiIntroduction = `Hands out IP addresses and prefixes, replicated by Raft.

For new programs choose \`/api/v1\`: networks, addresses, pools, and the cluster itself.

\`/api\` has office networks, reports, users and settings; its messages are English or Chinese.

\`/ipam\` has countries, regions 10.X.Y.0/24 and their hosts.

All three show the same data. Sign in to the console (\`/ui/\`) first; then the examples work from top to bottom on a new system.

Every answer carries IPAM-Revision (the log index at which it was decided), IPAM-Node and IPAM-Leader.`

const BASE_PATH = /^\/(?:api\/v1|api|ipam)(?=\/)/

/**
 * Describes each group by its base path, plus the description that its API gives it.
 * @param order group names in reading order; any other groups follow in the order of their routes
 */
export function describeGroups(
  surfaces: readonly Surface[],
  order: readonly string[],
): OpenApiTag[] {
  const notes = surfaces.flatMap(surface => surface.tags)
  const routes = surfaces.flatMap(surface => surface.routes)
  const tags = routes.map(({ tag }) => tag)
  return [...new Set([...order, ...tags])].map(name => {
    const [prefix] = BASE_PATH.exec(routes.find(({ tag }) => tag === name)?.paths[0] ?? '') ?? []
    const text = notes.find(note => note.name === name)?.description
    const basePath = prefix === undefined ? [] : [`\`${prefix}\``]
    return { name, description: [...basePath, ...(text === undefined ? [] : [text])].join('. ') }
  })
}
