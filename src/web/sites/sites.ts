// The cache key and the URLs of sites.
import { isAddressChange, isDnsChange, refreshWhen } from '../api/refresh-rules'
import type { Api, Change } from '../api/types'
import { liveQueryKey } from '../parts/useData'

export const sitesKey = liveQueryKey('sites')
refreshWhen(sitesKey, change => {
  if (isDnsChange(change) || editsHostDetails(change)) return false
  return isAddressChange(change) ? 'soon' : 'by-size'
})

/** Such an edit changes no figure of a site. A change of tags does count, because it can introduce a site. */
function editsHostDetails({ action, before, after }: Change): boolean {
  return action === 'ip_updated' && JSON.stringify(before?.tags) === JSON.stringify(after?.tags)
}

/** @param site a slug or a name */
export const sitePath = (site: string): string => `sites/${encodeURIComponent(site)}`

export type SiteFormProps = { readonly site: Api.Site; readonly onClose: () => void }

/** The list is never shortened, because each spelling may be a site that the user did not mean. */
export function spellingsText({ spellings }: { readonly spellings: readonly string[] }): string {
  return spellings.map(value => `“${value}”`).join(', ')
}
