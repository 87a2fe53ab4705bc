// Exports named addresses in the format of /etc/hosts.
import { addressesText, type Entry, publishedNameOf } from '../entry.js'
import type { ExportContext, Format } from '../format.js'
import { isHostsName, withoutFinalDot } from '../host-names.js'

export const hosts: Format = {
  mediaType: 'text/plain; charset=utf-8',
  extension: 'hosts',
  kinds: ['address', 'range'],
  isSingleVrf: true,
  open: context => ({
    head: '',
    write: entries => entries.map(entry => lineOf(entry, context)).join(''),
    end: '',
  }),
}

function lineOf(entry: Entry, { domain, warnings }: ExportContext): string {
  if (publishedNameOf(entry) === null) return ''
  const subject = addressesText(entry)
  if (entry.entry === 'range') return `# ${warnings.add('run', subject)}\n`
  const name = withoutFinalDot(String(entry.hostname))
  // The fully qualified name comes first, as resolvers expect.
  const names = domain === null || name.includes('.') ? [name] : [`${name}.${domain}`, name]
  const [good, bad] = [names.filter(isHostsName), names.find(one => !isHostsName(one))]
  const comment = bad === undefined ? '' : `# ${warnings.add('bad-name', subject, bad)}\n`
  return good.length === 0 ? comment : `${comment}${subject}\t${good.join('\t')}\n`
}
