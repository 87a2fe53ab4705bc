// The console's style sheets share one name space, so a class that two parts use for different things breaks one of them.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { projectRoot } from '../support/processes.js'
import { t } from '../support/tap.js'

type Sheets = { readonly [file: string]: string }

/** Its classes, such as `quiet`, are meant to be added to anything. */
const HELPERS = join('ui', 'base.css')
/** It enlarges the parts of other sheets. */
const TOUCH = join('ui', 'touch.css')

function readSheets(): Sheets {
  const directory = join(projectRoot(), 'src', 'web')
  const files = readdirSync(directory)
    .filter(name => name !== 'node_modules' && !name.includes('.'))
    .flatMap(folder =>
      readdirSync(join(directory, folder), { recursive: true, encoding: 'utf8' }).map(name =>
        join(folder, name),
      ),
    )
    .filter(file => file.endsWith('.css'))
  return Object.fromEntries(files.map(file => [file, readFileSync(join(directory, file), 'utf8')]))
}

function selectorsIn(css: string): string[] {
  const heads = css.replace(/\/\*.*?\*\//gs, '').match(/[^{};]+(?=\{)/g) ?? []
  // A comma within brackets, as in `:is(a, b)`, does not end a selector.
  return heads.flatMap(head => head.split(/,(?![^(]*\))/)).map(selector => selector.trim())
}

/** `.way` and `.way:hover` style whatever has that class, wherever it is. */
const partOf = (selector: string): string | undefined =>
  /^\.([\w-]+)(?::[\w:-]+)?$/.exec(selector)?.[1]

/** The `way` of `.tree-row.way`. */
const variantsIn = (selector: string): string[] =>
  (selector.match(/(?:\.[\w-]+){2,}/g) ?? []).flatMap(classes => classes.split('.').slice(2))

/** A sentence for each part that two sheets define, or whose name is also that of another part's variant. */
function sharedNames(sheets: Sheets): string[] {
  const uses = Object.entries(sheets)
    .filter(([file]) => file !== TOUCH)
    .flatMap(([file, css]) => selectorsIn(css).map(selector => ({ file, selector })))
  const faults = uses.flatMap(({ file, selector }) => {
    const name = partOf(selector)
    if (name === undefined) return []
    const isSecondPart = (other: (typeof uses)[number]): boolean =>
      other.file > file && partOf(other.selector) === name
    const isVariant = (other: (typeof uses)[number]): boolean =>
      file !== HELPERS && variantsIn(other.selector).includes(name)
    return uses
      .filter(other => isSecondPart(other) || isVariant(other))
      .map(other => `.${name} in ${file} also hits ${other.selector} in ${other.file}`)
  })
  return [...new Set(faults)]
}

t.test('no two parts of the console share a class name', async t => {
  const sheets = readSheets()
  t.ok(Object.keys(sheets).length > 20)
  t.strictSame(sharedNames(sheets), [])
})

t.test('a shared name is found, as a part or as a variant', async t => {
  const part = 'a, .way { display: flex; }'
  t.strictSame(sharedNames({ a: part, b: '@media (hover: none) { .row.way > * { top: 0; } }' }), [
    '.way in a also hits .row.way > * in b',
  ])
  t.strictSame(sharedNames({ a: part, b: '.way { top: 0; }' }), ['.way in a also hits .way in b'])
  t.strictSame(sharedNames({ a: part, b: '.panel .way { top: 0; }' }), [])
})
