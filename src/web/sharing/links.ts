// Public links give temporary read access to a country, region or host without sign-in.

import { call } from '../api/call'
import { queryClient } from '../api/client'
import type { Request } from '../api/request'
import type { Api } from '../api/types'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'

/** The types of resource that can be shared. */
export type Shared = 'country' | 'region' | 'host'
export type PublicLink = Api.Share

export const linksKey = ['links']
const refresh = (): Promise<void> => queryClient.invalidateQueries({ queryKey: linksKey })

/** Converts the link's API URL to the URL of its console page. */
export const pageOf = ({ share_url: url }: PublicLink): string =>
  url.replace(/\/ipam\/shares\/(?=[^/]+$)/, '/ui/shared/')

/** @param name shown in the list of links */
export async function createLink(type: Shared, id: string, name: string): Promise<PublicLink> {
  const body = { resource_type: type, resource_id: id, description: name }
  const link = await call({ method: 'POST', path: '/ipam/shares', body })
  await refresh()
  return link
}

export const revocationOf = (link: PublicLink): Request<'DELETE', '/ipam/shares/{share}'> => ({
  method: 'DELETE',
  path: '/ipam/shares/{share}',
  params: { share: link.share_id },
})

export async function revokeLink(link: PublicLink): Promise<void> {
  await call(revocationOf(link))
  showNotice(t('itemDeleted', { name: link.description ?? t('link') }))
  await refresh()
}
