// Describes recent events and the current state of the stage in sentences, for StageAnnouncer.tsx.

import { hostsOf, isZone } from '../../sim/interventions/hosts.ts'
import { parseLine } from '../../sim/interventions/syntax/parse.ts'
import { describeInterventionLine } from '../../sim/interventions/wording/describe.ts'
import { nameSides } from '../../sim/interventions/wording/sides.ts'
import { createWording } from '../../sim/interventions/wording/wording.ts'
import type { NodeSpec, Topology } from '../../sim/model.ts'
import { US_PER_S } from '../../sim/time.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { startSentence } from '../../text/grammar.ts'
import type { Language } from '../../text/localizedText.ts'
import { messageLabel } from '../../text/messageNames.ts'
import { type NameOf, sentenceNamer } from '../../text/nodeNames.ts'
import type { Frame } from '../frame.ts'
import { formatGroups } from '../input/texts.ts'
import { type PatternStyles, stateStyleOf, stateTone } from '../patternStyles.ts'
import { describeLink, describeNode, globalFaultTags, isPartitioned } from './nodes/labelTexts.ts'
import type { StageTexts } from './texts.ts'

export interface DescriptionContext {
  readonly topology: Topology
  readonly patternStyles: PatternStyles
  readonly texts: StageTexts
  readonly lang: Language
  readonly nameOf: NameOf
}

/** Only entering or leaving a state with one of these tones is announced. Other states change too often. */
const NOTABLE_TONES = ['leading', 'good', 'warning', 'bad']

/** Describes the notable events in order. After `limit` sentences, the rest are only counted. */
export function describeEvents(events: readonly TraceEvent[], context: DescriptionContext, limit = 4): string[] {
  const sentences = events.flatMap((event) => describeEvent(event, context))
  if (sentences.length <= limit) return sentences
  return [...sentences.slice(0, limit), context.texts.andMore(sentences.length - limit)]
}

function describeEvent(event: TraceEvent, context: DescriptionContext): string[] {
  const { topology, patternStyles, texts, lang, nameOf } = context
  const subjectOf = (node: string) => startSentence(sentenceNamer(topology, lang)(node))
  switch (event.type) {
    case 'node.state': {
      const role = roleOf(topology.nodes, event.node)
      const isNotable = (state: string | null) =>
        state !== null && NOTABLE_TONES.includes(stateTone(patternStyles, role, state))
      if (event.previous === null || !(isNotable(event.state) || isNotable(event.previous))) return []
      return [texts.stateChanged(nameOf(event.node), stateStyleOf(patternStyles, role, event.state).title[lang])]
    }
    case 'node.crashed':
      // A kill is announced through its intervention.
      return event.reason === 'killed' ? [] : [texts.hasCrashed(subjectOf(event.node))]
    case 'node.restarted':
      return [texts.hasRestarted(subjectOf(event.node))]
    case 'node.paused':
      return [texts.hasPaused(subjectOf(event.node))]
    case 'node.resumed':
      return [texts.hasResumed(subjectOf(event.node))]
    case 'node.joined':
      return [texts.hasJoined(subjectOf(event.node))]
    case 'node.away':
      // At time 0, this event only records that the node is not yet a member.
      return event.t > 0 ? [texts.hasLeft(subjectOf(event.node))] : []
    case 'intervention':
    case 'intervention.ended':
      return describeInterventionEvent(event, context)
    case 'claim.violated': {
      const sentence = patternStyles.claims?.find(({ id }) => id === event.claim)?.sentence[lang]
      return [texts.violated(sentence ?? event.claim)]
    }
    case 'limit':
      return [texts.limitReached]
    default:
      return []
  }
}

function describeInterventionEvent(
  { type, text }: Extract<TraceEvent, { type: 'intervention' | 'intervention.ended' }>,
  context: DescriptionContext,
): string[] {
  const { topology, patternStyles, texts, lang } = context
  const parsed = parseLine(text)
  if (!parsed.ok) return []
  const { intervention } = parsed
  const description = describeInterventionLine(text, createWording(patternStyles, topology, lang))
  switch (intervention.kind) {
    // These are announced through the node's own event.
    case 'crash':
    case 'restart':
    case 'pause':
      return []
    case 'heal':
      return [texts.hasHealed]
    case 'partition':
      return [describePartition(intervention.groups, context)]
    case 'ask':
      return [texts.requestSent(description)]
    case 'do':
      return [texts.operatorActed(description)]
    default:
      return [type === 'intervention' ? texts.faultStarted(description) : texts.faultEnded(description)]
  }
}

function describePartition(
  groups: readonly (readonly string[])[],
  { topology, texts, nameOf, lang }: DescriptionContext,
): string {
  return texts.hasPartitioned(formatGroups(nameSides(groups, topology.nodes, nameOf, lang)))
}

function roleOf(nodes: readonly NodeSpec[], id: string): string {
  return nodes.find((node) => node.id === id)?.role ?? ''
}

/** Describes the current state: the time, every node, the network faults and the messages in flight. */
export function describeStage({ t, snapshot, faults }: Frame, context: DescriptionContext): string[] {
  const { topology, patternStyles, texts, lang, nameOf } = context
  const nodes = topology.nodes.flatMap(({ id, role }) => {
    const node = snapshot.nodes[id]
    return node ? [`${describeNode(node, nameOf(id), role, faults, patternStyles, texts, lang)}.`] : []
  })
  const links = topology.links
    .filter(({ a, b }) => !isPartitioned(faults, a, b))
    .map(({ a, b }) => ({
      name: describeLink(faults, a, b, texts, nameOf),
      nameWithoutFaults: texts.link(nameOf(a), nameOf(b)),
    }))
    .filter(({ name, nameWithoutFaults }) => name !== nameWithoutFaults)
    .map(({ name }) => `${name}.`)
  const hosts = [...hostsOf(topology.nodes)].map(
    ([host, nodeIds]) => `${texts[isZone(host, topology.nodes) ? 'zone' : 'host'](nameOf(host), nodeIds.map(nameOf))}.`,
  )
  const partition = faults.partition ? [describePartition(faults.partition, context)] : []
  const globalFaults = globalFaultTags(faults, texts).map(({ text }) => `${text}.`)
  const counts = new Map<string, number>()
  for (const { message } of snapshot.flights.values()) {
    const label = messageLabel(patternStyles.messages, message.type, lang)
    counts.set(label, (counts.get(label) ?? 0) + 1)
  }
  return [
    texts.currentTime(t / US_PER_S),
    ...hosts,
    ...nodes,
    ...partition,
    ...links,
    ...globalFaults,
    texts.inFlight([...counts]),
  ]
}
