// Turns an SVG image into a PNG with Skia. Its binary is large, so the installed package leaves it to those who want it.
import manifest from '../../package.json' with { type: 'json' }
import { FONT_FAMILY, PNG_SCALE, type SvgImage } from '../view/picture/svgFile.ts'
import { errorCodeOf, UsageError } from './io.ts'
import { LOOK_FILES } from './lookFiles.ts'

export async function toPng({ svg, width, height }: SvgImage): Promise<Uint8Array> {
  const { createCanvas, GlobalFonts, loadImage } = await import('@napi-rs/canvas').catch(explainMissingPackage)
  // Skia ignores the font that the SVG embeds.
  GlobalFonts.registerFromPath(LOOK_FILES.font, FONT_FAMILY)
  const size = { width: width * PNG_SCALE, height: height * PNG_SCALE }
  // An SVG is drawn again when its size is set, so it stays sharp.
  const image = Object.assign(await loadImage(Buffer.from(svg)), size)
  const canvas = createCanvas(size.width, size.height)
  canvas.getContext('2d').drawImage(image, 0, 0, size.width, size.height)
  return canvas.encode('png')
}

function explainMissingPackage(error: unknown): never {
  const command = `npm install @napi-rs/canvas@${manifest.devDependencies['@napi-rs/canvas']}`
  const [code] = errorCodeOf(error).split('\n')
  throw new UsageError({
    en: `PNG needs a package that could not be loaded (${code}). Install it with “${command}”, or write an SVG file.`,
    fr: `Le format PNG demande un paquet qui n’a pas pu être chargé (${code}). Installez-le avec « ${command} », ou écrivez un fichier SVG.`,
  })
}
