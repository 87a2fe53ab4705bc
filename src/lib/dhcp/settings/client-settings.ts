// The settings that say what a client is told. A scope has them, and so may a rule and a static address.
import { bootFiles } from './boot.js'
import {
  leaseTime,
  oneOrNone,
  onOrOff,
  router,
  routes,
  SETTINGS_VERSION,
  several,
} from './forms.js'
import { optionCodes, rawOptions } from './option-forms.js'
import type { Setting } from './setting.js'

/** The order is that of the log and of the stored JSON: add new ones at the end, here and in table.ts. */
export const ofClients = {
  leaseSeconds: {
    name: 'lease_time',
    description: 'Seconds, from 2 minutes to 365 days; default 12 hours.',
    ...leaseTime(12 * 3600, {
      usage: '--lease-time <time>',
      help: 'such as 30m, 12h (the default) or 7d',
    }),
  },
  dnsServers: {
    name: 'dns_servers',
    description: 'Option 6.',
    ...several('address', { usage: '--dns <addresses>', help: 'DNS servers' }),
  },
  domain: {
    name: 'domain',
    description: 'Option 15: a domain, or any other text, such as several with spaces between.',
    ...oneOrNone('domain', { usage: '--domain <name>', help: "the clients' domain" }),
  },
  ntpServers: {
    name: 'ntp_servers',
    description: 'Option 42.',
    ...several('address', { usage: '--ntp <addresses>', help: 'NTP servers' }),
  },
  search: {
    name: 'search',
    description: 'Option 119.',
    ...several('dnsName', { usage: '--search <names>', help: 'domains to search' }),
  },
  routes: {
    name: 'routes',
    description: 'Option 121.',
    ...routes({ usage: '--routes <routes>', help: 'such as 10.8.0.0/16=10.0.0.2' }),
  },
  options: {
    name: 'options',
    description:
      'Any other option: by name and value, by code, type and value, or by code and hex. All that is given of one must agree.',
    ...rawOptions({
      usage: '--options <options>',
      help: 'all other options at once, as CODE=HEX: 26=05dc',
    }),
  },
  boot: {
    name: 'boot',
    description:
      "The TFTP server's address, and the file for each kind of client: http is for UEFI's HTTP boot, and file for any client that no other fits. These two keep their values when omitted, unless boot is null.",
    ...bootFiles({
      server: 'the TFTP server for network boot',
      bios: 'the file for BIOS clients',
      uefi: 'the file for x86-64 UEFI clients',
      arm64: 'the file for ARM64 UEFI clients',
      ipxe: 'the file or URL for clients that run iPXE',
      http: "the URL for UEFI's HTTP boot",
      file: 'the file for any client that no other fits',
    }),
  },
  router: {
    name: 'router',
    description:
      "Option 3: an address in the network, or none; null for the network's gateway. Keeps its value when omitted.",
    added: { version: SETTINGS_VERSION, absent: '' },
    ...router({
      usage: '--router <address>',
      help: "sent in place of the network's gateway, or none",
    }),
  },
  sendHostname: {
    name: 'send_hostname',
    description: 'Tell a static address its host name, as option 12. Keeps its value when omitted.',
    added: { version: SETTINGS_VERSION, absent: false },
    ...onOrOff(false, {
      usage: '--send-hostname',
      help: 'send the host name to clients with a static address',
    }),
    line: { label: 'host name', text: isSent => (isSent ? 'sent' : '') },
  },
  alwaysSend: {
    name: 'always_send',
    description:
      'Options that also go to clients that do not ask for them. Keeps its value when omitted.',
    added: { version: SETTINGS_VERSION, absent: [] },
    ...optionCodes({
      usage: '--always-send <options>',
      help: 'options to send even if the client does not request them, such as 26,wpad',
    }),
  },
} satisfies Record<string, Setting<unknown>>
