// Passwords, tokens, permissions, encrypted values.
export type { AccessClaims, AccessFailure, TrustedIssuer } from './access-claims.js'
export type { AccessTokenRequest, IssuedToken } from './access-token.js'
export { ACCESS_TTL_SECONDS, issueAccessToken, verifyAccessToken } from './access-token.js'
export { isAddressAllowed } from './address-limits.js'
export type { MadeApiToken } from './api-token.js'
export { API_TOKEN_PREFIX, hashApiToken, isApiTokenText, makeApiToken } from './api-token.js'
export type { Argon2, Argon2Parameters } from './argon2.js'
export { argon2Defaults, nativeArgon2 } from './argon2.js'
export type {
  Authenticated,
  AuthenticationFailure,
  Bearer,
  IdentityView,
  PrincipalWithoutPermission,
} from './authenticate.js'
export { authenticate, BEARER_CHARS_MAX } from './authenticate.js'
export type { Timer } from './concurrency-limiter.js'
export { TooBusyError } from './concurrency-limiter.js'
export type { FirstAdminPassword, FirstAdminSources } from './first-admin.js'
export {
  FIRST_ADMIN_NAME,
  FIRST_ADMIN_VARIABLE,
  FirstAdminError,
  firstAdminPassword,
} from './first-admin.js'
export type { KeysSource } from './issuer-keys.js'
export { KeyRing } from './key-ring.js'
export type { PasswordHasherOptions } from './password-hasher.js'
export { PasswordHasher, passwordHasherDefaults } from './password-hasher.js'
export type { PasswordProblem } from './password-rules.js'
export {
  findPasswordProblem,
  PASSWORD_CHARS_MAX,
  PASSWORD_CHARS_MIN,
  passwordProblemMessages,
} from './password-rules.js'
export type { OfficeFunction } from './permissions.js'
export { officePermissions, permits } from './permissions.js'
export { LdapDirectory } from './providers/ldap-directory.js'
export type { OidcChecks } from './providers/oidc-provider.js'
export { OidcProvider } from './providers/oidc-provider.js'
export type { Person, ProviderFault } from './providers/person.js'
export { ProviderError } from './providers/person.js'
export type { RandomBytes } from './random.js'
export { randomText, systemRandom } from './random.js'
export {
  fingerprintOfSecret,
  Sealer,
  SMTP_PASSWORD_PURPOSE,
  signingKeyPurpose,
  TSIG_SECRET_PURPOSE,
  WEBHOOK_SECRET_PURPOSE,
} from './sealer.js'
export { sha256 } from './sha256.js'
export { makeSigningKey, newestKey } from './signing-key.js'
export { VERIFIED_TOKENS_MAX, VerifiedTokens } from './verified-tokens.js'
export { type WorkloadRefusal, Workloads } from './workloads.js'
