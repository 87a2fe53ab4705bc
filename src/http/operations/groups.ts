// The documentation's endpoint groups in reading order.

import type { Route } from '../route.js'
import type { OpenApiTag, Surface } from '../surface.js'

export const groups: readonly string[] = [
  'Networks',
  'Allocations',
  'Reservations',
  'Search',
  'Holders',
  'Ranges',
  'Sites',
  'VRFs',
  'VLANs',
  'DNS',
  'DHCP',
  'Transactions',
  'History',
  'Imports',
  'Exports',
  'Watch',
  'Webhooks',
  'Alerts',
  'Custom field definitions',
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
  'Region and host reservations',
  'Region and host search',
  'Statistics',
  'Bulk operations',
  'Shares',
  'Preferences',
  'Notification rules',
  'Notifications',
  'Region and host webhooks',
  'Quotas',
  // Late, as its examples use up ids that those above count on.
  'Discovery',
  'System configuration',
  'System',
  'Backup',
  'Cluster',
  'Users',
  'Teams and grants',
  'Tokens',
  'Permanent tokens',
  'Sign-in',
  'Operations',
  'Service',
  'Health',
]

const BASE_PATH = /^\/(?:api\/v1|api|ipam)(?=\/)/

export function basePathOf({ paths: [path] }: Route): string | undefined {
  return BASE_PATH.exec(path)?.[0]
}

/**
 * Describes each group that has routes by its base path, if there are several, plus the description that its API gives it.
 * @param order group names in reading order; any other groups follow in the order of their routes
 */
export function describeGroups(
  surfaces: readonly Surface[],
  order: readonly string[],
): OpenApiTag[] {
  const notes = surfaces.flatMap(surface => surface.tags)
  const routes = surfaces.flatMap(surface => surface.routes)
  const tags = routes.map(({ tag }) => tag)
  const hasSeveralApis = new Set(routes.map(basePathOf)).size > 1
  return [...new Set([...order, ...tags])].flatMap(name => {
    const first = routes.find(({ tag }) => tag === name)
    if (first === undefined) return []
    const prefix = hasSeveralApis ? basePathOf(first) : undefined
    const text = notes.find(note => note.name === name)?.description
    const basePath = prefix === undefined ? [] : [`\`${prefix}\``]
    return { name, description: [...basePath, ...(text === undefined ? [] : [text])].join('. ') }
  })
}
