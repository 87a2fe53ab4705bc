// Every language of the console says everything that the English one says.
import { readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import t from 'tap'
import { projectRoot } from '../support/processes.js'

type Text = string | { readonly [form in Intl.LDMLPluralRule]?: string }
type Texts = { readonly [key: string]: Text }

const directory = join(projectRoot(), 'src', 'web', 'texts')

function textsOf(file: string): Texts {
  // A note for translators stands under this name.
  const { '//': _, ...texts } = JSON.parse(readFileSync(join(directory, file), 'utf8'))
  return texts
}

const formsOf = (text: Text): string[] => (typeof text === 'string' ? [text] : Object.values(text))
const namesIn = (text: Text): string[] => [
  ...new Set(formsOf(text).flatMap(form => form.match(/\{\w+\}/g) ?? [])),
]

t.test('no text is missing in any language', async t => {
  const languages = new Map(
    readdirSync(directory).map(file => [basename(file, '.json'), textsOf(file)]),
  )
  const english = languages.get('en') ?? {}
  const keys = Object.keys(english).sort()
  t.ok(keys.length > 100)
  t.ok(languages.size > 1)
  for (const [language, texts] of languages) {
    t.strictSame(Object.keys(texts).sort(), keys, `${language} has the same texts`)
    const [forms] = [new Intl.PluralRules(language).resolvedOptions().pluralCategories]
    for (const [key, text] of Object.entries(texts)) {
      t.ok(
        formsOf(text).every(form => form.trim() !== ''),
        `${language} ${key} says something`,
      )
      // A form for one thing need not say the number.
      const more = namesIn(text).filter(name => !namesIn(english[key] ?? '').includes(name))
      t.strictSame(more, [], `${language} ${key} names only what is filled in`)
      if (typeof text !== 'string')
        t.ok('other' in text && Object.keys(text).every(form => forms.includes(form as never)), key)
    }
  }
})
