// Keeps the learner's code for each workload of the blank page, while the editor holds that of another workload.
import type { BlankPage } from '../../exercises/exercise.ts'
import { isTemplate } from '../../exercises/template.ts'
import { warnOfUnsavedWork } from '../persistence/storedValue.ts'
import { isDraftSaved, readDraft, saveDraft } from './drafts.ts'

const writtenDrafts = new Set<string>()

const draftId = (page: BlankPage, variant: string) => `${page.id}.${variant}`

export function readWorkloadCode(page: BlankPage, variant: string): string | null {
  return readDraft(draftId(page, variant))?.text ?? null
}

/** Ignores an unedited example, and code that was only carried over from another workload. */
export function keepWorkloadCode(page: BlankPage, variant: string, code: string | null): void {
  const isKnown = page.workloads.some(
    (workload) => isTemplate(code, workload.template) || code === readWorkloadCode(page, workload.variant),
  )
  if (code === null || isKnown) return
  saveDraft(draftId(page, variant), code, readWorkloadCode(page, variant))
  writtenDrafts.add(draftId(page, variant))
}

warnOfUnsavedWork(() => ![...writtenDrafts].every(isDraftSaved))
