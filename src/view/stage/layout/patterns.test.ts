// Lays out every variant and challenge of every pattern as pure geometry, on three screens and in both languages.
// @module-tag long
import { describe, expect, test } from 'vitest'
import type { Pattern } from '../../../pattern-api/definePattern.ts'
import type { Glyphs, StageOverlay } from '../../../pattern-api/drawing.ts'
import { resolveSettings } from '../../../pattern-api/settings.ts'
import peerToPeer from '../../../patterns/peer-to-peer/pattern.ts'
import { registry } from '../../../patterns/registry.ts'
import { faultsAt } from '../../../sim/interventions/activeFaults.ts'
import { initialSnapshot } from '../../../sim/replay/runSnapshot.ts'
import type { Settings } from '../../../sim/run.ts'
import { boundsOf, centreOfBox, type Size } from '../../geometry/boxes.ts'
import { fitLabel } from '../nodes/labelTexts.ts'
import { placeFaultTags } from '../nodes/placeFaultTags.ts'
import { stageTexts } from '../texts.ts'
import { partsOf } from './footprint.ts'
import { layOutStage, type StageContent, type StageLayout } from './layOutStage.ts'
import { layOut } from './layout.ts'
import { findHiddenLinks, findLayoutProblems } from './testing.ts'

/** The stage's size in px on each screen: in the Network view, and in the Overview, where it has no board. */
const SCREENS = {
  '1440 × 900': { full: { width: 843, height: 400 }, compact: { width: 380, height: 400 } },
  '1280 × 720': { full: { width: 704, height: 270 }, compact: { width: 340, height: 270 } },
  '390 × 844': { full: { width: 390, height: 450 }, compact: { width: 390, height: 190 } },
}

const glyphs = import.meta.glob<Glyphs>('../../../patterns/*/picture/glyph.tsx', { import: 'glyphs', eager: true })
const overlays = import.meta.glob<StageOverlay>('../../../patterns/*/picture/overlay.tsx', {
  import: 'overlay',
  eager: true,
})
const patterns = await Promise.all(registry.map(async ({ load }) => (await load()).default))

/** Returns the pattern's variants and challenges, without those whose stage is the same as an earlier one's. */
function stagesOf(pattern: Pattern): (Omit<StageContent, 'lang'> & { readonly name: string })[] {
  const folder = `../../../patterns/${pattern.card.id}/picture`
  const overlay = overlays[`${folder}/overlay.tsx`] ?? {}
  const setups = [
    ...pattern.variants.map(({ id }) => ({ name: id, variant: id, parameters: {}, seed: 1 })),
    ...pattern.challenges.map(({ id, setup }) => ({ name: id, parameters: {}, seed: 1, ...setup })),
  ]
  const stages = setups.map(({ name, variant, parameters, seed }) => {
    const settings = resolveSettings(pattern, variant, parameters as Settings)
    const topology = pattern.topology(settings, variant, seed)
    const links = topology.links.map(({ a, b }) => [a, b])
    const key = JSON.stringify([topology.nodes, topology.arrangement, links, overlay.board && settings])
    return {
      key,
      name,
      topology,
      settings,
      overlay,
      patternStyles: pattern,
      glyphs: glyphs[`${folder}/glyph.tsx`] ?? {},
    }
  })
  return stages.filter(({ key }, index) => stages.findIndex((other) => other.key === key) === index)
}

describe.each(patterns)('the stage of $card.id', (pattern) => {
  test.each(stagesOf(pattern))('$name: nothing overlaps, or is clipped, truncated or hidden', (stage) => {
    const { board: _, ...withoutBoard } = stage.overlay
    const problems = Object.entries(SCREENS).flatMap(([screen, { full, compact }]) =>
      (['en', 'fr'] as const).flatMap((lang) => [
        ...problemsOf({ ...stage, lang }, full).map((problem) => `${screen}, ${lang}: ${problem}`),
        ...problemsOf({ ...stage, lang, overlay: withoutBoard }, compact).map(
          (p) => `${screen}, compact, ${lang}: ${p}`,
        ),
      ]),
    )
    expect(problems).toEqual([])
  })

  test('has room for display names of 16 characters', () => {
    const name = { en: 'Payments service', fr: 'Service paiement' }
    const stage = stagesOf(pattern)[0] as Omit<StageContent, 'lang'>
    const topology = { ...stage.topology, nodes: stage.topology.nodes.map((node) => ({ ...node, name })) }
    for (const size of Object.values(SCREENS['390 × 844']))
      expect(findLayoutProblems(layOutStage({ ...stage, topology, lang: 'en' }, size))).toEqual([])
  })
})

test.each(Object.entries(SCREENS))('200 peers fit on a screen of %s', (_, { full }) => {
  const topology = peerToPeer.topology(resolveSettings(peerToPeer, 'push', { nodes: 200 }), 'push', 1)
  const layout = layOut(topology, () => ({ client: false, kind: 'peer' }), full)
  expect(findLayoutProblems(layout)).toEqual([])
  expect(layout).toMatchObject(full)
})

function problemsOf(content: StageContent, size: Size): string[] {
  const layout = layOutStage(content, size)
  const { board } = layout
  const bounds = boundsOf([...[...layout.nodes.values()].flatMap(partsOf), ...layout.labels.values()])
  // Links are not routed in a dense mesh, where a tap offers a choice instead.
  const isDense = content.topology.links.length > 60
  return [
    ...findLayoutProblems(layout, [
      ...faultTagsOf(layout, content),
      ...(board ? [{ ...board, name: 'the board' }] : []),
    ]),
    ...(isDense ? [] : findHiddenLinks(layout)),
    ...findTruncatedStates(layout, content),
    ...(bounds.y + bounds.height > size.height || layout.width > size.width ? ['the nodes need scrolling'] : []),
    ...(Math.abs(centreOfBox(bounds).x - size.width / 2) > size.width / 4 ? ['the nodes are not centred'] : []),
    ...(Math.max(bounds.width / size.width, bounds.height / size.height) < 0.5 ? ['the stage is half empty'] : []),
  ]
}

/** Returns the tags of a traffic spike. */
function faultTagsOf(layout: StageLayout, { lang }: StageContent) {
  const faults = faultsAt([{ kind: 'traffic', factor: 5, from: 0 }], 1)
  return placeFaultTags(layout, faults, stageTexts[lang]).map(({ key, box }) => ({ ...box, name: `the tag of ${key}` }))
}

/** A crowded stage may leave out a long state, but any label must have room to say that its node is down. */
function findTruncatedStates({ labels, labelSize, labelsRoutineStates }: StageLayout, content: StageContent) {
  const { topology, patternStyles, lang } = content
  return topology.nodes.flatMap(({ id, role, member }) => {
    const slot = labels.get(id)
    const initial = initialSnapshot([id]).nodes[id]
    if (!slot || !initial) return []
    const states = labelsRoutineStates ? Object.keys(patternStyles.roles[role]?.states ?? {}) : []
    return [
      ...states.map((state) => ({ ...initial, state, status: 'up' as const })),
      ...(member ? (['crashed', 'paused', 'away'] as const) : (['crashed', 'paused'] as const)).map((status) => ({
        ...initial,
        state: status,
        status,
      })),
    ]
      .filter((node) => fitLabel(slot, labelSize, node, role, patternStyles, stageTexts[lang], lang).length === 0)
      .map(({ state }) => `${id} has no room for "${state}"`)
  })
}
