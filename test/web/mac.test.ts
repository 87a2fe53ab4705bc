// The DHCP page finds a MAC in whatever is pasted.
import t from 'tap'
import { importWebModule } from './module.js'

const { macIn } = await importWebModule<{ macIn(text: string): string | null }>('dhcp/mac.ts')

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
