// Builds the text shown for nodes and links: state labels, tags for the active faults, and accessible names.

import type { FaultTag } from '../../../drawing/moment.ts'
import type { LinkSelector } from '../../../sim/intervention.ts'
import { type Faults, selectsLink } from '../../../sim/interventions/activeFaults.ts'
import { nodeOfLinks, senderOfLinks } from '../../../sim/interventions/nodeLinks.ts'
import { roundFactor } from '../../../sim/interventions/wording/kindPhrases.ts'
import type { NodeSnapshot } from '../../../sim/replay/nodeSnapshot.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { Language } from '../../../text/localizedText.ts'
import type { NameOf } from '../../../text/nodeNames.ts'
import type { Size } from '../../geometry/boxes.ts'
import { formatLabelSuffix, type PatternStyles, stateStyleOf, stateTone } from '../../patternStyles.ts'
import { breakInTwo, labelSizeOf } from '../layout/textSize.ts'
import type { StageTexts } from '../texts.ts'

function nodeFaultTags(faults: Faults, id: string, texts: StageTexts): FaultTag[] {
  const tags: FaultTag[] = []
  const add = (icon: FaultTag['icon'], value: number | undefined, text: (value: number) => string) => {
    if (value !== undefined) tags.push({ icon, text: text(value) })
  }
  add('slow', faults.slow[id], texts.slow)
  for (const { link, byUs } of faults.delays)
    if (senderOfLinks(link) === id) add('slow', byUs / US_PER_MS, texts.slowBy)
  // A skew of 0 gets no tag.
  add('skew', faults.skewUs[id] || undefined, (us) => texts.clockSkew(us / US_PER_MS))
  add('skew', faults.drift[id], texts.clockRate)
  if (faults.diskFull.includes(id)) tags.push({ icon: 'disk', text: texts.diskFull })
  add('disk', faults.diskSlow[id], texts.diskSlow)
  add('fail', faults.fail[id], texts.failing)
  return [...tags, ...networkFaultTags(faults, (link) => nodeOfLinks(link) === id, texts)]
}

/** Returns what a node's badge stands for: a crash, a pause or its other faults. The badge has the icon of the first. */
export function nodeBadgeTags(
  faults: Faults,
  id: string,
  node: NodeSnapshot | undefined,
  texts: StageTexts,
): FaultTag[] {
  const { status, isKilled } = node ?? {}
  if (status === 'away') return []
  if (status === 'crashed') return [{ icon: 'crash', text: isKilled ? texts.killed : texts.crashed }]
  const tags = nodeFaultTags(faults, id, texts)
  return status === 'paused' ? [{ icon: 'pause', text: texts.paused }, ...tags] : tags
}

/**
 * Returns 'both' if a link is cut in both directions, the sender whose messages are blocked if it is cut in only one
 * direction, and null if it is not cut.
 */
export function cutOf(faults: Faults, a: string, b: string): 'both' | { readonly from: string } | null {
  const blocks = (from: string, to: string) => faults.cuts.some((cut) => selectsLink(cut, from, to))
  const forward = blocks(a, b)
  const backward = blocks(b, a)
  if (forward && backward) return 'both'
  return forward ? { from: a } : backward ? { from: b } : null
}

/** True if the two nodes are on different sides of a partition. */
export function isPartitioned({ partition }: Faults, a: string, b: string): boolean {
  const sideOf = (id: string) => partition?.findIndex((group) => group.includes(id)) ?? -1
  return sideOf(a) >= 0 && sideOf(b) >= 0 && sideOf(a) !== sideOf(b)
}

export function linkFaultTags(faults: Faults, a: string, b: string, texts: StageTexts): FaultTag[] {
  return networkFaultTags(faults, createLinkMatcher(a, b), texts)
}

/**
 * True if the link has its own loss, delay, duplication or reordering fault. Cuts, partitions, and the faults of a
 * node or of all links do not count.
 */
export function hasLinkFault(faults: Faults, a: string, b: string): boolean {
  const { drops, duplicates, reorders } = faults
  const matches = createLinkMatcher(a, b)
  return [...drops, ...linkDelaysOf(faults), ...duplicates].some(({ link }) => matches(link)) || reorders.some(matches)
}

// Returns a predicate for the selectors that match the link between `a` and `b`. It excludes the faults on all
// links and on all of a node's, which are shown once: for the whole stage, or on that node.
function createLinkMatcher(a: string, b: string): (link: LinkSelector) => boolean {
  return (link) => !selectsAllLinks(link) && !nodeOfLinks(link) && (selectsLink(link, a, b) || selectsLink(link, b, a))
}

/** Returns the tags for faults that affect all links, and for changes in traffic. */
export function globalFaultTags(faults: Faults, texts: StageTexts): FaultTag[] {
  const allLinkTags = networkFaultTags(faults, selectsAllLinks, texts)
  const tags = allLinkTags.map(({ icon, text }) => ({ icon, text: texts.onAllLinks(text) }))
  const { traffic, ramp } = faults
  if (ramp) return [...tags, { icon: 'traffic', text: texts.trafficChanges(ramp.first, roundFactor(ramp.factor)) }]
  return traffic === 1 ? tags : [...tags, { icon: 'traffic', text: texts.traffic(traffic) }]
}

function selectsAllLinks({ a, b }: LinkSelector): boolean {
  return a === '*' && b === '*'
}

