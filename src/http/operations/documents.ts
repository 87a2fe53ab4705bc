// The OpenAPI documents that /docs offers: one for each API, and one for all but NetBox's.
import type { Surface } from '../surface.js'
import { basePathOf } from './groups.js'

export type DocumentChoice = {
  /** Chooses it in `/docs?api=…`. */
  readonly name: string
  readonly label: string
  readonly url: string
}

export type ApiDocument = DocumentChoice & {
  /** null = every path. */
  readonly basePath: string | null
  /** Markdown. */
  readonly description: string
}

const TRY_EXAMPLES =
  'Sign in to the console (`/ui/`) first; then the examples work from top to bottom on a new system.'
const OTHER_API =
  'It shows the same data as `/api/v1`, which new programs should choose. The ids in its examples count on those above them under "All in one".'

export const wholeDocument: ApiDocument = {
  name: 'all',
  label: 'All in one',
  url: '/openapi.json',
  basePath: null,
  description: `Hands out IP addresses and prefixes, replicated by Raft.

For new programs choose \`/api/v1\`: networks, addresses, pools, and the cluster itself.

\`/api\` has office networks, reports, users and settings; its messages are English or Chinese.

\`/ipam\` has countries, regions 10.X.Y.0/24 and their hosts.

NetBox's API has a document of its own, \`/api/schema/\`.

All show the same data. ${TRY_EXAMPLES}`,
}

export const singleDocuments: readonly ApiDocument[] = [
  {
    name: 'v1',
    label: '/api/v1',
    url: '/openapi/v1.json',
    basePath: '/api/v1',
    description: `Hands out IP addresses and prefixes. \`/api/v1\` is the API for new programs; users, settings and reports are in \`/api\`.

${TRY_EXAMPLES} Those that name the user anna need \`POST /api/users\` first.`,
  },
  {
    name: 'office',
    label: '/api: users, settings, reports',
    url: '/openapi/office.json',
    basePath: '/api',
    description: `\`/api\` has office networks, reports, users and settings; its messages are English or Chinese.\n\n${OTHER_API}`,
  },
  {
    name: 'ipam',
    label: '/ipam: countries, regions',
    url: '/openapi/ipam.json',
    basePath: '/ipam',
    description: `\`/ipam\` has countries, regions 10.X.Y.0/24 and their hosts.\n\n${OTHER_API}`,
  },
]

/** /docs opens on the first. */
export const documentChoices: readonly DocumentChoice[] = [
  ...singleDocuments,
  wholeDocument,
  { name: 'netbox', label: "NetBox's API", url: '/api/schema/' },
]

/** The surfaces with only the routes that the document describes. */
export function surfacesOf({ basePath }: ApiDocument, surfaces: readonly Surface[]): Surface[] {
  return surfaces.map(surface => ({
    ...surface,
    routes: surface.routes.filter(route => basePath === null || basePathOf(route) === basePath),
  }))
}
