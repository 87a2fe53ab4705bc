// Loads and validates options from the file, the environment and the command line.

export {
  authorityEnds,
  earliestOfEachFile,
  type FindEnds,
  httpEnds,
  peerEnds,
  providerEnds,
} from './certificate-ends.js'
export type { AuthorityPaths, CertificatePaths, Certificates } from './certificates.js'
export { readAuthority, readCertificates } from './certificates.js'
export { chosenCoreAuth } from './core-auth.js'
export { editConfigText } from './edit-config.js'
export { formatEffectiveConfig } from './effective-config.js'
export { decodeTextFile } from './file-text.js'
export type { Config, ConfigSources, OptionValues } from './load.js'
export {
  DEFAULT_PORT,
  loadConfig,
  loadDataDirectory,
  loadGivenOptions,
  readPort,
  UnlistedNodeError,
} from './load.js'
export type { OptionKey, OptionSpec } from './option-table.js'
export { environmentName, optionTable } from './option-table.js'
export type { OutboundConfig } from './outbound-options.js'
export { ownCertificateFault } from './own-certificate-fault.js'
export { certifiedHostOf, type MemberAddresses, ownHosts, publicHosts } from './own-hosts.js'
export { optionsRefusedByPreviousRelease, type RefusedOption } from './refused-options.js'
export { readSecondSecret, readSecret, type SecretFiles, secretFilesOf } from './secret-file.js'
export type { HostPort, NodeSpec } from './values.js'
export {
  ConfigError,
  formatHostPort,
  isLoopbackHost,
  parseHostName,
  parseHostPort,
} from './values.js'
