/**
 * Returns a form of `link` that stays a link in a PDF of the page at `pageAddress`. Chromium takes an address that differs from
 * the page's only after `#` for an anchor, and drops it. An empty query tells the two apart, and leads to the same file on any server.
 */
export function printableLink(link: string, pageAddress: string): string {
  const withoutFragment = (address: string) => address.split('#', 1)[0]
  return withoutFragment(link) === withoutFragment(pageAddress) ? link.replace('#', '?#') : link
}
