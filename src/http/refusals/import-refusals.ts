// Status and messages for each refusal (rejected command) about file imports.
import type { ImportState } from '../../ledger/index.js'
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
} satisfies Refusals
