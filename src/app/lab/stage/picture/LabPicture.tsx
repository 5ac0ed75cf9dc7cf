// A pattern's picture in the lab. The nodes, links and messages that it draws can be selected and given faults.

import { useState } from 'react'
import type { Picture, PictureField } from '../../../../drawing/picture.ts'
import { openSide } from '../../../../session/side.ts'
import { useSession } from '../../../../session/store.ts'
import { nodeNamer } from '../../../../text/nodeNames.ts'
import type { TextEdit } from '../../../../text/userText.ts'
import { StageAnnouncer } from '../../../../view/stage/StageAnnouncer.tsx'
import { stageTexts } from '../../../../view/stage/texts.ts'
import type { ButtonActions } from '../../../display/picture/ActionButtons.tsx'
import css from '../../../display/picture/PictureArea.module.css'
import { SidePicture } from '../../../display/picture/SidePicture.tsx'
import { useUnintroducedNodes } from '../../../display/picture/useUnintroducedNodes.ts'
import { useMessages } from '../../../ui/i18n/messages.ts'
import { useScreenHas } from '../../../ui/state/screenMode.ts'
import { useViolationMarks } from '../../claims/useViolationMarks.ts'
import { interventionTime } from '../../faults/activeFaults.ts'
import { findRestriction } from '../../faults/restrictions.ts'
import { ownMessagesAt } from '../../ownRequest/ownRequest.ts'
import { performAction } from '../performAction.ts'
import type { StageAreaProps } from '../StageArea.tsx'
import { useAnnouncedEvents } from '../useAnnouncedEvents.ts'
import { useContextMenu } from '../useContextMenu.tsx'
import { useStageControls } from '../useStageControls.ts'
import { PictureLayer } from './PictureLayer.tsx'

interface Props extends Omit<StageAreaProps, 'name'> {
  readonly picture: Picture<unknown>
}

const BUTTON_ACTIONS: ButtonActions = {
  isAllowed: ({ intervention }) => findRestriction(intervention(0)) === null,
  press: ({ intervention }) => performAction({ type: 'intervene', interventions: [intervention(interventionTime())] }),
}

function typeInField({ interventions }: PictureField, edit: TextEdit): boolean {
  const { run, showToast } = useSession.getState()
  const result = interventions(edit, interventionTime())
  if ('en' in result) showToast(result)
  else performAction({ type: 'intervene', interventions: result })
  return useSession.getState().run !== run
}

export function LabPicture(props: Props) {
  const { pattern, run, picture, side = openSide, announces = true } = props
  const { stageViews } = useMessages()
  const controls = useStageControls(side)
  const { menu, openMenu } = useContextMenu(controls, { pattern, run, side })
  const announced = useAnnouncedEvents(side, announces)
  const [selectedPart, onSelectPart] = useState<string>()
  const violationMarks = useViolationMarks(side)
  const unintroduced = useUnintroducedNodes()
  const hidden = useSession(({ comparison }) => comparison?.pair?.twin?.hides) ?? unintroduced
  const isProjected = useScreenHas('slides')
  if (!controls) return null
  const { topology, lang, frames, highlightedNodes, selection } = controls
  const context = { topology, texts: stageTexts[lang], lang, patternStyles: pattern, nameOf: nodeNamer(topology, lang) }
  return (
    <div className={css.area}>
      <figure className={css.side}>
        <SidePicture
          side={side}
          picture={picture}
          isProjected={isProjected}
          selectedPart={selectedPart}
          onSelectPart={onSelectPart}
          buttonActions={BUTTON_ACTIONS}
          onType={findRestriction({ kind: 'ask' }) ? undefined : typeInField}
          highlighted={highlightedNodes}
          hidden={hidden}
          violationMarks={violationMarks}
          ownMessagesAt={side === openSide ? ownMessagesAt : undefined}
          selectedMessage={selection?.kind === 'message' ? selection.id : undefined}
        >
          {(drawn) => (
            <PictureLayer
              drawn={drawn}
              context={context}
              controls={{ ...controls, onMenu: openMenu }}
              name={stageViews.pictureParts}
            />
          )}
        </SidePicture>
      </figure>
      <StageAnnouncer {...announced} frames={frames} context={context} />
      {menu}
    </div>
  )
}
