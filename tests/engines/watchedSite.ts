// WebKit prints no console message while it is automated, so the tested copy of the site records its own errors.
import { cpSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

/** They are kept in `sessionStorage`, which outlasts the page. A worker's console is not seen. */
const WATCH_ERRORS = `{
  const record = (message) => {
    sessionStorage.testErrors = JSON.stringify([...JSON.parse(sessionStorage.testErrors ?? '[]'), String(message)])
  }
  for (const level of ['error', 'warn']) {
    const print = console[level]
    console[level] = (...parts) => {
      record(parts.join(' '))
      print(...parts)
    }
  }
  addEventListener('error', ({ message }) => record(message))
  addEventListener('unhandledrejection', ({ reason }) => record(reason))
  addEventListener('securitypolicyviolation', (event) => record(event.violatedDirective + ' ' + event.blockedURI))
}`

/** A WebDriver script that returns the recorded errors, and forgets them. */
export const TAKE_ERRORS = `const errors = JSON.parse(sessionStorage.testErrors ?? '[]')
  delete sessionStorage.testErrors
  return errors`

/** For each way in which a page can fail, a script that does so. Its name is also its message. */
export const FAILING_SCRIPTS = {
  logged: `console.error('logged')`,
  thrown: `throw new Error('thrown')`,
  rejected: `Promise.reject(new Error('rejected'))`,
}

/** Returns a temporary copy of the site, whose page watches for errors before it runs anything else. */
export function copyWatchedSite(site: string): string {
  const copy = mkdtempSync(join(tmpdir(), 'faultline-site-'))
  // Without share/, a test can tell that the service worker answers a shared link.
  cpSync(site, copy, { recursive: true, filter: (path) => path !== join(site, 'share') })
  for (const [name, script] of Object.entries({ watchErrors: WATCH_ERRORS, ...FAILING_SCRIPTS }))
    writeFileSync(join(copy, `${name}.js`), script)
  const page = join(copy, 'index.html')
  writeFileSync(page, readFileSync(page, 'utf8').replace('<script', '<script src="./watchErrors.js"></script><script'))
  return copy
}
