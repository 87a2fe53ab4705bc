import { Menu } from '@mantine/core'
import { Fragment, type ReactNode } from 'react'
import { useSession } from '../api/session'
import { Icon } from '../ui/Icon'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { navigate, useLocation } from '../ui/route'
import { useScreen } from '../ui/screen'
import { groupsOf, mayOpen, type Route, routeOf, routes } from './pages'

/** How many tabs fit on each screen in the wordiest language. */
const TABS_MAX = { narrow: 3, small: 8 }

/** The main navigation, at the top; on a phone, at the bottom. Pages that do not fit are under "More". */
export function MainNavigation(): ReactNode {
  const { path } = useLocation()
  const isPhone = useScreen('phone')
  const isNarrow = useScreen('narrow')
  const isSmall = useScreen('small')
  const tabsMax = isNarrow ? TABS_MAX.narrow : isSmall ? TABS_MAX.small : routes.length
  const current = routeOf(path)
  const session = useSession()
  const permitted = routes.filter(route => mayOpen(session, route))
  const inBar = isPhone ? permitted.filter(({ icon }) => icon) : permitted.slice(0, tabsMax)
  const inMoreMenu = permitted.filter(route => !inBar.includes(route))
  const tabOf = (route: Route): ReactNode => (
    <Link key={route.to} to={route.to} aria-current={route === current ? 'page' : undefined}>
      {isPhone && route.icon && <Icon name={route.icon} size={18} />}
      {t(route.name)}
    </Link>
  )
  return (
    <nav className="places" aria-label={t('pages')}>
      {isPhone
        ? inBar.map(tabOf)
        : groupsOf(inBar).map(group => (
            // biome-ignore lint/a11y/useSemanticElements: a fieldset is for the fields of a form
            <div key={group.name} className="page-group" role="group" aria-label={t(group.name)}>
              <div>{group.routes.map(tabOf)}</div>
            </div>
          ))}
      {inMoreMenu.length > 0 && (
        <Menu
          position={isPhone ? 'top-end' : 'bottom-start'}
          shadow="var(--shade)"
          transitionProps={{ duration: 0 }}
        >
          <Menu.Target>
            <button type="button" data-here={inMoreMenu.includes(current) || undefined}>
              {isPhone && <Icon name="more" size={18} />}
              {t('more')}
            </button>
          </Menu.Target>
          <Menu.Dropdown className="more-pages" miw={170}>
            {groupsOf(inMoreMenu).map(group => (
              <Fragment key={group.name}>
                <Menu.Label>{t(group.name)}</Menu.Label>
                {group.routes.map(({ to, name }) => (
                  <Menu.Item key={to} onClick={() => navigate(to)}>
                    {t(name)}
                  </Menu.Item>
                ))}
              </Fragment>
            ))}
          </Menu.Dropdown>
        </Menu>
      )}
    </nav>
  )
}
