import { Menu } from '@mantine/core'
import type { ReactNode } from 'react'
import { may, useSession } from '../api/session'
import { Icon } from '../look/Icon'
import { Link } from '../look/Link'
import { go, usePlace } from '../look/route'
import { useScreen } from '../look/screen'
import { t } from '../look/words'
import { routeOf, routes } from './pages'

/** The main navigation, at the top. On a phone it is at the bottom, with some pages under "More". */
export function Places(): ReactNode {
  const { path } = usePlace()
  const isPhone = useScreen('phone')
  const current = routeOf(path)
  const session = useSession()
  const permitted = routes.filter(({ needs }) => !needs || may(session, needs))
  const shown = isPhone ? permitted.filter(({ icon }) => icon) : permitted
  const others = permitted.filter(route => !shown.includes(route))
  return (
    <nav className="places" aria-label={t('pages')}>
      {shown.map(route => (
        <Link key={route.to} to={route.to} aria-current={route === current ? 'page' : undefined}>
          {isPhone && route.icon && <Icon name={route.icon} size={18} />}
          {t(route.name)}
        </Link>
      ))}
      {others.length > 0 && (
        <Menu position="top-end" shadow="var(--shade)" transitionProps={{ duration: 0 }}>
          <Menu.Target>
            <button type="button" data-here={others.includes(current) || undefined}>
              <Icon name="more" size={18} />
              {t('more')}
            </button>
          </Menu.Target>
          <Menu.Dropdown miw={170}>
            {others.map(({ to, name }) => (
              <Menu.Item key={to} onClick={() => go(to)}>
                {t(name)}
              </Menu.Item>
            ))}
          </Menu.Dropdown>
        </Menu>
      )}
    </nav>
  )
}
