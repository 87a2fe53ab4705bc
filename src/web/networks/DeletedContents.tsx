import type { ReactNode } from 'react'
import type { Api } from '../api/types'
import { spellingsText } from '../sites/sites'
import { t } from '../ui/i18n'
import { contentsText } from './contents-text'
import { vlanText } from './form-values'
import { shortList } from './short-list'

const vlanTexts = (vlans: Api.DeletedContents['vlans']): string[] =>
  vlans.map(({ value, name, pool }) => vlanText({ value: String(value), name, pool_name: pool }))

/** What is deleted together with a site or network, and what stays because others use it. */
export function DeletedContents({
  contents,
}: {
  readonly contents: Api.DeletedContents
}): ReactNode {
  const lines = [
    ['siteSpellings', spellingsText(contents)],
    // The preview has already named the networks.
    ['contentsWillGo', contentsText({ ...contents.counts, networks: 0 })],
    ['vlansWillGo', shortList(vlanTexts(contents.vlans))],
    ['vlanPoolsWillGo', shortList(contents.vlan_pools)],
    ['otherSitesStay', shortList(contents.remaining_networks.map(({ cidr }) => cidr))],
    ['sharedVlansStay', shortList(vlanTexts(contents.remaining_vlans))],
  ] as const
  return (
    <>
      {lines.map(([text, list]) => list && <p key={text}>{t(text, { list })}</p>)}
      <p className="quiet">{t('deletionCanBeUndone')}</p>
    </>
  )
}
