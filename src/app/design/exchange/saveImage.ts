// Saves the picture of the open design as an image. Loaded on demand.
import { recordRun } from '../../../session/clips/recordRun.ts'
import { useSession } from '../../../session/store.ts'
import type { Language } from '../../../text/localizedText.ts'
import { drawDesignImage, imageRunOf } from '../../../view/picture/designImage.ts'
import css from '../../../view/theme.css?raw'
import { fetchFont, toPngBlob, toSvgBlob } from '../../lab/exports/svg/exportImage.ts'
import { saveFile } from '../../ui/browser/saveFile.ts'

export async function saveImage(fileName: string, format: 'svg' | 'png', lang: Language): Promise<void> {
  const { run, pattern } = useSession.getState()
  if (!run || !pattern) return
  const [recorded, font] = await Promise.all([recordRun(imageRunOf(run), pattern), fetchFont()])
  const image = drawDesignImage(recorded, lang, { css, font })
  saveFile(fileName, format === 'svg' ? toSvgBlob(image) : await toPngBlob(image))
}
