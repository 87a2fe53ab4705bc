// The console words every error of the server, without an internal id. A release has them in every language.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { reasons } from '../../src/dhcp/diagnostics/reasons.js'
import { describeRefusal } from '../../src/http/refusals/describe-refusal.js'
import { formatId } from '../../src/http/request/ids.js'
import { chineseReasons } from '../../src/http/surfaces/subnet/chinese-field-errors.js'
import { moveWarnings } from '../../src/http/warnings/move-warnings.js'
import { reshapeWarnings } from '../../src/http/warnings/reshape-warnings.js'
import { templates } from '../../src/import/clauses/templates.js'
import type { Refusal } from '../../src/ledger/index.js'
import { reasonTemplates } from '../../src/lib/reasons/templates.js'
import { notServedCodes } from '../../src/service/dhcp/dhcp-serving.js'
import { attentionCodes, type Reads } from '../../src/service/index.js'
import { statusesByCode, textsIn } from '../shape/error-codes-in-source.js'
import { projectRoot } from '../support/processes.js'
import { refusalSamples } from '../support/refusal-samples.js'
import { t } from '../support/tap.js'
import { importWebModule } from './module.js'
import { demandAtRelease } from './translations.js'

type Failure = { code: string; fields: object; english: string }
const { wordError } = await importWebModule<{
  wordError(failure: Failure, texts: object, locale: string): string
}>('errors/word-error.ts')

const translations = ['zh', 'de', 'fr', 'es']
const textsByLanguage = new Map(
  ['en', ...translations].map((language): [string, object] => [
    language,
    JSON.parse(readFileSync(join(projectRoot(), 'src/web/errors', `${language}.json`), 'utf8')),
  ]),
)
const textsOf = (language: string): object => textsByLanguage.get(language) ?? {}
const worded = (failure: Failure, language: string): string =>
  wordError(failure, textsOf(language), language)

/** Every id stands for something. */
const block = { family: 4, first: 0x0a090000n, last: 0x0a0900ffn, prefixLength: 24, revision: 1 }
const reads = {
  vrf: () => ({ name: 'red', revision: 1 }),
  network: () => ({ ...block, vrfId: 2 }),
  allocation: () => block,
  reservation: () => block,
  identities: () => ({ user: () => ({ username: 'anna', revision: 1 }) }),
} as unknown as Reads

function failureOf(refusal: Refusal): Failure {
  const { message, fields, why } = describeRefusal(refusal, formatId, reads)
  return { code: refusal.code, fields: { ...fields, why }, english: message }
}

/** The console sends no such request. `rate-limited` is worded by its status, with the time to wait. */
const NOT_MET =
  /^(no-console|list-incomplete|method-not-allowed|unsupported-.+|address-not-allowed|access-token-needed|ip-.+|invalid-ip-format|join-.+|invitation-(unknown|expired|revoked|used)|other-cluster|dns-(update-refused|prerequisite-failed)|person-needed|rate-limited)$/

/** Errors that the ledger does not raise have no sample. These are the fields that their texts need. */
const REQUIRED_FIELDS: Record<string, object> = { 'last-upgrade-hold': { node_id: 3 } }

