// Last octets in a table of conventions are reserved only if they belong to one network.
import { t } from '../../support/tap.js'
import { parseImportFile } from '../read.js'

const subnets = '| Subnet | Name |\n|---|---|\n| 10.5.10.0/24 | a |\n| 10.5.20.0/24 | b |\n\n'
const octets = '| Range | Use |\n|---|---|\n| .2 – .49 | Static |\n'
const read = (above: string) => parseImportFile(Buffer.from(above + octets))

t.test('last octets that fit several networks are only named in a note', async t => {
  for (const above of [
    `The office uses 10.5.0.0/16.\n\n${subnets}`,
    `${subnets}In each subnet of 10.5.0.0/16:\n\n`,
    `The servers are in 10.5.10.0/24.\n\n${subnets}`,
    `${subnets}In 10.5.10.0/24 and 10.5.20.0/24:\n\n`,
  ]) {
    const { mentioned, notes } = read(above)
    t.same(mentioned, [], above)
    t.match(notes.join('\n'), /cannot be tied to one network: \.2 – \.49\./)
  }
})

t.test('a title with one subnet places them', async t => {
  const { mentioned } = read(`${subnets}Within 10.5.0.0/16, in 10.5.20.0/24:\n\n`)
  t.match(mentioned, [{ first: '10.5.20.2', last: '10.5.20.49' }])
})
