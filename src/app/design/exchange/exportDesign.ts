// Saves a design as a file, or copies it as a flowchart.
import type { Design } from '../../../designer/design.ts'
import { writeDesign } from '../../../designer/document/writeDesign.ts'
import { MERMAID_OMISSIONS, writeMermaid } from '../../../designer/exchange/mermaid/writeMermaid.ts'
import { useSession } from '../../../session/store.ts'
import type { Language } from '../../../text/localizedText.ts'
import { describeFailure } from '../../lab/exports/exportFailure.ts'
import { copyText } from '../../ui/browser/copyText.ts'
import { saveFile } from '../../ui/browser/saveFile.ts'
import { toFileName } from '../../ui/browser/toFileName.ts'
import { exchangeTexts } from './texts.ts'

export function designFileName({ name = '' }: Design, extension: 'json' | 'mmd' | 'svg' | 'png'): string {
  return `${toFileName(name, 'design')}.${extension}`
}

export function saveJson(design: Design): void {
  const json = `${JSON.stringify(writeDesign(design), null, 2)}\n`
  saveFile(designFileName(design, 'json'), new Blob([json], { type: 'application/json' }))
}

export async function savePicture(design: Design, format: 'svg' | 'png', lang: Language): Promise<void> {
  const { run, pattern } = useSession.getState()
  if (!run || !pattern) return
  try {
    const { exportDesignImage } = await import('../../lab/exports/svg/exportDesignImage.ts')
    saveFile(designFileName(design, format), await exportDesignImage(run, pattern, format, lang))
  } catch (error) {
    useSession.getState().showNotice(describeFailure(error))
  }
}

export function saveMermaid(design: Design, lang: Language): void {
  saveFile(designFileName(design, 'mmd'), new Blob([writeMermaid(design, lang)], { type: 'text/vnd.mermaid' }))
  useSession.getState().showToast(MERMAID_OMISSIONS)
}

export async function copyMermaid(design: Design, lang: Language): Promise<void> {
  const isCopied = await copyText(writeMermaid(design, lang))
  const outcome = (language: Language) =>
    isCopied ? `${exchangeTexts[language].copied} ${MERMAID_OMISSIONS[language]}` : exchangeTexts[language].notCopied
  useSession.getState().showToast({ en: outcome('en'), fr: outcome('fr') })
}
