// Gathers what the drawing kit needs to draw a run at the playhead.
import type { FaultTag, Moment } from '../../drawing/moment.ts'
import type { Faults } from '../../sim/interventions/activeFaults.ts'
import type { Topology } from '../../sim/model.ts'
import type { Settings } from '../../sim/run.ts'
import type { Language } from '../../text/localizedText.ts'
import { type NameOf, nodeNamer } from '../../text/nodeNames.ts'
import type { Frame, OwnMessagesAt } from '../frame.ts'
import { displayedNode, type PatternStyles } from '../patternStyles.ts'
import { cutOf, globalFaultTags, linkFaultTags, nodeBadgeTags } from '../stage/nodes/labelTexts.ts'
import { type StageTexts, stageTexts } from '../stage/texts.ts'

/** What stays the same from one frame to the next. */
export interface PictureSubject
  extends Pick<
    Moment,
    'highlighted' | 'violationMarks' | 'hidden' | 'selectedPart' | 'selectedMessage' | 'reducesMotion'
  > {
  readonly patternStyles: PatternStyles
  readonly topology: Topology
  readonly settings: Settings
  readonly variant: string
  readonly lang: Language
  readonly ownMessagesAt?: OwnMessagesAt | undefined
}

export type PictureFrame = Pick<Frame, 't' | 'snapshot' | 'faults' | 'pace' | 'playing'> & Pick<Moment, 'events'>

export function createMomentBuilder(
  subject: PictureSubject,
): <State>(frame: PictureFrame, folded: State) => Moment<State> {
  const { patternStyles, topology, lang } = subject
  const texts = stageTexts[lang]
  const nameOf = nodeNamer(topology, lang)
  const roleNames = new Map(topology.nodes.map(({ id, role }) => [id, role]))
  const roleNameOf = (id: string) => roleNames.get(id) ?? ''

  return ({ t, snapshot, faults, pace, playing, events }, folded) => {
    const nodeOf = (id: string) => displayedNode(patternStyles, { id, role: roleNameOf(id) }, snapshot)
    const ofNode = (id: string) => nodeBadgeTags(faults, id, nodeOf(id), texts)
    const ofLink = (a: string, b: string) => [
      ...oneWayCutTags(faults, a, b, texts, nameOf),
      ...linkFaultTags(faults, a, b, texts),
    ]
    return {
      ...subject,
      t,
      snapshot,
      faults,
      pace,
      events,
      folded,
      ownMessages: subject.ownMessagesAt?.(t),
      isPlaying: playing,
      messages: patternStyles.messages,
      nameOf,
      nodeOf,
      roleOf: (id) => patternStyles.roles[roleNameOf(id)],
      faultTags: { ofNode, ofLink, global: globalFaultTags(faults, texts) },
    }
  }
}

/** A cut in both directions needs no tag, because its tear says it all. */
function oneWayCutTags(faults: Faults, a: string, b: string, texts: StageTexts, nameOf: NameOf): FaultTag[] {
  const cut = cutOf(faults, a, b)
  if (cut === null || cut === 'both') return []
  return [{ icon: 'oneWay', text: texts.cutOneWay(nameOf(cut.from), nameOf(cut.from === a ? b : a)) }]
}
