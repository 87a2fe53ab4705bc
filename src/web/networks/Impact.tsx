// What a dry run says of access, DNS names and DHCP clients.
import type { ReactNode } from 'react'
import { holderText, levelNames } from '../access/grants'
import type { Api, Level } from '../api/types'
import { type TextKey, t } from '../ui/i18n'
import { shortList } from './short-list'

type Access = NonNullable<Api.DryRun['access']>['gain']
type Some<Item> = { readonly count: number; readonly first: readonly Item[] }

/** More would push the button out of sight. */
const EXAMPLES_MAX = 3

export function Impact({ effects }: { readonly effects: Api.DryRun }): ReactNode {
  const { names, access, clients, complete } = effects
  return (
    <>
      <People
        text="willGainAccess"
        people={access?.gain}
        className={access && mayReachAddresses(access.gain) ? 'reaches-others' : ''}
      />
      <People text="willLoseAccess" people={access?.lose} className="wrong-word" />
      <Examples
        text="namesWillVanish"
        some={names?.vanish}
        nameOf={({ name }) => name}
        className="wrong-word"
      />
      <Examples text="namesWillAppear" some={names?.appear} nameOf={({ name }) => name} />
      <Examples
        text="clientsAffected"
        some={clients}
        nameOf={({ hostname, ip }) => hostname ?? ip}
      />
      {complete === false && <p className="soon-word">{t('notAllCounted')}</p>}
    </>
  )
}

/** Of those who are not named, it is not known that they gain only free space. */
const mayReachAddresses = ({ count, first }: Access): boolean =>
  count > first.length || first.some(({ allocations }) => allocations > 0)

type PeopleProps = {
  readonly text: TextKey
  readonly people: Access | undefined
  readonly className: string
}

function People({ text, people, className }: PeopleProps): ReactNode {
  if (!people?.count) return null
  const { count, first } = people
  return (
    <div className={className}>
      <p>{t(text, { n: count })}</p>
      {first.map(each => (
        <p key={`${each.user} ${each.token}`} className="particulars">
          {changeText(each)}{' '}
          {each.allocations > 0 && <b>{t('addressesInUseThere', { n: each.allocations })}</b>}
        </p>
      ))}
      {first.length > 0 && count > first.length && (
        <p className="particulars">{t('andMore', { n: count - first.length })}</p>
      )}
    </div>
  )
}

function changeText({ user, token, teams, from, to, networks }: Access['first'][number]): string {
  const levelText = (level: Level | null): string => t(level ? levelNames[level] : 'levelNone')
  const through =
    token === null ? teams.map(team => holderText({ team })) : [`${t('kindToken')} ${token}`]
  const who = through.length === 0 ? user : `${user} (${through.join(', ')})`
  const level =
    from === to
      ? t('levelForOthers', { level: levelText(to) })
      : `${levelText(from)} → ${levelText(to)}`
  return `${who}: ${[level, ...networks].join(', ')}`
}

type ExamplesProps<Item> = {
  readonly text: TextKey
  readonly some: Some<Item> | undefined
  readonly nameOf: (item: Item) => string
  readonly className?: string
}

function Examples<Item>({ text, some, nameOf, className }: ExamplesProps<Item>): ReactNode {
  if (!some?.count) return null
  return (
    <div className={className}>
      <p>{t(text, { n: some.count })}</p>
      <p className="particulars">
        {shortList(some.first.slice(0, EXAMPLES_MAX).map(nameOf), some.count)}
      </p>
    </div>
  )
}
