// Worker thread that builds one workbook.
import { parentPort, workerData } from 'node:worker_threads'
import workbooks from 'node-xlsx'
import type { Sheet } from './workbook.js'

const sheets = workerData as readonly Sheet[]
const workbook = workbooks.build(
  sheets.map(({ name, rows }) => ({ name, data: rows as unknown[][], options: {} })),
)
parentPort?.postMessage(new Uint8Array(workbook))
