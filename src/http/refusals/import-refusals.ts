// Status and messages for each refusal (rejected command) about file imports.

import type { ImportState } from '../../ledger/index.js'
import { wholeSeconds } from '../answer/timestamps.js'
import type { Refusals } from './refusal-table.js'

const statePhrases: { readonly [State in ImportState]: string } = {
  filling: 'is still being read',
  planned: 'has not been applied yet',
  applying: 'is being applied',
  applied: 'has already been applied',
  stopped: 'has stopped',
  undoing: 'is being undone',
  undone: 'was undone',
}

const removalObstacles = {
  source: 'is listed by another source',
  holder: 'has a holder',
  dhcp: 'may be in use by a DHCP client',
  facet: 'is a pool or a region',
}

export const importRefusals = {
  'import-not-found': {
    status: 404,
    english: ({ uid }) => `There is no import ${uid}; send the file again.`,
    chinese: '导入不存在，请重新上传文件',
  },
  'import-state': {
    status: 409,
    english: ({ uid, state }) => `Import ${uid} ${statePhrases[state]}.`,
    chinese: '该导入当前状态不允许此操作',
    fields: ({ state }) => ({ state }),
  },
  'too-many-imports': {
    status: 409,
    english: ({ max }) => `${max} imports are under way; wait until one has ended.`,
    chinese: '正在进行的导入过多，请稍后再试',
  },
  'imports-too-large': {
    status: 409,
    english: ({ maxMib }) =>
      `Stored imports would take more than ${maxMib} MiB; wait until those under way have ended, or delete one.`,
    chinese: '已保存的导入占用空间过大，请稍后再试或删除其中一项',
  },
  'source-not-found': {
    status: 404,
    english: ({ name }) => `There is no source ${name}.`,
    chinese: '导入来源不存在',
  },
  'source-not-yours': {
    status: 403,
    english: ({ name }) =>
      `The source ${name} belongs to another user; only its owner or an admin may use it.`,
    chinese: '该导入来源属于其他用户，只有其所有者或管理员可以使用',
  },
  'source-changed': {
    status: 409,
    english: ({ name }) =>
      `The source ${name} has run or was forgotten since this preview was made; send the listing again.`,
    chinese: '预览生成后，该导入来源已再次运行或已被移除，请重新上传',
  },
  'source-running': {
    status: 409,
    english: ({ name, uid }) =>
      `Import ${uid} of the source ${name} is being applied or undone; wait until it has ended.`,
    chinese: '该导入来源有正在进行的导入，请稍后再试',
  },
  'too-many-sources': {
    status: 409,
    english: ({ max }) => `There are already ${max} sources; forget one that is no longer used.`,
    chinese: '导入来源数量已达上限',
  },
  'source-cannot-hand-over': {
    status: 409,
    english: ({ what }) =>
      `The other source no longer lists ${what}, so it was not handed over. Run this source again.`,
    chinese: '另一个导入来源已不再列出该条目，因此未移交',
  },
  'not-owned-by-source': {
    status: 409,
    english: ({ name, what }) => `The source ${name} does not own ${what}, so it cannot change it.`,
    chinese: '该条目不属于此导入来源，无法更改',
  },
  'source-awaits-lease': {
    status: 409,
    english: ({ ip, mac, until }) =>
      `The DHCP client ${mac} may use ${ip} until ${wholeSeconds(until)}, so the source cannot give the address to another row yet. If the listing swaps running hosts, move one of them to a free address first.`,
    chinese: '原 DHCP 客户端仍可使用该地址，导入来源暂时无法将其分配给其他条目',
    fields: ({ ip, mac, until }) => ({ ip, mac_address: mac, until: wholeSeconds(until) }),
  },
  'source-cannot-take': {
    status: 409,
    english: ({ what, why }) =>
      why === 'source'
        ? `${what} belongs to another source, so it cannot be adopted.`
        : `${what} is managed by a holder, a DHCP client, a scan or another import, so it cannot be adopted.`,
    chinese: '该条目已由其他来源或持有者管理，无法接管',
  },
  'source-cannot-remove': {
    status: 409,
    english: ({ what, why, taken = 'an entry' }) =>
      why === 'contents'
        ? `${what} stays, because it contains ${taken}, which the source does not own.`
        : `${what} stays, because it ${removalObstacles[why]}.`,
    chinese: '该条目仍在使用，导入来源无法删除',
  },
} satisfies Refusals
