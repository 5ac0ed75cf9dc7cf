// Reads whatever the Import dialog and the `import` command accept: a flowchart, a Compose file, a design or its run.
import { requireDesign } from '../../designer/document/readDesign.ts'
import { isImportable } from '../../designer/exchange/detectFormat.ts'
import { type ImportChoices, type ImportResult, importDesign } from '../../designer/exchange/importDesign.ts'
import { notADesign, onlyDesignOfRun, tooLarge } from '../../designer/exchange/importTexts.ts'
import { skipped } from '../../designer/exchange/sketch/sketch.ts'
import type { Language } from '../../text/localizedText.ts'
import { hasDesign, isJson } from './fileFormat.ts'
import { readRunFile } from './readRunFile.ts'
import { FILE_READ_MAX } from './runFile.ts'
import { scaleFile } from './scaleFile.ts'

export async function importFile(text: string, lang: Language, choices: ImportChoices): Promise<ImportResult> {
  if (text.length > FILE_READ_MAX) return { why: tooLarge, notes: [] }
  if (!hasDesign(text) && (!isJson(text) || isImportable(text))) return importDesign(text, lang, choices)
  const file = await readRunFile(text)
  if (!file.ok) {
    const scaling = (await scaleFile(text)) ?? file
    return 'why' in scaling ? { why: scaling.why, notes: [] } : { scaling, notes: [] }
  }
  const { design, interventions } = file.run
  if (!design) return { why: notADesign, notes: [] }
  return {
    design: requireDesign(design),
    notes: interventions.length > 0 ? [skipped('interventions', onlyDesignOfRun)] : [],
  }
}
