// Rewords an import's reasons and notes for people. The server's texts are stored and read by programs, so they stay.

type Fields = { readonly [name: string]: unknown }
type Clause = { readonly code: string | null; readonly fields: Fields; readonly text: string }
type Wording = (fields: Fields) => string

const wordings = new Map<string | null, Wording>([
  ['row-subnet', ({ cidr }) => `new subnet of ${cidr}`],
  ['row-outside', () => 'it is imported without a network'],
  ['row-held', () => 'it is under an address hold after its release'],
  ['row-cannot-keep', () => 'Some import reservations cannot be created:'],
  ['row-copy-hosts', notCopied('host address or gateway name', 'host addresses or gateway names')],
  ['row-copy-leases', notCopied('lease')],
  ['row-copy-blocks', notCopied('pool block')],
  ['row-copy-holds', notCopied('address hold')],
  ['row-copy-records', notCopied('DNS record')],
  ['row-copy-grants', notCopied('grant')],
  [
    'row-copy-outside',
    ({ list }) => `Unchanged in DHCP settings, because they are outside the source: ${list}.`,
  ],
])

/** @param clauses the parts of `text` */
export function plainSentence(text: string | null, clauses: readonly Clause[] = []): string {
  return clauses.reduce((sentence, clause) => {
    const wording = wordings.get(clause.code)
    return wording ? sentence.replace(clause.text, () => wording(clause.fields)) : sentence
  }, text ?? '')
}

function notCopied(singular: string, plural = `${singular}s`): Wording {
  return ({ n }) => `${n} ${Number(n) === 1 ? `${singular} is` : `${plural} are`} not copied.`
}
