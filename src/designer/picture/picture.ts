// The picture of a running design. Only the page loads it.
// A story can highlight or hide a component, a replica or a zone by its id, a connection as `from>to`, the
// `success figure` and the `latency figure`.

import { column, type MessageLook, type Picture, row } from '../../drawing/kit.ts'
import type { Flight } from '../../sim/replay/runSnapshot.ts'
import type { DesignDocument } from '../../sim/run.ts'
import { linkedConnections } from '../components/topology.ts'
import { CONTROL_PLANE, isReplicated, reportingNodes } from '../control/configuration.ts'
import { planAt } from '../control/shownPlan.ts'
import type { Design } from '../design.ts'
import { requireDesign } from '../document/readDesign.ts'
import type { DesignTrace } from '../messages.ts'
import { zoneOf } from '../zones.ts'
import { type Activity, activityOf } from './activity.ts'
import { arrangeCards, type PlacedCard } from './arrangement.ts'
import { wholeCardOf } from './cards.ts'
import { cardPart, describeCard } from './components.ts'
import { linksOf, pairsOf, replicationLinks, troubleOf } from './connections.ts'
import { controlPlaneNotice, describeControlPlane } from './controlPlane.ts'
import { graph } from './graph/graph.ts'
import { describeLatency, latencyFigure } from './latencyFigure.ts'
import type { Props } from './props.ts'
import { describeSuccess, successFigure } from './successFigure.ts'
import { TEXTS } from './texts.ts'
import { describeZones, graphInRegions, zoneList } from './zoneRegions.ts'

/** Takes the run's document rather than its pattern, which stays the same when only the layout changes. */
export function pictureOf(written: DesignDocument): Picture<Activity> {
  const design = requireDesign(written)
  const cards = arrangeCards(design)
  const forms = { wide: withPairs(design, cards.wide), tall: withPairs(design, cards.tall) }
  const usualRate = design.components.reduce((sum, one) => sum + (one.kind === 'client' ? one.rate : 0), 0)
  const hasZones = design.components.some((component) => zoneOf(design, component, 0))
  const hasControlPlane = reportingNodes(design).length > 0
  return {
    fold: () => activityOf(design),
    scene(moment) {
      const props = { ...moment, ...planAt(design, moment.snapshot) }
      const { cards, connections, replications, ends } = forms[moment.isTall ? 'tall' : 'wide']
      const links = [
        ...connections.flatMap(({ connection, pairs }) => linksOf(design, connection, pairs, usualRate, props)),
        ...replicationLinks(replications, props),
      ]
      // Zones and standbys need room, which a phone can only find by drawing less.
      const isTight = moment.isTall && moment.isCompact && (hasZones || hasControlPlane)
      const nodes = cards.map((card) => ({ ...card, part: cardPart(card, props, isTight) }))
      const figures = [successFigure(design, props), latencyFigure(props), hasControlPlane && controlPlaneNotice(props)]
      const options = {
        nodes,
        links: ends,
        isTight,
        heading: isTight ? undefined : column(figures, { align: 'start' }),
      }
      const hasRegions = cards.some(({ zone }) => zone)
      const components = hasRegions ? graphInRegions(options, props) : graph(options)
      const around = {
        above: isTight && row(figures, { gap: 'group' }),
        below: hasZones && !hasRegions && zoneList(props),
      }
      const content =
        around.above || around.below ? column([around.above, components, around.below], { align: 'start' }) : components
      return { content, links, usualRate, message, prefersWide: true, omits: [CONTROL_PLANE] }
    },
    describe: (moment) => describe(design, { ...moment, ...planAt(design, moment.snapshot) }),
  }
}

/** Every link that may appear is routed, so that nothing moves when one does. */
function withPairs(design: Design, cards: readonly PlacedCard[]) {
  const connections = linkedConnections(design).map((connection) => ({ connection, pairs: pairsOf(connection, cards) }))
  const replications = design.components
    .filter(isReplicated)
    .flatMap(({ id }) => pairsOf({ from: id, to: id }, cards))
    .filter(({ from, to }) => from.id < to.id)
  const ends = [...connections.flatMap(({ pairs }) => pairs), ...replications].map(({ from, to }) => ({
    a: from.id,
    b: to.id,
    trunk: from.zone || to.zone ? { a: from.component.id, b: to.component.id } : undefined,
  }))
  return { cards, connections, replications, ends }
}

/** Work and writes flow forwards, and only errors flow back. The rest appears when playback is slow enough to follow it. */
function message(flight: Flight<DesignTrace>): MessageLook {
  const { type } = flight.message
  if (type === 'request' || type === 'delivery') return { shape: 'request' }
  if (type === 'entries') return { isMinor: true }
  return type === 'error' || type === 'nack' ? {} : { isMinor: true, skipsStreams: true }
}

function describe(design: Design, props: Props): string {
  const texts = TEXTS[props.lang]
  const nameOf = (id: string) => design.components.find((component) => component.id === id)?.name ?? id
  const troubles = design.connections.flatMap((connection) => {
    const trouble = troubleOf(design, connection, props)
    return trouble
      ? texts.about(texts.between(nameOf(connection.from), nameOf(connection.to)), texts.troubles[trouble])
      : []
  })
  const components = design.components.map((component) => describeCard(wholeCardOf(design, component), props))
  const sentences = [
    describeSuccess(design, props),
    describeLatency(props),
    ...describeZones(props),
    describeControlPlane(props),
    ...troubles,
    ...components,
  ]
  return `${sentences.filter(Boolean).join('. ')}.`
}
