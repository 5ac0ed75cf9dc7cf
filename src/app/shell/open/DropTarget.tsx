// Lets the user drop a file anywhere on the page, and shows an overlay during the drag.

import { useEffect, useState } from 'react'
import { browser } from '../../../session/navigation/browser.ts'
import { MARKING_LINK } from '../../../session/navigation/router.ts'
import { useSession } from '../../../session/store.ts'
import { Icon } from '../../../view/icons.tsx'
import { isClassFile, openClassFile } from '../../teach/marking/openClassFile.ts'
import { toLocalizedText, useMessages } from '../../ui/i18n/messages.ts'
import { loadOrNotify } from '../../ui/lazy/loadOrNotify.ts'
import css from './Open.module.css'

export function DropTarget() {
  const m = useMessages()
  const [isDragging, setDragging] = useState(false)
  useEffect(() => listenForDrags(setDragging), [])
  return (
    isDragging && (
      <div className={css.dropOverlay}>
        <p>
          <Icon name="document" size={28} />
          <span>{browser.hash() === MARKING_LINK ? m.open.dropClassFile : m.open.dropHere}</span>
        </p>
      </div>
    )
  )
}

function listenForDrags(setDragging: (isDragging: boolean) => void): () => void {
  const controller = new AbortController()
  const listen = (type: 'dragenter' | 'dragover' | 'dragleave' | 'drop', listener: (event: DragEvent) => void) =>
    addEventListener(type, listener, { signal: controller.signal })
  const hasFiles = ({ dataTransfer }: DragEvent) => dataTransfer?.types.includes('Files') ?? false
  listen('dragenter', (event) => setDragging(hasFiles(event)))
  listen('dragover', (event) => {
    // Accept the drag. Otherwise the browser would navigate to the dropped file.
    if (hasFiles(event)) event.preventDefault()
  })
  listen('dragleave', ({ relatedTarget }) => {
    // This event also fires between elements. `relatedTarget` is null when the drag leaves the window or is cancelled.
    if (relatedTarget === null) setDragging(false)
  })
  listen('drop', (event) => {
    setDragging(false)
    if (!hasFiles(event)) return
    event.preventDefault()
    const files = event.dataTransfer?.files
    const [file] = files ?? []
    if (!file || files?.length !== 1) useSession.getState().showNotice(toLocalizedText((m) => m.open.tooManyFiles))
    else void (isClassFile(file) ? openClassFile(file) : openDropped(file))
  })
  return () => controller.abort()
}

/** The readers are loaded on demand, because few visits open a file. */
async function openDropped(file: File): Promise<void> {
  const opener = await loadOrNotify(import('./openRun.ts'))
  await opener?.openFile(file)
}
