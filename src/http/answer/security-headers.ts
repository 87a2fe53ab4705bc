// helmet's security headers, computed once for API responses and once for pages.
import helmet from 'helmet'

type HelmetOptions = NonNullable<Parameters<typeof helmet>[0]>

/** Headers that are not sent. HSTS is left to the TLS terminator; the others only matter to old browsers. */
const disabled: HelmetOptions = {
  strictTransportSecurity: false,
  originAgentCluster: false,
  xDnsPrefetchControl: false,
  xDownloadOptions: false,
  xFrameOptions: false,
  xPermittedCrossDomainPolicies: false,
  xXssProtection: false,
}

/** For JSON responses, which must not be executed, framed or embedded. */
export function apiHeaders(): string[] {
  return helmetHeaders({
    ...disabled,
    contentSecurityPolicy: {
      useDefaults: false,
      directives: { defaultSrc: ["'none'"], frameAncestors: ["'none'"] },
    },
    crossOriginOpenerPolicy: false,
  })
}

/** For pages: same-origin scripts, styles and requests only, plus inline styles for Swagger UI and the console. */
export function pageHeaders(): string[] {
  return helmetHeaders({
    ...disabled,
    contentSecurityPolicy: {
      useDefaults: false,
      directives: {
        defaultSrc: ["'none'"],
        scriptSrc: ["'self'"],
        styleSrc: ["'self'", "'unsafe-inline'"],
        imgSrc: ["'self'", 'data:'],
        fontSrc: ["'self'", 'data:'],
        connectSrc: ["'self'"],
        baseUri: ["'self'"],
        formAction: ["'self'"],
        frameAncestors: ["'none'"],
      },
    },
  })
}

/** Runs the middleware against a fake response. @returns the headers it set, as a flat name/value list */
function helmetHeaders(options: HelmetOptions): string[] {
  const headers: string[] = []
  const response = {
    setHeader: (name: string, value: string) => headers.push(name, value),
    removeHeader: () => undefined,
  }
  type Middleware = ReturnType<typeof helmet>
  const request = {} as Parameters<Middleware>[0]
  helmet(options)(request, response as unknown as Parameters<Middleware>[1], error => {
    if (error !== undefined) throw error
  })
  return headers
}
