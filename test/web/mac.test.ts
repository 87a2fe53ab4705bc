// The DHCP page finds a MAC in whatever is pasted.
import { t } from '../support/tap.js'
import { importWebModule } from './module.js'

type Finder = (text: string) => string | null
const { macIn, hostnameIn } = await importWebModule<{ macIn: Finder; hostnameIn: Finder }>(
  'dhcp/mac.ts',
)

t.test('every usual notation gives the same MAC', async t => {
  for (const text of [
    '02:0b:cc:dd:ee:0f',
    ' 02-0B-CC-DD-EE-0F\n',
    '020b.ccdd.ee0f',
    '020b-ccdd-ee0f',
    '020BCCDDEE0F',
    '02 0b cc dd ee 0f',
    '2:b:cc:dd:ee:f',
    '02：0b：cc：dd：ee：0f',
    'MAC:02:0b:cc:dd:ee:0f',
    'link/ether 02:0b:cc:dd:ee:0f brd ff:ff:ff:ff:ff:ff',
  ])
    t.equal(macIn(text), '02:0b:cc:dd:ee:0f', text)
})

t.test('anything else gives none', async t => {
  for (const text of ['', 'laptop', '02:0b:cc', '01:02:0b:cc:dd:ee:0f', '192.168.100.200'])
    t.equal(macIn(text), null, text)
})

t.test('a host name is told from a MAC, whole or mistyped', async t => {
  for (const text of ['laptop-1', 'db-01', 'cafe', 'Laptop.example.com'])
    t.equal(hostnameIn(` ${text} `), text)
  for (const text of ['', '020BCCDDEE0F', '02:0b:cc', '020b.ccdd', '02-0B-CC-DD', 'x'.repeat(256)])
    t.equal(hostnameIn(text), null, text)
})
