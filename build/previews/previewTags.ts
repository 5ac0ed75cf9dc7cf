// The tags from which chat programs, forums and search engines build the preview of a link (https://ogp.me).
import type { Language } from '../../src/text/localizedText.ts'
import { openTag } from '../../src/text/xmlMarkup.ts'

/** In px. It is the size that the large previews of most sites have. */
export const COVER_SIZE = { width: 1200, height: 630 }

const LOCALES = { en: 'en_GB', fr: 'fr_FR' }

export interface Preview {
  readonly language: Language
  readonly title: string
  readonly summary: string
}

/** Returns the path of a lesson's picture in the site's folder, or without an id that of the start page. */
export function coverOf(language: Language, lessonId?: string): string {
  return `share/${language}/${lessonId ? `lesson/${lessonId}` : 'home'}.png`
}

/** `image` is a full address, because crawlers resolve no other. */
export function printPreviewTags({ language, title, summary }: Preview, image: string | null): string[] {
  const properties = {
    site_name: 'Faultline',
    title,
    description: summary,
    locale: LOCALES[language],
    ...(image && { image, 'image:width': COVER_SIZE.width, 'image:height': COVER_SIZE.height, 'image:alt': title }),
  }
  return [
    ...Object.entries(properties).map(([name, content]) => openTag('meta', { property: `og:${name}`, content })),
    openTag('meta', { name: 'twitter:card', content: image ? 'summary_large_image' : 'summary' }),
  ]
}
