// Reads the value of one option according to its type.
import { parse, parseDocument } from 'yaml'
import { parseExemption } from './no-proxy.js'
import type { OptionSpec } from './option-table.js'
import { hideProxyCredentials, parseProxyUrl } from './proxy-url.js'
import {
  ConfigError,
  formatDuration,
  formatSize,
  parseDuration,
  parseHostName,
  parseHostPort,
  parseNodes,
  parseOrigin,
  parseRange,
  parseSize,
} from './values.js'

/** @param source where the value was written, for the error @throws ConfigError */
export function parseOption(spec: OptionSpec, value: unknown, source: string): unknown {
  if (value === null) return null
  const refuse = (expected: string): never => {
    throw new ConfigError(`${source} must be ${expected}, not ${JSON.stringify(value)}`)
  }
  switch (spec.type) {
    case 'integer': {
      const number = typeof value === 'string' && /^\d+$/.test(value) ? Number(value) : value
      if (!Number.isSafeInteger(number)) return refuse(wholeNumberIn(spec))
      return checkBounds(spec, number as number, refuse)
    }
    case 'duration':
      return checkBounds(
        spec,
        parseDuration(String(value)) ?? refuse('a duration such as 500ms, 10s or 24h'),
        refuse,
      )
    case 'bytes':
      return checkBounds(
        spec,
        parseSize(String(value)) ?? refuse('a size such as 64KiB or 1MiB'),
        refuse,
      )
    case 'flag':
      if (value === true || value === 'true' || value === '1') return true
      if (value === false || value === 'false' || value === '0') return false
      return refuse('true or false')
    case 'addresses':
      return toList(value).map(text => parseHostPort(text) ?? refuse('HOST:PORT'))
    case 'origins':
      return toList(value).map(
        text => parseOrigin(text) ?? refuse('origins such as https://ipam.example.com, or *'),
      )
    case 'names':
      return toList(value).map(
        text => parseHostName(text) ?? refuse('host names such as ipam.example.com'),
      )
    case 'ranges':
      return toList(value).map(
        text => parseRange(text) ?? refuse('addresses or CIDRs such as 10.0.0.5 or 10.0.0.0/24'),
      )
    case 'proxy':
      return parseProxyUrl(value, source)
    case 'destinations':
      return parseDestinations(value, source)
    case 'texts':
      return toList(value)
        .map(text => text.trim())
        .filter(text => text !== '')
    case 'nodes':
      return parseNodes(fromYaml(value, refuse))
    case 'objects': {
      const list = fromYaml(value, refuse)
      return Array.isArray(list) && list.every(isMapping) ? list : refuse('a list of mappings')
    }
    case 'text': {
      const text = String(value)
      if (spec.oneOf !== undefined && !spec.oneOf.includes(text))
        return refuse(spec.oneOf.join(' or '))
      return text
    }
  }
}

/** Other programs also accept spaces between the entries of NO_PROXY, and people copy its value. */
function parseDestinations(value: unknown, source: string): string[] {
  const entries = toList(value).flatMap(text => text.match(/[^\s,]+/g) ?? [])
  const invalid = entries.find(entry => parseExemption(entry) === null)
  if (invalid === undefined) return entries
  throw new ConfigError(
    `${source} must be domains, addresses or CIDRs such as example.com, example.com:8443 or 10.0.0.0/8, not ${JSON.stringify(hideProxyCredentials(invalid))}`,
  )
}

/** A variable holds a list of mappings as YAML text. */
function fromYaml(value: unknown, refuse: (expected: string) => never): unknown {
  if (typeof value !== 'string') return value
  return parseDocument(value).errors.length > 0 ? refuse('a list in YAML') : parse(value)
}

function isMapping(value: unknown): boolean {
  return typeof value === 'object' && value !== null && !Array.isArray(value)
}

/** Accepts a YAML list or a comma-separated string. */
function toList(value: unknown): string[] {
  return Array.isArray(value) ? value.map(String) : String(value).split(',')
}

function wholeNumberIn({ min = 0, max }: OptionSpec): string {
  return max === undefined
    ? `a whole number of ${min} or more`
    : `a whole number from ${min} to ${max}`
}

function checkBounds(spec: OptionSpec, value: number, refuse: (expected: string) => never): number {
  if (spec.min !== undefined && value < spec.min)
    return refuse(`at least ${formatValue(spec, spec.min)}`)
  if (spec.max !== undefined && value > spec.max)
    return refuse(`at most ${formatValue(spec, spec.max)}`)
  return value
}

/** Formats a value in the syntax of the configuration file. */
export function formatValue({ type }: OptionSpec, value: number): string {
  if (type === 'duration') return formatDuration(value)
  return type === 'bytes' ? formatSize(value) : String(value)
}