t.test('every code that the console can meet has a text in every language', async t => {
  const codes = [...statusesByCode(textsIn('src/http', '.ts')).keys()]
  const failures = codes
    .filter(code => !NOT_MET.test(code))
    .map(code =>
      code in refusalSamples
        ? failureOf(refusalSamples[code as Refusal['code']])
        : { code, fields: REQUIRED_FIELDS[code] ?? {}, english: 'English.' },
    )
  t.ok(failures.length > 100)
  const allKeys = [...new Set(translations.flatMap(language => Object.keys(textsOf(language))))]
  for (const language of translations) {
    const untranslated = failures.filter(one => one.english.endsWith(worded(one, language)))
    demandAtRelease(t, untranslated, language)
    const missing = allKeys.filter(key => !(key in textsOf(language)))
    demandAtRelease(t, missing, `the keys of ${language}`)
  }
  for (const language of ['en', ...translations]) {
    const isWorded = (one: Failure) =>
      language === 'en' || !one.english.endsWith(worded(one, language))
    const sentences = failures.filter(isWorded).map(failure => worded(failure, language))
    const flawed = sentences.filter(text => /\b[a-z]+-\d+\b|undefined|null|[{[]/.test(text))
    t.same(flawed, [], `no id and no gap in ${language}`)
  }
})

t.test('every reason of DHCP and warning of reshaping has a text in every language', async t => {
  const keys = [
    ...Object.keys(reasons).map(reason => `decision.${reason}`),
    ...Object.keys({ ...reshapeWarnings, ...moveWarnings }).map(code => `warning.${code}`),
    ...notServedCodes.map(code => `not-served.${code}`),
  ]
  for (const language of translations) {
    const texts = textsOf(language)
    const missing = keys.filter(key => !(key in texts))
    demandAtRelease(t, missing, language)
  }
})

t.test('whatever needs attention in a cluster has a text in every language', async t => {
  // The page has its own words for these two.
  const listed = attentionCodes.filter(code => code !== 'removed' && code !== 'rule-failed')
  for (const language of translations) {
    const texts = textsOf(language)
    const missing = listed.filter(code => !(`attention.${code}` in texts))
    demandAtRelease(t, missing, language)
  }
})

t.test('a refused step is worded by its own refusal', async t => {
  const refusal = refusalSamples['network-in-use']
  const failure = failureOf({ code: 'step-refused', step: 1, refusal })
  t.equal(
    worded(failure, 'de'),
    '10.9.0.0/24 enthält noch vergebene Adressen (2); bitte zuerst entfernen.',
  )
})

t.test('a network is called full only if it has no free address', async t => {
  const withFree = (free: string) => failureOf({ ...refusalSamples['no-space'], free })
  t.equal(worded(withFree('0'), 'en'), '10.9.0.0/24 is full.')
  t.match(worded(withFree('3'), 'en'), /not have enough free space.*: 3\.$/)
  const full = withFree('0')
  const withRanges = { ...full, fields: { ...full.fields, free_in_ranges: '241' } }
  t.match(worded(withRanges, 'en'), /outside its ranges\. Free addresses in ranges: 241\./)
})

t.test('a gateway that a merge would drop is not said to lie outside', async t => {
  const holder = { kind: 'gateway', id: 2, hostname: null, until: null } as const
  const failure = failureOf({ code: 'left-outside', cidr: '10.9.0.0/23', what: '10.9.1.1', holder })
  for (const sentence of [failure.english, worded(failure, 'en')])
    t.match(sentence, 'would not be the gateway of 10.9.0.0/23')
})

t.test('the reason for an invalid value is translated, or else kept', async t => {
  const invalid = (reason: string) => failureOf({ ...refusalSamples.invalid, reason })
  t.equal(worded(invalid('it must be >= 1'), 'de'), '0 ist ungültig: mindestens 1.')
  t.equal(worded(invalid('it is odd'), 'de'), '0 ist ungültig: it is odd.')
})

t.test('the translation of a reason has a code of the catalogue, and only its fields', async t => {
  const namesIn = (text: string): string[] => text.match(/\{\w+\}/g) ?? []
  const english: { readonly [code: string]: string } = reasonTemplates
  const ofConsole = translations
    .flatMap(language => Object.entries(textsOf(language)))
    .filter(([key]) => key.startsWith('why.'))
    .map(([key, text]): [string, string] => [key.slice('why.'.length), text])
  const flawed = [...ofConsole, ...Object.entries(chineseReasons)].filter(
    ([code, text]) =>
      !(code in english && namesIn(text).every(name => english[code]?.includes(name))),
  )
  t.same(flawed, [])
})

t.test('every clause of an import is translated, with none but its own fields', async t => {
  for (const [code, template] of Object.entries(templates)) {
    const names = template.match(/(?<=\{)\w+(?=\})/g) ?? []
    const fields = Object.fromEntries(names.map(name => [name, '7']))
    const failure = { code, fields, english: 'English' }
    const inEnglish = translations.filter(language => worded(failure, language) === 'English')
    const unfit = inEnglish.filter(language => code in textsOf(language))
    t.same(unfit, [], code)
    demandAtRelease(t, inEnglish, code)
  }
})

t.test('no translation is of a clause that imports do not have', async t => {
  for (const language of ['en', ...translations]) {
    const codes = Object.keys(textsOf(language)).filter(key => key.startsWith('row-'))
    t.same(
      codes.filter(code => !(code in templates)),
      [],
      language,
    )
  }
})

t.test('an unknown code keeps the sentence of the server', async t => {
  t.equal(worded({ code: 'teapot', fields: {}, english: 'It is tea.' }, 'zh'), 'It is tea.')
})
