import type { ReactNode } from 'react'
import { call } from '../api/call'
import type { Api } from '../api/types'
import { Field } from '../parts/Form'
import { readWholeList } from '../parts/useData'
import { t } from '../ui/i18n'
import { Link } from '../ui/Link'
import { CatalogueSection } from './CatalogueSection'
import { Catalogue } from './catalogue'
import type { SectionProps } from './SettingsPage'

type Tag = Api.Tag

const tags = new Catalogue<Tag, Api.NewTag>({
  key: ['api/tags'],
  nameOf: ({ name }) => name,
  list: signal => readWholeList({ path: '/api/tags' }, signal),
  create: (body, action) => call({ method: 'POST', path: '/api/tags', body }, { action }),
  change: (params, body, action, { ifMatch }) =>
    call({ method: 'PUT', path: '/api/tags/{id}', params, body }, { action, ifMatch }),
  removalPath: '/api/tags/{id}',
})

/** Stands for "no colour", because a colour input cannot be empty. */
const NO_COLOUR = '#7d8a84'

export function Tags(props: SectionProps): ReactNode {
  return (
    <CatalogueSection
      {...props}
      sections={
        <>
          {props.sections}
          <p className="way">
            <span className="quiet">{t('tagsOnlyDefined')}</span>
            <Link to="sites">{t('allSites')}</Link>
          </p>
        </>
      }
      to="tags"
      catalogue={tags}
      labels={{
        title: t('tagsTitle'),
        add: t('newTag'),
        deletion: 'goesWithTag',
        sentence: n => (n === 0 ? t('noTags') : t('tagsSentence', { n })),
      }}
      nameOf={({ name }) => name}
      columns={[
        {
          title: t('name'),
          cell: ({ id, name, color }) => (
            <Link to={`settings/tags/${id}`} className="row-link tag-name">
              <Dot colour={color ?? NO_COLOUR} />
              <b>{name}</b>
            </Link>
          ),
        },
        { title: t('description'), cell: ({ description }) => description },
      ]}
      fields={tag => (
        <>
          <Field name="name" label={t('name')} defaultValue={tag?.name} autoFocus required />
          <Field
            name="description"
            label={t('description')}
            defaultValue={tag?.description ?? ''}
          />
          <Field
            name="color"
            type="color"
            label={t('colour')}
            defaultValue={tag?.color ?? NO_COLOUR}
          />
        </>
      )}
      read={readField => ({
        name: readField('name'),
        description: readField('description') || null,
        color: readField('color') === NO_COLOUR ? null : readField('color'),
      })}
    />
  )
}

/** Uses SVG, because the CSP forbids inline styles. */
function Dot({ colour }: { readonly colour: string }): ReactNode {
  return (
    <svg width="10" height="10" aria-hidden="true">
      <circle cx="5" cy="5" r="5" fill={colour} />
    </svg>
  )
}
