// Words the node's coded sentences, such as warnings, in the user's language.
import { useQuery } from '@tanstack/react-query'
import { loadErrorTexts } from '../api/refusal'
import type { Fields } from './word-error'

/** @param key of the texts beside this file, where a field `reason` may choose a variant @param english the node's own sentence, used if no text fits */
export type Wording = (key: string, fields: Fields, english: string) => string

/** Gives empty sentences while the texts load, so that English does not flash up. */
export function useSentences(): Wording {
  const { lang } = document.documentElement
  const { data, isPending } = useQuery({
    queryKey: ['sentences', lang],
    queryFn: () =>
      Promise.all([import('./word-error'), loadErrorTexts()]).then(
        ([{ wordSentence }, texts]): Wording =>
          (key, fields, english) =>
            wordSentence(texts[`${key}.${fields.reason}`] ?? texts[key], fields, lang) ?? english,
        () => null,
      ),
    staleTime: Number.POSITIVE_INFINITY,
  })
  return data ?? ((_key, _fields, english) => (isPending ? '' : english))
}
