// Checks that each translation of the console has only keys of English, known placeholders and valid plural forms.
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'
import { importWebModule } from './module.js'
import { demandAtRelease } from './translations.js'

type Text = string | { readonly [form in Intl.LDMLPluralRule]?: string }
type Texts = { readonly [key: string]: Text }

const directory = join(projectRoot(), 'src', 'web', 'texts')

function textsOf(file: string): Texts {
  // The key '//' holds a note for translators.
  const { '//': _, ...texts } = JSON.parse(readFileSync(join(directory, file), 'utf8'))
  return texts
}

const formsOf = (text: Text): string[] => (typeof text === 'string' ? [text] : Object.values(text))
const placeholdersIn = (text: Text): string[] => [
  ...new Set(formsOf(text).flatMap(form => form.match(/\{\w+\}/g) ?? [])),
]

t.test('every translation fits its English text, and a release has them all', async t => {
  const languages = new Map(
    readdirSync(directory).map(file => [basename(file, '.json'), textsOf(file)]),
  )
  const english = languages.get('en') ?? {}
  const keys = Object.keys(english).sort()
  t.ok(keys.length > 100)
  t.ok(languages.size > 1)
  for (const [language, texts] of languages) {
    const stale = Object.keys(texts).filter(key => !(key in english))
    t.strictSame(stale, [], `${language} has no other keys`)
    const missing = keys.filter(key => !(key in texts))
    demandAtRelease(t, missing, language)
    const [pluralForms] = [new Intl.PluralRules(language).resolvedOptions().pluralCategories]
    for (const [key, text] of Object.entries(texts)) {
      t.ok(
        formsOf(text).every(form => form.trim() !== ''),
        `${language} ${key} is not empty`,
      )
      // A translation may omit a placeholder, such as {n} in the singular, but not add one.
      const unknownPlaceholders = placeholdersIn(text).filter(
        name => !placeholdersIn(english[key] ?? '').includes(name),
      )
      t.strictSame(unknownPlaceholders, [], `${language} ${key} uses only known placeholders`)
      if (typeof text !== 'string')
        t.ok(
          'other' in text && Object.keys(text).every(form => pluralForms.includes(form as never)),
          key,
        )
    }
  }
})

t.test('a text that a language lacks is English, with the plural forms of English', async t => {
  type Translate = (texts: Texts, language: string, key: string, values: object) => string
  const { translate } = await importWebModule<{ translate: Translate }>('ui/i18n.ts')
  const format = { n: 1 }
  t.equal(translate({}, 'zh', 'nKeptFreed', format), 'One address was freed.')
  t.equal(translate({ freeKept: 'Freigeben' }, 'de', 'freeKept', format), 'Freigeben')
})

t.test('in English a scope is always a DHCP scope, and a member is the role', async t => {
  const keysWith = (word: RegExp): string[] =>
    Object.entries(textsOf('en.json'))
      .filter(([, text]) => formsOf(text).some(form => word.test(form.replace(/\{\w+\}/g, ''))))
      .map(([key]) => key)
  t.strictSame(keysWith(/(?<!DHCP )\bscopes?\b/i), [])
  t.strictSame(keysWith(/\bmembers?\b/i), ['roleMember'])
})
