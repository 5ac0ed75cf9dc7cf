// Lets the user choose the file of the design that the twin simulates.

import { decodeText } from '../../../runs/files/decodeText.ts'
import { fileTooLarge } from '../../../runs/files/fileErrorTexts.ts'
import { readRunFile } from '../../../runs/files/readRunFile.ts'
import { useSession } from '../../../session/store.ts'
import { MAX_FILE_BYTES } from '../../ui/browser/fileLimit.ts'
import { FileButton } from '../../ui/components/FileButton.tsx'
import { toLocalizedText, useTexts } from '../../ui/i18n/messages.ts'

const texts = {
  en: { choose: 'Open a design…' },
  fr: { choose: 'Ouvrir une architecture…' },
}

const NOT_A_DESIGN = {
  en: 'This file is a run of a built-in pattern. Choose a design file.',
  fr: 'Ce fichier est une exécution d’un pattern intégré. Choisissez un fichier d’architecture.',
}

export function TwinDesignButton() {
  return (
    <FileButton
      label={useTexts(texts).choose}
      extensions={['.yml', '.yaml', '.md']}
      onChoose={(file) => void compareWithFile(file)}
    />
  )
}

async function compareWithFile(file: File): Promise<void> {
  const { compare, showNotice } = useSession.getState()
  if (file.size > MAX_FILE_BYTES) return showNotice(fileTooLarge)
  const bytes = await file.arrayBuffer().catch(() => null)
  if (!bytes) return showNotice(toLocalizedText((m) => m.open.unreadable))
  const decoded = decodeText(new Uint8Array(bytes))
  const result = 'why' in decoded ? decoded : await readRunFile(decoded.text)
  if ('why' in result) return showNotice(result.why)
  const { design } = result.run
  if (!design) return showNotice(NOT_A_DESIGN)
  // Another run may have been opened while the file was read.
  if (useSession.getState().run?.design) compare({ parameters: {}, design })
}
