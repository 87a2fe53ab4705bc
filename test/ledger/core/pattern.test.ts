import { compilePattern } from '../../../src/ledger/core/catalogue/pattern.js'
import { t } from '../../support/tap.js'

/** Every text of up to four of these characters. */
function texts(length = 4): string[] {
  if (length === 0) return ['']
  return ['', ...[...'ab1.'].flatMap(first => texts(length - 1).map(rest => first + rest))]
}

t.test('a pattern matches the same texts as the built-in engine, from their start', async t => {
  const atoms = ['a', '.', '\\.', '\\d', '[^a]', '[a-b1]', '(a|b1)', '(?:a*|1)', '()', '(b|$)']
  const repeats = ['', '*', '+', '?', '*?', '{2}', '{0,2}', '{2,}', '{0}']
  const all = texts()
  const differing = atoms
    .flatMap(atom => repeats.map(repeat => atom + repeat))
    .flatMap(part => [part, `^${part}$`, `${part}b`, `(${part})+1$`, `b|${part}$`, `a^${part}`])
    .filter(source => {
      const [ours, builtIn] = [compilePattern(source), new RegExp(`^(?:${source})`)]
      return all.some(text => ours?.(text) !== builtIn.test(text))
    })
  t.strictSame(differing, [])
})

t.test('what is invalid, too large or needs backtracking is no pattern', async t => {
  const invalid = ['(a', 'a)', '[a', '*a', 'a**', 'a{3,2}', '[b-a]', 'a\\', 'a{,2}']
  const unsupported = ['(a)\\1', '(?=a)', '(?<!a)', '(?i)a', '(?P<n>a)', '\\ba', 'a\\Z']
  const large = ['a{1001}', '((a{99}){99}){99}', '(){99999999999}', `a{${'9'.repeat(400)}}`]
  for (const source of [...invalid, ...unsupported, ...large])
    t.equal(compilePattern(source), null, source.slice(0, 20))
})

t.test('a pattern that makes other engines backtrack gets an answer', async t => {
  const text = `${'a'.repeat(999)}!`
  for (const source of ['^(a+)+$', '^(a|a)*$', '.*.*.*.*.*x'])
    t.equal(compilePattern(source)?.(text), false, source)
  t.equal(compilePattern('(.*){200}x')?.(text), null, 'too much work is given up')
  t.equal(compilePattern('^[a-z]{1,255}$')?.('a'.repeat(255)), true)
})
