// The data of a LOC record (RFC 1876): 52 22 23 N 4 53 32 E -2m, then perhaps a size and two precisions.

import type { Part } from './parts.js'
import { type Bytes, bytesOfNumber, numberOfBytes } from './words.js'

const ANGLE = String.raw`(\d+)(?: ([0-5]?\d)(?: ([0-5]?\d(?:\.\d{1,3})?))?)?`
const METRES = String.raw`\d+(?:\.\d{1,2})?m?`
const LOCATION = new RegExp(`^${ANGLE} ([NS]) ${ANGLE} ([EW]) (-?${METRES})((?: ${METRES}){0,3})$`)
/** Angles are in thousandths of a second from this, and the altitude in centimetres from 100 km down. */
const [EQUATOR, DEGREE, GROUND] = [2 ** 31, 3_600_000, 10_000_000]
const DEFAULT_SIZES = ['1', '10000', '10']
const SIZE_MAX = 9e9

const centimetres = (metres: string): number => Math.round(Number.parseFloat(metres) * 100)

export const location: Part = {
  read(words) {
    const found = LOCATION.exec(words.join(' '))
    if (found === null) return null
    const given = (found[10] ?? '').split(' ').slice(1)
    const sizes = DEFAULT_SIZES.map((size, at) => centimetres(given[at] ?? size))
    const altitude = centimetres(found[9] ?? '') + GROUND
    const numbers = [readAngle(found.slice(1, 5)), readAngle(found.slice(5, 9)), altitude]
    if (sizes.some(size => size > SIZE_MAX) || numbers.some(n => n < 0 || n >= 2 ** 32)) return null
    // A size keeps its first digit, and a power of ten.
    const packed = sizes.map(String).map(size => Number(size[0]) * 16 + size.length - 1)
    return String.fromCharCode(0, ...packed) + numbers.map(n => bytesOfNumber(n, 4)).join('')
  },
  show(bytes) {
    if (bytes.length !== 16 || bytes[0] !== '\0') return null
    const words = [
      showAngle(bytes.slice(4, 8), 90, 'NS'),
      showAngle(bytes.slice(8, 12), 180, 'EW'),
      `${(numberOfBytes(bytes.slice(12)) - GROUND) / 100}m`,
      ...Array.from(bytes.slice(1, 4), byte => showSize(byte.charCodeAt(0))),
    ]
    return words.includes(null) ? null : words.join(' ')
  },
}

function readAngle([degrees, minutes = '0', seconds = '0', side]: readonly string[]): number {
  const angle = Math.round(((Number(degrees) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1000)
  return side === 'N' || side === 'E' ? EQUATOR + angle : EQUATOR - angle
}

function showAngle(bytes: Bytes, degreesMax: number, sides: string): string | null {
  const signed = numberOfBytes(bytes) - EQUATOR
  const angle = Math.abs(signed)
  const [degrees, minutes] = [Math.floor(angle / DEGREE), Math.floor(angle / 60_000) % 60]
  return angle > degreesMax * DEGREE
    ? null
    : `${degrees} ${minutes} ${(angle % 60_000) / 1000} ${sides[Number(signed < 0)]}`
}

function showSize(packed: number): string | null {
  const [digit, power] = [packed >> 4, packed & 15]
  const isValid = digit <= 9 && power <= 9 && (digit > 0 || power === 0)
  return isValid ? `${Number(`${digit}e${power}`) / 100}m` : null
}
