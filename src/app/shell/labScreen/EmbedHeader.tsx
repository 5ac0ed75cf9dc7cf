// The first row of an embedded run: its title, an invitation that stays until the reader's first fault, and the request
// button.
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import { isFaultIn } from '../../../pattern-api/faultActions.ts'
import { newInterventions } from '../../../session/edits.ts'
import { openedRunOf } from '../../../session/origin.ts'
import { useSession } from '../../../session/store.ts'
import type { Run } from '../../../sim/run.ts'
import { Icon } from '../../../view/icons.tsx'
import { offerButtonSlot } from '../../display/narration/conclusionPlaces.ts'
import { useWording } from '../../display/narration/useWording.ts'
import { RequestButton } from '../../lab/requests/RequestButton.tsx'
import { useMedia } from '../../ui/browser/useMedia.ts'
import { useText, useTexts } from '../../ui/i18n/messages.ts'
import css from './EmbedHeader.module.css'

const en = {
  tap: (node: string, purpose: string) => `Tap ${node} or another node to ${purpose}.`,
  click: (node: string, purpose: string) => `Click ${node} or another node to ${purpose}.`,
  keyboard: 'With a keyboard, Tab to it and press Enter.',
  crash: 'crash it',
  otherFault: 'inject a fault',
}

const fr: typeof en = {
  tap: (node, purpose) => `Touchez ${node} ou un autre nœud pour ${purpose}.`,
  click: (node, purpose) => `Cliquez sur ${node} ou un autre nœud pour ${purpose}.`,
  keyboard: 'Au clavier, utilisez Tab, puis Entrée.',
  crash: 'le mettre en panne',
  otherFault: 'injecter une panne',
}

const headerTexts = { en, fr }

interface Props {
  readonly pattern: Pattern
  readonly run: Run
  /** False if the stage takes no fault. */
  readonly invites: boolean
}

export function EmbedHeader({ pattern, run, invites }: Props) {
  const text = useText()
  const texts = useTexts(headerTexts)
  const { nodes, sentenceNameOf } = useWording()
  const isTouch = useMedia('(pointer: coarse)')
  const isNarrow = useMedia('(max-width: 34rem)')
  const title = useSession(({ opening }) => opening.excerpt?.title)
  const hidden = useSession(({ comparison }) => comparison?.pair?.twin?.hides)
  const opened = useSession(({ past }) => openedRunOf(run, past))
  const hasOwnFault = newInterventions(opened, run).some((line) => isFaultIn(pattern, line))
  const shown = nodes.filter(({ id, member }) => member !== 'away' && !hidden?.includes(id))
  const isSpared = (id: string) => !opened.interventions.some((line) => 'node' in line && line.node === id)
  // One of several replicas or workers is what a pattern most often promises to do without.
  const countOf = (role: string) =>
    pattern.roles[role]?.client ? 0 : shown.filter((node) => node.role === role).length
  const example = shown.toSorted((a, b) => countOf(b.role) - countOf(a.role)).find(({ id }) => isSpared(id)) ?? shown[0]
  const purpose = (pattern.usualFaults?.[0] ?? 'crash') === 'crash' ? texts.crash : texts.otherFault
  return (
    <header className={css.header}>
      <div className={css.texts}>
        <h1 data-is-default={title === undefined}>{title ?? text(pattern.card.title)}</h1>
        {invites && example && (
          <p data-is-over={hasOwnFault}>
            <Icon name="crash" size={16} />
            <span>
              <span>{(isTouch ? texts.tap : texts.click)(sentenceNameOf(example.id), purpose)}</span>{' '}
              {!isTouch && <span className={css.keyboard}>{texts.keyboard}</span>}
            </span>
          </p>
        )}
        {invites && isNarrow && hasOwnFault && title === undefined && (
          <div ref={offerButtonSlot} className={css.slot} />
        )}
      </div>
      {invites && <RequestButton />}
    </header>
  )
}
