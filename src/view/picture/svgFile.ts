// Wraps shapes in an SVG file that needs no other file.
import type { Size } from '../../drawing/canvas/geometry.ts'
import { openTag } from '../../text/xmlMarkup.ts'

export interface SvgImage extends Size {
  readonly svg: string
}

/** Image pixels per CSS pixel in a PNG, so that text stays sharp in print and on large screens. */
export const PNG_SCALE = 2

export const FONT_FAMILY = 'Inter Variable'

/** `font` is the Latin subset of the page's font, in base64. If it is empty, viewers use a fallback font. */
export function writeSvgFile({ width, height }: Size, font: string, content: readonly string[]): string {
  const source = `url(data:font/woff2;base64,${font}) format("woff2")`
  return [
    openTag('svg', { xmlns: 'http://www.w3.org/2000/svg', width, height, viewBox: `0 0 ${width} ${height}` }),
    ...content,
    ...(font ? [`<style>@font-face{font-family:"${FONT_FAMILY}";font-weight:100 900;src:${source}}</style>`] : []),
    '</svg>\n',
  ].join('\n')
}
