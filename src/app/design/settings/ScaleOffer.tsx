// Offers to scale the design down when a client's typed rate takes the traffic above the limit.
import { useId, useMemo } from 'react'
import type { Design } from '../../../designer/design.ts'
import { writeDesign } from '../../../designer/document/writeDesign.ts'
import { editComponent } from '../../../designer/editing/changes.ts'
import { scaleDown } from '../../../designer/scaling/scaleDown.ts'
import { scaleAction, scaledDown } from '../../../designer/scaling/scalingTexts.ts'
import { useSession } from '../../../session/store.ts'
import controls from '../../ui/components/controls.module.css'
import { useText } from '../../ui/i18n/messages.ts'
import { applyDesign } from '../state/currentDesign.ts'
import type { OfferProps, RenderOffer } from './fields/NumberField.tsx'
import css from './Settings.module.css'

export function scaleOffer(design: Design, client: string): RenderOffer {
  return (props) => <ScaleOffer design={design} client={client} {...props} />
}

function ScaleOffer({
  design,
  client,
  typed,
  onTaken,
}: OfferProps & { readonly design: Design; readonly client: string }) {
  const text = useText()
  const id = useId()
  // A challenge fixes the traffic.
  const isChallenge = useSession(({ run }) => run?.challenge !== undefined)
  const scaling = useMemo(
    () => scaleDown(writeDesign(editComponent(design, client, { rate: typed }))),
    [design, client, typed],
  )
  if (isChallenge || !scaling || 'why' in scaling) return null

  const accept = () => {
    const why = applyDesign(scaling.design)
    useSession.getState().showToast(why ?? scaledDown(scaling.divisor))
    if (!why) onTaken()
  }
  return (
    <div className={css.offer}>
      <div id={id} role="alert">
        {scaling.paragraphs.map((paragraph) => (
          <p key={paragraph.en}>{text(paragraph)}</p>
        ))}
      </div>
      <button type="button" className={controls.button} aria-describedby={id} onClick={accept}>
        {text(scaleAction(scaling.divisor))}
      </button>
    </div>
  )
}
