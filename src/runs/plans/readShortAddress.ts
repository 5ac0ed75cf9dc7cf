// Reads a plan's short address from text that was typed or pasted, and that other programs may have mangled.
import { quote } from '../../sim/interventions/syntax/errorTexts.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { findLinks } from '../links/findLinks.ts'
import { decodePercentEscapes, unwrapRedirects } from '../links/unwrapRedirects.ts'
import { severalLinks } from '../reading/errorTexts.ts'
import { isPlanName, PLAN_NAME_MAX, siteOf } from './shortAddress.ts'

export function invalidName(name: string): LocalizedText {
  const { en, fr } = quote(name)
  return {
    en: `${en} cannot be a plan’s name. A name has only lower-case letters without accents, digits and hyphens, and at most ${PLAN_NAME_MAX} of them.`,
    fr: `${fr} ne peut pas être le nom d’un plan. Un nom ne contient que des minuscules sans accent, des chiffres et des traits d’union, et ${PLAN_NAME_MAX} caractères au plus.`,
  }
}

const cutAddress: LocalizedText = {
  en: 'This address has been shortened for display. Copy the whole link again.',
  fr: 'Cette adresse a été abrégée à l’affichage. Copiez de nouveau le lien entier.',
}

const otherSite: LocalizedText = {
  en: 'This course plan is hosted on another site. Paste its address in the browser’s address bar.',
  fr: 'Ce plan de cours est hébergé sur un autre site. Collez son adresse dans la barre d’adresse du navigateur.',
}

/**
 * Returns null if the text's link has no name, as when it carries its plan. Another site's address is refused, because
 * the same name may be another plan at `page`.
 */
export function readShortAddress(
  text: string,
  page: Pick<URL, 'host' | 'pathname'>,
): { readonly name: string } | { readonly why: LocalizedText } | null {
  const [link, secondLink] = findLinks(text)
  const name = link?.params.find(([param]) => param === 'name')?.[1].toLowerCase()
  if (!link || name === undefined) return null
  if (secondLink) return { why: severalLinks }
  if (link.endsWithEllipsis) return { why: cutAddress }
  if (!isPlanName(name)) return { why: invalidName(name) }
  const address = addressIn(text)
  return address === '' || toSite(address) === toSite(page.host + page.pathname) ? { name } : { why: otherSite }
}

/** Returns the host and the path that come before the link's fragment, or '' if there are none. */
function addressIn(text: string): string {
  const [before = ''] = unwrapRedirects(text).split(/#|%23/, 1)
  const word = before.split(/[\s"<>([]|https?:\/\//i).at(-1) ?? ''
  return word.includes('/') || /\w[.:]\w/.test(word) ? word.replace(/\?.*/, '') : ''
}

function toSite(address: string): string {
  return siteOf(decodePercentEscapes(address).replace(/^[^/]*/, (host) => host.toLowerCase()))
}
