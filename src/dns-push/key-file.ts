// Reads the TSIG key with which queries are signed. A server with views may choose the view by the key, so an unsigned
// query could be answered from another view than the one that gets the updates.
import { readFile } from 'node:fs/promises'
import { signingAlgorithmOf, type TsigKey } from '../dns/messages/index.js'
import { PushError } from './errors.js'

export type QueryKey = TsigKey & { readonly algorithm: Buffer }

/** A quoted text, a comment or a word of BIND's configuration language. */
const TOKEN = /"([^"]*)"|\/\*[\s\S]*?\*\/|(?:#|\/\/).*|([^\s"{};#]+)/g
const KEY_NAME = /^(?=.{1,253}$)[^.\\]{1,63}(\.[^.\\]{1,63})*$/

const TSIG_CAUSES: { readonly [error: string]: string } = {
  BADKEY: "it does not know the key's name or algorithm",
  BADSIG: "the key's secret is wrong",
  BADTIME: 'the clocks of this machine and of the server differ too much',
}

/** @throws PushError, which never quotes the file */
export async function readKeyFile(path: string): Promise<QueryKey> {
  const text = await readFile(path, 'utf8').catch((error: Error) => {
    throw new PushError(`cannot read the key file: ${error.message}`)
  })
  const words = [...text.matchAll(TOKEN)].flatMap(([, quoted, word]) => quoted ?? word ?? [])
  const [statement = '', keyName = '', ...settings] = words
  const settingOf = (wanted: string): string => {
    const at = settings.findIndex((word, index) => index % 2 === 0 && word.toLowerCase() === wanted)
    return at < 0 ? '' : (settings[at + 1] ?? '')
  }
  const name = keyName.toLowerCase().replace(/\.$/, '')
  const algorithm = signingAlgorithmOf(settingOf('algorithm'))
  const secret = Buffer.from(settingOf('secret'), 'base64')
  const isOneKey = statement.toLowerCase() === 'key' && settings.length === 4
  if (!isOneKey || !KEY_NAME.test(name) || algorithm === null || secret.length === 0)
    throw unusableKeyFile(path)
  return { name, algorithm, secret }
}

export function unusableKeyFile(path: string): PushError {
  return new PushError(
    `cannot use the key file ${path}. It must hold one key statement, as tsig-keygen prints it`,
  )
}

/** It stops the command, because the signature would fail for every name. */
export function rejectedSignature(server: string, tsigError: string): PushError {
  const cause = TSIG_CAUSES[tsigError] ?? 'the signature is not acceptable'
  return new PushError(`${server} rejected the TSIG signature: ${cause} (${tsigError})`)
}
