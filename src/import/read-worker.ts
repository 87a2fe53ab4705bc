// The child process in which the files of an import are parsed.

import { parentPort, workerData } from 'node:worker_threads'
import { type ReadQuestion, type ReadWork, readerOf } from './upload-reader.js'

const answer = readerOf(workerData as ReadWork)
parentPort?.on('message', (question: ReadQuestion) => parentPort?.postMessage(answer(question)))
