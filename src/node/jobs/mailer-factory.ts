// Opens mailers with the node's configuration, for the leader's mail job and for test mails.
import { type Mailer, type MailServer, openMailer } from '../../effects/index.js'
import type { NodeResources } from '../node-resources.js'
import { passwordNeedsTls } from './mail-password.js'

const PLAINTEXT_PASSWORD_WARNING =
  'the mail server offers no TLS: its password was sent unencrypted; set alerts.smtp_tls: required to prevent this'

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
    })
}
