// Opens mailers with the node's configuration, for the leader's mail job and for test mails.
import { hostname } from 'node:os'
import { publicHosts } from '../../config/index.js'
import { type Mailer, type MailServer, openMailer } from '../../effects/index.js'
import type { NodeResources } from '../node-resources.js'
import { passwordNeedsTls } from './mail-password.js'

const PLAINTEXT_PASSWORD_WARNING =
  'the mail server offers no TLS: its password was sent unencrypted; set alerts.smtp_tls: required to prevent this'
const FALLBACK_SENDER_NOTICE =
  'the mail server refused the default sender, so mail is sent from smtp_user; set smtp_from to choose the sender'

export function mailerFactory({
  config,
  state,
  log,
}: NodeResources): (server: MailServer) => Mailer {
  return server =>
    openMailer(server, {
      needsTls: passwordNeedsTls(config, state.store),
      onPlaintextLogin: () =>
        log.warn({ host: server.host, port: server.port }, PLAINTEXT_PASSWORD_WARNING),
      onFallbackSender: ({ reason }) => log.info({ reason }, FALLBACK_SENDER_NOTICE),
      hostNames: [hostname(), ...publicHosts(config)],
    })
}