function networkFaultTags(faults: Faults, matches: (link: LinkSelector) => boolean, texts: StageTexts): FaultTag[] {
  return [
    ...faults.drops.filter(({ link }) => matches(link)).map((fault) => createTag('drop', texts.lost(fault.percent))),
    ...linkDelaysOf(faults)
      .filter(({ link }) => matches(link))
      .map((fault) => createTag('delay', texts.delayed(fault.byUs / US_PER_MS))),
    ...faults.duplicates
      .filter(({ link }) => matches(link))
      .map((fault) => createTag('duplicate', texts.duplicated(fault.percent))),
    ...(faults.reorders.some(matches) ? [createTag('delay', texts.reordered)] : []),
  ]
}

/** Leaves out the delays of slow nodes. */
function linkDelaysOf({ delays }: Faults): Faults['delays'] {
  return delays.filter(({ link }) => senderOfLinks(link) === undefined)
}

function createTag(icon: FaultTag['icon'], text: string): FaultTag {
  return { icon, text }
}

/** Returns a node's state followed by its role's label fields, such as "leader · term 3", or its status if it is not running. */
export function formatFullLabel(
  node: NodeSnapshot,
  role: string,
  patternStyles: PatternStyles,
  texts: StageTexts,
  lang: Language,
): string {
  // A node that has been away from the start is a spare, and has not been removed.
  if (node.status === 'away' && node.since > 0 && patternStyles.roles[role]?.isRemoved) return texts.removed
  if (node.status !== 'up') return texts[node.isKilled ? 'killed' : node.status]
  const suffix = formatLabelSuffix(patternStyles, role, node, lang)
  const state = node.state === '' ? '' : stateStyleOf(patternStyles, role, node.state).title[lang]
  return [state, suffix].filter(Boolean).join(' · ')
}

/**
 * Returns a node's label with only its first field. A state whose tone is 'calm' is omitted, unless there is no field.
 */
export function formatShortLabel(
  node: NodeSnapshot,
  role: string,
  patternStyles: PatternStyles,
  texts: StageTexts,
  lang: Language,
): string {
  const [state = '', firstField] = formatFullLabel(node, role, patternStyles, texts, lang).split(' · ')
  if (firstField === undefined) return state
  return stateTone(patternStyles, role, node.state) === 'calm' ? firstField : `${state} · ${firstField}`
}

/**
 * Returns the lines of the most detailed label that fits in `slot`, or no lines if even the state does not fit. The
 * faults of a running node come first, and replace its state if that is calm, or if there is no room for both.
 */
export function fitLabel(
  slot: Size,
  fontSize: number,
  node: NodeSnapshot,
  role: string,
  patternStyles: PatternStyles,
  texts: StageTexts,
  lang: Language,
  faults?: Faults,
): readonly string[] {
  const full = formatFullLabel(node, role, patternStyles, texts, lang)
  const short = formatShortLabel(node, role, patternStyles, texts, lang)
  const [state = ''] = full.split(' · ')
  const tags = faults && node.status === 'up' ? nodeFaultTags(faults, node.id, texts) : []
  const fault = tags.map(({ text }) => text).join(' · ')
  const isCalm = stateTone(patternStyles, role, node.state) === 'calm' && full === state
  const options = [
    ...(fault && !isCalm ? [[fault, full], [fault, short], [`${fault} · ${short}`]] : []),
    ...(fault ? [[fault], breakInTwo(fault)] : []),
    [full],
    breakInTwo(full, ' · '),
    [short],
    breakInTwo(short, ' · '),
    [state],
    breakInTwo(state),
  ]
  const fits = (lines: readonly string[]) => {
    const { width, height } = labelSizeOf(lines, fontSize)
    return width <= slot.width && height <= slot.height
  }
  return options.find(fits) ?? []
}

/** Returns a node's accessible name, such as "n1, leader, term 3, slow ×4". */
export function describeNode(
  node: NodeSnapshot,
  name: string,
  role: string,
  faults: Faults,
  patternStyles: PatternStyles,
  texts: StageTexts,
  lang: Language,
): string {
  // A paused leader keeps its crown, because it will still believe that it leads when it resumes.
  const isPausedLeader = node.status === 'paused' && stateTone(patternStyles, role, node.state) === 'leading'
  const shown = isPausedLeader ? { ...node, status: 'up' as const } : node
  const state = formatFullLabel(shown, role, patternStyles, texts, lang).replaceAll(' · ', ', ')
  const status = isPausedLeader ? texts.paused : ''
  const tags = nodeFaultTags(faults, node.id, texts).map(({ text }) => text)
  return [name, state, status, ...tags].filter(Boolean).join(', ')
}

export function describeLink(faults: Faults, a: string, b: string, texts: StageTexts, nameOf: NameOf): string {
  const cut = cutOf(faults, a, b)
  const cutText =
    cut === null ? '' : cut === 'both' ? texts.cut : texts.cutOneWay(nameOf(cut.from), nameOf(cut.from === a ? b : a))
  const partitionText = isPartitioned(faults, a, b) ? texts.partition : ''
  const tags = linkFaultTags(faults, a, b, texts).map(({ text }) => text)
  return [texts.link(nameOf(a), nameOf(b)), cutText, partitionText, ...tags].filter(Boolean).join(', ')
}
