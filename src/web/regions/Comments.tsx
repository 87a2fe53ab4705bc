import type { ReactNode } from 'react'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import { useHasPermission } from '../api/session'
import { Field, type FieldReader, Form } from '../parts/Form'
import { useAllPages } from '../parts/useAllPages'
import { liveQueryKey } from '../parts/useData'
import { exactTime, formatRelativeTime, t } from '../ui/i18n'

export function Comments({ regionId }: { readonly regionId: string }): ReactNode {
  const thread = { path: '/ipam/regions/{id}/comments', params: { id: regionId } } as const
  const key = liveQueryKey('comments', regionId)
  const mayWrite = useHasPermission('update')
  const comments = useAllPages(key, { ...thread, query: {} }, page => page.results) ?? []
  const send = async (readField: FieldReader, form: HTMLFormElement): Promise<void> => {
    await call({ method: 'POST', ...thread, body: { text: readField('text') } })
    form.reset()
    await queryClient.invalidateQueries({ queryKey: key })
  }
  return (
    <section className="comments" aria-label={t('comments')}>
      <h3>{t('comments')}</h3>
      <ul>
        {comments.map(({ comment_id: id, text, created_by: name, created_at: time }) => (
          <li key={id}>
            <b>{name}</b>{' '}
            <time className="quiet" dateTime={time} title={exactTime(time)}>
              {formatRelativeTime(time)}
            </time>
            <p>{text}</p>
          </li>
        ))}
      </ul>
      {mayWrite && (
        <Form button={t('addComment')} send={send}>
          <Field name="text" label={t('newComment')} required />
        </Form>
      )}
    </section>
  )
}
