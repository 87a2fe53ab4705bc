// Lists the user's public links (shares); admins see everyone's. `pageOf` gives the URL that a link's visitors open.
import type { ReactNode } from 'react'
import { useHasPermission } from '../api/session'
import { Confirm } from '../parts/Confirm'
import { type Column, List } from '../parts/List'
import { MissingPanel } from '../parts/Missing'
import { Panel, SummaryPage } from '../parts/Page'
import { Snippet } from '../parts/Snippet'
import { useAllPages } from '../parts/useAllPages'
import { linksKey, type PublicLink, pageOf, revocationOf, revokeLink } from '../sharing/links'
import { exactTime, formatRelativeTime, t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { Loading } from '../ui/Loading'
import { navigate } from '../ui/route'
import type { SectionProps } from './SettingsPage'

export function Links({ selectedId, sections }: SectionProps): ReactNode {
  const isAdmin = useHasPermission('admin')
  const links = useAllPages(
    linksKey,
    { path: '/ipam/shares', ...(isAdmin && { query: { all: true } }) },
    page => page.shares,
  )
  const activeCount = links?.filter(({ is_active }) => is_active).length
  const link = links?.find(({ share_id }) => share_id === selectedId)
  const close = (): void => navigate('settings/links')
  return (
    <SummaryPage
      title={t('links')}
      headline={
        activeCount
          ? t('linksSentence', { n: activeCount })
          : t(activeCount === undefined ? 'links' : 'noLinks')
      }
      panel={
        link ? (
          <Panel key={selectedId} title={nameOf(link)} onClose={close}>
            <Snippet label={t('link')} text={pageOf(link)} />
            <Confirm
              button={t('revokeLink')}
              consequence={t('goesWithLink')}
              preview={() => revocationOf(link)}
              send={async () => {
                await revokeLink(link)
                close()
              }}
            />
          </Panel>
        ) : (
          links && selectedId !== '' && <MissingPanel list="settings/links" />
        )
      }
    >
      {sections}
      {!links && <Loading />}
      {links && links.length > 0 && (
        <List
          label={t('links')}
          rows={links}
          columns={columns()}
          keyOf={({ share_id }) => share_id}
          isSelected={row => row === link}
        />
      )}
    </SummaryPage>
  )
}

const nameOf = ({ description, resource_type: type, resource_id: id }: PublicLink): string =>
  description ?? `${type} ${id ?? ''}`

const columns = (): Column<PublicLink>[] => [
  {
    title: t('link'),
    cell: link => (
      <Link to={`settings/links/${link.share_id}`} className="row-link">
        <b>{nameOf(link)}</b>
      </Link>
    ),
  },
  { title: t('creator'), cell: ({ created_by }) => created_by },
  {
    title: t('opened'),
    cellClass: 'quiet titled',
    cell: ({ view_count: n }) => (n > 0 ? t('nTimes', { n }) : '–'),
  },
  {
    title: t('ends'),
    cellClass: 'quiet',
    cell: ({ expires_at: time, is_active: isActive }) =>
      isActive ? (
        <time dateTime={time} title={exactTime(time)}>
          {formatRelativeTime(time)}
        </time>
      ) : (
        t('linkOver')
      ),
  },
]
