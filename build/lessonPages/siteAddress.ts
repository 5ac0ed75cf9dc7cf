// The public address of the site, which the build needs for its sitemap and canonical addresses.
import { SITE_VARIABLE } from '../sourceHash.mjs'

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
