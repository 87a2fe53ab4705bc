// docs/reference/errors.md has every error that the program gives, and the manual names no other. `npm run record` rewrites the page.

import { checkGeneratedPage } from '../support/generated-page.js'
import { refusalSamples } from '../support/refusal-samples.js'
import { t } from '../support/tap.js'
import { errorsIn, statusesByCode, textsIn } from './error-codes-in-source.js'
import { codesOf, errorsPage } from './error-codes-page.js'
import { topics } from './error-codes-topics.js'

const statuses = statusesByCode(textsIn('src/http', '.ts'))

t.test('each code of the program is in exactly one topic, and has a meaning', async t => {
  const listed = topics.flatMap(codesOf)
  const advice = 'see test/shape/error-codes-topics.ts'
  t.same(listed.sort(), [...statuses.keys()].sort(), advice)
  const withoutMeaning = topics
    .flatMap(({ words = {} }) => Object.entries(words))
    .filter(([code, words]) => words === '' && !(code in refusalSamples))
  t.same(withoutMeaning, [], advice)
})

t.test('docs/reference/errors.md is current', async t => {
  checkGeneratedPage(t, 'docs/reference/errors.md', errorsPage(statuses))
})

t.test('every error that the manual names is one that the program gives', async t => {
  const manual = [...textsIn('docs', '.md').values()].join('\n')
  const unknown = errorsIn(manual, /\b([45]\d\d) \(?`([\w-]+)`/g).filter(
    ([code, status]) => !statuses.get(code.toLowerCase().replaceAll('_', '-'))?.includes(status),
  )
  t.same(unknown, [])
})

t.test('a new code in the source is found, and a computed one is not passed over', async t => {
  const statusesOf = (text: string) => statusesByCode(new Map([['new.ts', text]]))
  t.same([...statusesOf("new ApiError(\n  418,\n  'teapot', message)")], [['teapot', [418]]])
  t.throws(() => statusesOf('new ApiError(418, code, message)'), /new\.ts needs one reader/)
})
