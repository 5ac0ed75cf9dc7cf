// The app and its sidecar in their pod. Each variant has its own scene.
import { countReading, failedRequests, type Picture, type Reading } from '../../../drawing/kit.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { linesOnVolume } from '../claims/folds.ts'
import type { SidecarSettings } from '../parameters.ts'
import type { SidecarTrace } from '../protocol/trace.ts'
import { type History, history } from './history.ts'
import { logShippingScene } from './logShipping.ts'
import { COUNTS, type Props } from './pod.ts'
import { describeDuplicates, notableStateOf, outcomesAt, proxyingScene } from './proxying.ts'

const TEXTS = {
  lines: (count: number, size: number): LocalizedText => ({
    en: `${count} of ${size} log lines`,
    fr: `${count} lignes de log sur ${size}`,
  }),
  good: { en: 'succeeded', fr: 'avec succès' },
  bad: { en: 'failed', fr: 'en échec' },
  pending: { en: 'in progress', fr: 'en cours' },
}

function describe(props: Props): string {
  const { folded, settings, snapshot, variant, nameOf, lang } = props
  const container = (id: 'app' | 'sidecar') => {
    const sent = outcomesAt(props, id).map(({ text, tone }) => `${text} ${TEXTS[tone ?? 'pending'][lang]}`)
    return [nameOf(id), notableStateOf(props, id), ...sent].filter(Boolean).join(', ')
  }
  const sentences =
    variant === 'proxy'
      ? [container('app'), container('sidecar'), describeDuplicates(props)]
      : [
          `${nameOf('volume')}, ${TEXTS.lines(linesOnVolume(snapshot), settings.diskSize)[lang]}`,
          `${folded.totals.lost} ${COUNTS.lost(folded.totals.lost)[lang]}`,
        ]
  return `${sentences.join('. ')}. ${folded.totals.failed} ${COUNTS.failed(folded.totals.failed)[lang]}.`
}

function readings({ folded: { totals }, variant }: Props): (Reading | false)[] {
  return [
    variant !== 'proxy' &&
      countReading(totals.lost, {
        en: ['log line is lost', 'log lines are lost'],
        fr: ['ligne de log est perdue', 'lignes de log sont perdues'],
      }),
    failedRequests(totals.failed),
  ]
}

export const picture: Picture<History, SidecarSettings, SidecarTrace> = {
  fold: () => history,
  scene: (props) => (props.variant === 'proxy' ? proxyingScene(props) : logShippingScene(props)),
  describe,
  readings,
}
