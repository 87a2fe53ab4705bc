// The route table. To add a page, add an entry here and in manual-pages.ts, and its name in texts/. Each page imports its own style sheet.
import { type ComponentType, lazy } from 'react'
import { may } from '../api/rights'
import { hasPermission } from '../api/session'
import type { Session } from '../api/types'
import { NetworksPage } from '../networks/NetworksPage'
import type { IconName } from '../ui/Icon'
import type { TextKey } from '../ui/i18n'
import type { PageProps } from '../ui/route'

export type Route = {
  /** The first path segment after /ui/. */
  readonly to: string
  /** The translation key of the page's name. */
  readonly name: TextKey
  readonly Page: ComponentType<PageProps>
  /** Pages with an icon appear in the phone's navigation bar, which fits three. The others go under "More". */
  readonly icon?: IconName
  /** Whom the page is for; by default, whoever sees any part of the plan. */
  readonly isFor?: (session: Session | undefined) => boolean
}

/** Pages that stand together in the navigation, under a caption. */
type Group = { readonly name: TextKey; readonly routes: readonly Route[] }

/** Loads the page's code on the first visit. */
function lazyPage(load: () => Promise<ComponentType<PageProps>>): ComponentType<PageProps> {
  return lazy(async () => ({ default: await load() }))
}

const readsAll = (session: Session | undefined): boolean => hasPermission(session, 'read')

/** A member without any grant. */
export const seesNothing = (session: Session | undefined): boolean =>
  session?.confined === true && session.grants.length === 0

export const mayOpen = (session: Session | undefined, { isFor }: Route): boolean =>
  isFor ? isFor(session) : !seesNothing(session)

const networksRoute: Route = { to: '', name: 'networks', icon: 'networks', Page: NetworksPage }
const groups: readonly Group[] = [
  {
    name: 'navPlan',
    routes: [
      networksRoute,
      {
        to: 'addresses',
        name: 'addressesTab',
        Page: lazyPage(async () => (await import('../table/TablePage')).TablePage),
      },
      {
        to: 'vlans',
        name: 'vlansTab',
        Page: lazyPage(async () => (await import('../vlans/VlansPage')).VlansPage),
      },
      {
        to: 'vrfs',
        name: 'vrfs',
        Page: lazyPage(async () => (await import('../vrfs/VrfsPage')).VrfsPage),
      },
      {
        to: 'sites',
        name: 'sites',
        Page: lazyPage(async () => (await import('../sites/SitesPage')).SitesPage),
      },
      {
        to: 'pools',
        name: 'pools',
        Page: lazyPage(async () => (await import('../pools/PoolsPage')).PoolsPage),
      },
    ],
  },
  {
    name: 'navServices',
    routes: [
      {
        to: 'dns',
        name: 'dns',
        isFor: session =>
          readsAll(session) || (session?.grants.some(({ scope }) => scope.zone) ?? false),
        Page: lazyPage(async () => (await import('../dns/DnsPage')).DnsPage),
      },
      {
        to: 'dhcp',
        name: 'dhcp',
        Page: lazyPage(async () => (await import('../dhcp/DhcpPage')).DhcpPage),
      },
    ],
  },
  {
    name: 'navActivity',
    routes: [
      {
        to: 'overview',
        name: 'overview',
        icon: 'activity',
        Page: lazyPage(async () => (await import('../overview/OverviewPage')).OverviewPage),
      },
      {
        to: 'history',
        name: 'history',
        Page: lazyPage(async () => (await import('../history/HistoryPage')).HistoryPage),
      },
    ],
  },
  {
    name: 'navAdministration',
    routes: [
      {
        to: 'import',
        name: 'importExport',
        isFor: session => may(session, 'manage'),
        Page: lazyPage(async () => (await import('../imports/ImportPage')).ImportPage),
      },
      {
        to: 'cluster',
        name: 'cluster',
        icon: 'cluster',
        isFor: readsAll,
        Page: lazyPage(async () => (await import('../cluster/ClusterPage')).ClusterPage),
      },
      {
        to: 'settings',
        name: 'settings',
        isFor: () => true,
        Page: lazyPage(async () => (await import('../settings/SettingsPage')).SettingsPage),
      },
    ],
  },
]

export const routes: readonly Route[] = groups.flatMap(group => group.routes)

/** Sorts these pages into their groups, and leaves out the groups that have none of them. */
export const groupsOf = (shown: readonly Route[]): Group[] =>
  groups
    .map(group => ({ ...group, routes: group.routes.filter(route => shown.includes(route)) }))
    .filter(group => group.routes.length > 0)

/** Pages left out of the navigation bar. Other pages link to them when the feature is in use. */
const unlistedRoutes: readonly Route[] = [
  {
    to: 'confirm-login',
    isFor: () => true,
    name: 'confirmLogin',
    Page: lazyPage(async () => (await import('./ConfirmLogin')).ConfirmLogin),
  },
  // Countries and their regions.
  {
    to: 'places',
    name: 'place',
    isFor: readsAll,
    Page: lazyPage(async () => (await import('../regions/PlacesPage')).PlacesPage),
  },
]

/** One network, at networks/{id}. */
export const NetworkPage = lazyPage(
  async () => (await import('../addresses/NetworkPage')).NetworkPage,
)

/** The page for a URL path. Unknown paths fall back to the networks page. */
export function routeOf(path: string): Route {
  const [first] = path.split('/')
  return [...routes, ...unlistedRoutes].find(({ to }) => to === first) ?? networksRoute
}
