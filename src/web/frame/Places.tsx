import { Menu } from '@mantine/core'
import type { ReactNode } from 'react'
import { may, useSession } from '../api/session'
import { Icon } from '../look/Icon'
import { Link } from '../look/Link'
import { go, usePlace } from '../look/route'
import { useScreen } from '../look/screen'
import { t } from '../look/words'
import { placeOf, places } from './pages'

/** The main navigation, at the top. On a phone it is at the bottom, with some pages under "More". */
export function Places(): ReactNode {
  const { path } = usePlace()
  const isPhone = useScreen('phone')
  const here = placeOf(path)
  const session = useSession()
  const mine = places.filter(({ needs }) => !needs || may(session, needs))
  const shown = isPhone ? mine.filter(({ icon }) => icon) : mine
  const others = mine.filter(place => !shown.includes(place))
  return (
    <nav className="places" aria-label={t('pages')}>
      {shown.map(place => (
        <Link key={place.to} to={place.to} aria-current={place === here ? 'page' : undefined}>
          {isPhone && place.icon && <Icon name={place.icon} size={18} />}
          {t(place.name)}
        </Link>
      ))}
      {others.length > 0 && (
        <Menu position="top-end" shadow="var(--shade)" transitionProps={{ duration: 0 }}>
          <Menu.Target>
            <button type="button" data-here={others.includes(here) || undefined}>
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
