// The public addresses of the site and of its repository. A build needs neither.
import manifest from '../package.json' with { type: 'json' }
import { SITE_VARIABLE } from './sourceHash.mjs'

/** Each address is null if it is not given. Throws if one is invalid. */
export function readAddresses(): { readonly site: string | null; readonly repository: string | null } {
  return {
    site: parseSiteAddress(process.env[SITE_VARIABLE]),
    repository: parseRepositoryAddress(Reflect.get(manifest, 'repository')),
  }
}

/** Returns the page of the repository that package.json names, without a final slash. */
export function parseRepositoryAddress(field?: string | { readonly url?: string }): string | null {
  if (field === undefined) return null
  const address = ((typeof field === 'string' ? field : field.url) ?? '').replace(/^git\+/, '')
  const problem = findProblem(address)
  if (problem) throw new Error(`“repository” in package.json ${problem}. Give the address of the repository’s page.`)
  return new URL(address).href.replace(/(\.git)?\/*$/, '')
}

/** Returns the address of the site's folder, with its final slash, or null if none is given. Throws if it is invalid. */
export function parseSiteAddress(text = ''): string | null {
  const address = text.trim()
  if (address === '') return null
  const problem = findProblem(address)
  if (problem)
    throw new Error(
      `${SITE_VARIABLE} ${problem}. Give the address of Faultline’s folder, such as https://example.edu/faultline/.`,
    )
  return new URL(address).href.replace(/\/*$/, '/')
}

function findProblem(address: string): string | null {
  if (!/^https?:\/\//i.test(address)) return 'must start with https:// or http://'
  if (/\s/.test(address) || !URL.canParse(address)) return 'is not a valid address'
  if (/[?#]/.test(address)) return 'must not contain “?” or “#”'
  const { username, password, pathname } = new URL(address)
  if (username !== '' || password !== '') return 'must not contain a user name or a password'
  return /\.html?$/i.test(pathname) ? 'names a page instead of a folder' : null
}
