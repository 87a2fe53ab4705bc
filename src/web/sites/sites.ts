// The cache key and the URLs of sites.
import { isAddressChange, isDnsChange, refreshWhen } from '../api/refresh-rules'
import type { Api } from '../api/types'
import { liveQueryKey } from '../parts/useData'

export const sitesKey = liveQueryKey('sites')
refreshWhen(
  sitesKey,
  change => !isDnsChange(change) && (isAddressChange(change) ? 'soon' : 'by-size'),
)

/** @param site a slug or a name */
export const sitePath = (site: string): string => `sites/${encodeURIComponent(site)}`

export type SiteFormProps = { readonly site: Api.Site; readonly onClose: () => void }
