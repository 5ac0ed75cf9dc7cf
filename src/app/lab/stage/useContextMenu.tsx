import { useState } from 'react'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Side } from '../../../session/side.ts'
import type { Run } from '../../../sim/run.ts'
import type { LinkChoice } from '../../../view/input/hitTest.ts'
import type { ToolInputProps } from '../../../view/input/useToolInput.tsx'
import { useHeldPlayback } from '../../display/playback/useHeldPlayback.ts'
import { LinkChoiceMenu } from './menu/LinkChoiceMenu.tsx'
import { type MenuRequest, StageMenu } from './menu/StageMenu.tsx'
import { pausePlayback } from './pausePlayback.ts'

/** Returns the context menu of a drawing, and the function that opens it. */
export function useContextMenu(
  controls: ToolInputProps | null,
  context: { readonly pattern: Pattern; readonly run: Run; readonly side: Side },
) {
  const [request, setRequest] = useState<MenuRequest | null>(null)
  const [linkRequest, setLinkRequest] = useState<(Omit<MenuRequest, 'target'> & { choice: LinkChoice }) | null>(null)
  // A choice between links resumes playback as it closes, even if it has opened the link's own menu.
  useHeldPlayback(request !== null)
  const openMenu: NonNullable<ToolInputProps['onMenu']> = (target, at) => {
    if (target?.kind === 'linkChoice') setLinkRequest({ choice: target, at, resume: pausePlayback() })
    else setRequest({ target, at, resume: pausePlayback() })
  }
  const menu = request && controls && (
    <StageMenu
      {...context}
      request={request}
      topology={controls.topology}
      onInspect={controls.onSelect}
      onClose={() => setRequest(null)}
    />
  )
  const closeLinkMenu = () => {
    linkRequest?.resume()
    setLinkRequest(null)
  }
  const linkMenu = linkRequest && (
    <LinkChoiceMenu choice={linkRequest.choice} at={linkRequest.at} side={context.side} onClose={closeLinkMenu} />
  )
  return { menu: menu ?? linkMenu, openMenu }
}
