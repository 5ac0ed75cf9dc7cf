// Saves the open design whenever it is edited. Merely opening a design saves nothing.

import { browser } from '../../../session/navigation/browser.ts'
import { PRIVATE_RUN_HASH } from '../../../session/navigation/privateRun.ts'
import { runEventIn } from '../../../session/runEvents.ts'
import type { SessionState } from '../../../session/state.ts'
import { useSession } from '../../../session/store.ts'
import { toLocalizedText } from '../../ui/i18n/messages.ts'
import { addDesign, findDesign, saveEdit, useMyDesigns } from './designStore.ts'
import { type DesignWork, isSameWork } from './savedDesign.ts'
import { savedTexts } from './texts.ts'

/** Saves each edit of the design, until the returned function is called. */
export function startAutosave(): () => void {
  return useSession.subscribe((session, before) => {
    const event = runEventIn(session, before)
    if (event && event !== 'opened') saveIfChanged(session.savedDesignId, workOf(before), workOf(session))
  })
}

/** Saves the design that has just been imported. If an equal one is saved already, the import remains a copy of it. */
export function keepOpenDesign(): void {
  const work = workOf(useSession.getState())
  if (!work || findDesign(work)) return
  const saved = addDesign(work)
  useSession.setState({ savedDesignId: saved.id })
  if (isRefused(saved.id)) report('storageRefused')
}

/** Returns null if there is nothing to save. A story and a student's run are not the user's own work. */
function workOf({ run, walkthrough }: SessionState): DesignWork | null {
  if (!run?.design || walkthrough || browser.hash() === PRIVATE_RUN_HASH) return null
  return { design: run.design, challenge: run.challenge }
}

function saveIfChanged(continuedId: string | undefined, before: DesignWork | null, work: DesignWork | null): void {
  if (!work || !before || isSameWork(work, before)) return
  const wasRefused = isRefused(continuedId)
  const { id } = saveEdit(continuedId, before, work)
  const isNew = id !== continuedId
  const others = useMyDesigns.getState().designs.filter((other) => other.id !== id)
  if (isNew) useSession.setState({ savedDesignId: id })
  if (isRefused(id) && !wasRefused) report('storageRefused')
  else if (isNew && others.some((other) => other.id === continuedId)) report('changedElsewhere')
  else if (isNew && others.some((other) => isVersionOf(other, before))) report('savedAsCopy')
}

/** True if the user could take the open design for the saved one. */
function isVersionOf(saved: DesignWork, open: DesignWork): boolean {
  const isNamed = open.design.name !== undefined || open.challenge !== undefined
  return isNamed
    ? saved.design.name === open.design.name && saved.challenge === open.challenge
    : isSameWork(saved, open)
}

function isRefused(id: string | undefined): boolean {
  return useMyDesigns.getState().unsaved.some((saved) => saved.id === id)
}

function report(news: 'storageRefused' | 'changedElsewhere' | 'savedAsCopy'): void {
  useSession.getState().showNotice(toLocalizedText(({ language }) => savedTexts[language][news]))
}
