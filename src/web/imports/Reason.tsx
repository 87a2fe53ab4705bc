// A row's reason, or a note on the file, in the user's language.
import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { loadWording } from '../api/refusal'
import { useSentences } from '../errors/useSentences'
import { useLanguage } from '../ui/i18n'
import type { Row } from './imports'
import { withoutFlags } from './without-flags'

export function Reason({ parts }: { readonly parts: Row['reason_parts'] }): ReactNode {
  const { data: word } = useQuery({ queryKey: ['wording', useLanguage()], queryFn: loadWording })
  const wordWarning = useSentences()
  const clauses = parts.map(({ code, fields, text }) =>
    code?.startsWith('warning.')
      ? wordWarning(code, fields, text).replace(/[.。]$/, '')
      : (word?.({ code: code ?? '', fields, english: text }) ?? text),
  )
  return clauses
    .map(withoutFlags)
    .reduce((whole, clause) => `${whole}${/^$|[:：]$/.test(whole) ? ' ' : '; '}${clause}`, '')
    .trim()
}
