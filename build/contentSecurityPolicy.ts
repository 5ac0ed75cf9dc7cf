// Build plugin that puts the Content Security Policy in a meta tag, so that it applies on any host. It allows only
// scripts from the same origin and the inline scripts of index.html. It is off in development, where Vite needs a
// looser policy.
import { createHash } from 'node:crypto'
import type { Plugin } from 'vite'

export function contentSecurityPolicy(): Plugin {
  return {
    name: 'content-security-policy',
    apply: 'build',
    transformIndexHtml: {
      order: 'post',
      handler: (html) => [
        {
          tag: 'meta',
          attrs: { 'http-equiv': 'Content-Security-Policy', content: policyFor(html) },
          injectTo: 'head-prepend',
        },
      ],
    },
  }
}

export function policyFor(html: string): string {
  return [
    "default-src 'none'",
    `script-src 'self' ${inlineScriptHashes(html).join(' ')}`,
    "worker-src 'self'",
    "connect-src 'self'",
    // The next three directives allow `data:` URLs and inline styles, because the PNG export loads the stage as an
    // image with its styles and font inlined.
    "img-src 'self' data:",
    "style-src 'self' 'unsafe-inline'",
    "font-src 'self' data:",
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ')
}

/**
 * Returns the hash of each inline script. Line endings are normalised first, as browsers do before they hash a script.
 */
export function inlineScriptHashes(html: string): string[] {
  const scripts = html.replace(/\r\n?/g, '\n').matchAll(/<script>(.*?)<\/script>/gs)
  return [...scripts].map(([, text]) => `'sha256-${createHash('sha256').update(`${text}`).digest('base64')}'`)
}
