// Tests how the console reads a TXT value that is pasted with its quotes, without a browser.
import { t } from '../support/tap.js'
import { importWebModule } from './module.js'

type QuotedText = {
  stringsOfQuoted(text: string): string[] | null
  withOwnQuotesEscaped(text: string): string
}

const { stringsOfQuoted, withOwnQuotesEscaped } =
  await importWebModule<QuotedText>('dns/quoted-text.ts')

t.test('only text that is all in quotes is read as in a zone file', async t => {
  const cases: [text: string, strings: string[] | null][] = [
    ['"v=spf1 mx -all"', ['v=spf1 mx -all']],
    ['( "v=DKIM1; "\n "p=AB" )', ['v=DKIM1; ', 'p=AB']],
    [String.raw`"a\;b \"c\" \195\164"`, ['a;b "c" ä']],
    ['""', ['']],
    ['v=spf1 mx -all', null],
    ['say "hello"', null],
    ['"a" and "b"', null],
    ['"open', null],
  ]
  for (const [text, strings] of cases) t.strictSame(stringsOfQuoted(text), strings, text)
})

t.test('a stored text with quotes of its own is shown so that it reads back unchanged', async t => {
  t.strictSame(stringsOfQuoted(withOwnQuotesEscaped(String.raw`"a\b"`)), [String.raw`"a\b"`])
  t.equal(withOwnQuotesEscaped('plain'), 'plain')
})
