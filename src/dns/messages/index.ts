// The parts of DNS messages that dns-packet lacks. The DNS server and the DNS push both use them.
export { Cursor, nameOfWire } from './cursor.js'
export {
  answerSigner,
  errorSigner,
  hasImpossibleMac,
  hasKnownAlgorithm,
  type Sign,
  signingAlgorithmOf,
  signRequest,
  type TsigError,
  type TsigKey,
  tsigErrorNameOf,
  tsigErrorOf,
} from './tsig.js'
export { HEADER_BYTES, readTsig, type Signed } from './tsig-record.js'
