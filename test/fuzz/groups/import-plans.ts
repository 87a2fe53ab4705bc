// The import formats that are not a DHCP or DNS server's files: tables, workbooks, JSON, YAML, XML, SQL dumps and the
// output of commands, with the detection of encodings and formats.
import { csvText } from '../../../src/export/index.js'
import { addressList } from '../../../src/import/formats/address-list.js'
import { ansibleInventory } from '../../../src/import/formats/ansible.js'
import { awsSubnets } from '../../../src/import/formats/aws.js'
import { azureNetworks } from '../../../src/import/formats/azure.js'
import { ownJson } from '../../../src/import/formats/ipam-export.js'
import { json } from '../../../src/import/formats/json.js'
import { neighborTable } from '../../../src/import/formats/neighbors.js'
import { netboxApi } from '../../../src/import/formats/netbox/netbox.js'
import { nmapGreppable, nmapNormal, nmapXml } from '../../../src/import/formats/nmap.js'
import { phpipamDump } from '../../../src/import/formats/phpipam-dump.js'
import { yaml } from '../../../src/import/formats/yaml.js'
import { readWorkbook } from '../../../src/import/tables/workbook.js'
import { checkRow } from '../import-plans/check-row.js'
import { jsonDocuments, ownEntries } from '../import-plans/json-seeds.js'
import { csvTables, textFiles } from '../import-plans/text-seeds.js'
import { AS_CELLS, AS_SHEET, sheetXmlOf, wrapInWorkbook } from '../import-plans/workbooks.js'
import { importTarget } from '../support/import-target.js'
import type { FuzzTarget } from '../target.js'

const keywords: readonly string[] = [
  ...'null true [] {} "" -1 1e99 0.5 "a": __proto__ constructor "toString":1,'.split(' '),
  ...'0.0.0.0 255.255.255.255 :: ::ffff:10.0.0.1 ffff:ffff:: /0 /31 /32 /127 /128 /999'.split(' '),
  ...'10.0.0.0/24 10.0.0.5 2001:db8::/64 255.255.255.0 .255 9999-12-31 4095 4294967296'.split(' '),
  ...'IP Subnet Mask Start End Gateway VLAN VRF RD ASN MAC Status Type Expires Tags'.split(' '),
  ...'Host VM DNS Role Site Owner Interface entry DHCP free reserved gateway Total'.split(' '),
  ...'t="b" t="d" t="e" t="s" s="1" colspan="9" rowspan="9" &a *a <<: --- |---| ```'.split(' '),
  '\n@@@ b\n',
  '\ufeff',
  '１',
  '–',
]

const typedCells = 'IP,Name,Expires,VLAN\n5,true,@70000,30\n0.1,@1,@70000.5,1e3\n10.0.7.9,a,,'
const merges = '<mergeCells><mergeCell ref="B2:B4"/><mergeCell ref="C3:C4"/></mergeCells>'

export function createTarget(): FuzzTarget {
  // The workbook library is loaded on first use, which would count as a slow input.
  const workbook = wrapInWorkbook(Buffer.from(AS_CELLS + typedCells))
  readWorkbook(workbook)
  const ownTables = ownEntries.map(ownCsvOf)
  const { aws, azure } = jsonDocuments
  return importTarget({
    formats: [
      netboxApi,
      ownJson,
      nmapXml,
      awsSubnets,
      azureNetworks,
      json,
      phpipamDump,
      nmapNormal,
      nmapGreppable,
      ansibleInventory,
      neighborTable,
      addressList,
      yaml,
    ],
    seeds: [
      ...textFiles,
      ...ownTables,
      ...Object.values(jsonDocuments).map(document => JSON.stringify(document)),
      ...[typedCells, csvTables[0], ownTables[0]].map(csv => AS_CELLS + csv),
      `${AS_SHEET}<dimension ref="A1:D4"/>${sheetXmlOf(typedCells)}${merges}`,
      workbook,
      Buffer.from('\ufeffIP\tName\r\n10.0.0.5\tBüro', 'utf16le'),
      Buffer.from('IP;Name\n10.0.0.5;Büro', 'latin1'),
      `${JSON.stringify(aws)}\n@@@ b\n{"Subnets": []}`,
      `${JSON.stringify(azure)}\n@@@ b\n[]`,
      'IP,Name\n10.0.0.5,a\n@@@ b\nName,IP,Room\nb,10.0.0.6,1',
    ],
    keywords,
    inputBytesMax: 4096,
    otherChoices: {
      source: 'cloud',
      dayOrder: 'month-first',
      columns: { Comment: 'field', MAC: 'none', 'column 2': 'network' },
      cells: [{ sheet: null, row: 3, column: 'IP', text: '10.0.0.99' }],
    },
    wrap: wrapInWorkbook,
    checkRow,
  })
}

function ownCsvOf(entries: readonly object[]): string {
  const columns = [...new Set(['entry', 'vrf', ...entries.flatMap(Object.keys)])]
  const rows = entries.map(entry => {
    const values = new Map(Object.entries(entry))
    return columns
      .map(column => values.get(column) ?? '')
      .map(value => (typeof value === 'object' ? JSON.stringify(value) : String(value)))
  })
  return csvText([columns, ...rows])
}
