// The flag --option, which changes one DHCP option and keeps the others.
import { Option } from 'commander'
import {
  asReason,
  codeOfOption,
  OPTION_TYPES,
  type RawOption,
  readOption,
  whyNotCode,
} from '../../../lib/index.js'
import { refuseArgument } from '../../parse.js'

/** Without `hex`, the option is removed. */
export type OptionChange = { readonly code: number; readonly hex?: string }

export function optionFlag(): Option {
  const help = `set another DHCP option, as NAME=VALUE or CODE:TYPE=VALUE (${OPTION_TYPES}); NAME= or CODE= removes it (repeatable)`
  return new Option('--option <option>', help).argParser(
    (text, earlier: readonly OptionChange[] = []) => [...earlier, parseChange(text)],
  )
}

function parseChange(text: string): OptionChange {
  const [, key = '', type, value = ''] =
    /^([^:=]+)(?::([^=]+))?=(.*)$/s.exec(text) ??
    refuseArgument('An option like mtu=1400 or 224:text=hello is needed.')
  const code = codeOfOption(key)
  if (code !== null && whyNotCode(code) === null && type === undefined && value === '')
    return { code }
  const given = {
    ...(/^\d+$/.test(key) ? { code: Number(key) } : { name: key }),
    ...(type && { type }),
    value,
  }
  return readOption(given, (part, reason) => {
    const example =
      part === 'value' || (code !== null && whyNotCode(code)) ? '' : ' For example: 224:text=hello'
    return refuseArgument(`Its ${part} is refused: ${asReason(reason).text}.${example}`)
  })
}

/** Returns only the code and hex of each option, which define it completely. */
export function changedOptions(
  options: readonly RawOption[],
  changes: readonly OptionChange[],
): RawOption[] {
  const byCode = new Map([...options, ...changes].map(({ code, hex }) => [code, hex]))
  return [...byCode].flatMap(([code, hex]) => (hex === undefined ? [] : { code, hex }))
}
