// The status: how many edits have yet to reach every editor. Typing is local, so its success says nothing.

import { say } from '../../../pattern-api/say.ts'
import type { Present, Ruling, Status, StatusRules } from '../../../pattern-api/status.ts'
import { absorbing } from '../../../pattern-parts/status/absorbed.ts'
import { type Damage, withDamage } from '../../../pattern-parts/status/damageFold.ts'
import { withFullDisk } from '../../../pattern-parts/status/fullDisk.ts'
import { explainLag } from '../../../pattern-parts/status/missingWrites.ts'
import { findPeerObstacle } from '../../../pattern-parts/status/peerObstacle.ts'
import { findStrain, STRAINS } from '../../../pattern-parts/status/strain.ts'
import { maxLatencyMs } from '../../../pattern-parts/topologies.ts'
import { US_PER_MS } from '../../../sim/time.ts'
import type { LocalizedText } from '../../../text/localizedText.ts'
import { counted } from '../../../text/sentences.ts'
import { copyOf, findErrors } from '../claims/copies.ts'
import { type Delivery, deliveryFold } from '../claims/monitors.ts'
import type { CrdtSettings } from '../parameters.ts'
import { LOG_MAX } from '../protocol/editor.ts'
import { type CrdtTrace, EDITORS, type Id } from '../protocol/trace.ts'

type Now = Present<Delivery & Damage, CrdtTrace>

/** Covers the disk writes at both ends. */
const MARGIN_MS = 50

const reasonFor = absorbing({
  duplicate: {
    en: 'an editor ignores an edit whose id it knows',
    fr: 'un éditeur ignore une modification dont il connaît l’identifiant',
  },
  drift: { en: 'edits carry no timestamp', fr: 'les modifications ne portent aucun horodatage' },
  traffic: { en: 'no editor waits for the others', fr: 'aucun éditeur n’attend les autres' },
})

export function statusRules(settings: CrdtSettings, variant: string): StatusRules<Delivery & Damage, CrdtTrace> {
  return {
    fold: withDamage(deliveryFold),
    examines: [...STRAINS, 'skew', 'diskFull'],
    absorbs: reasonFor,
    findLoss,
    // An editor refuses such an edit for its text's sake, which says nothing about the system.
    markOf: ({ completed: { value } }) => (value === 'tooLong' || value === 'noCharacter' ? 'refused' : undefined),
    status: (present) =>
      withFullDisk(present, findCutOff(present, settings) ?? findLag(present, settings) ?? withEditsFlowing(variant)),
  }
}

function findLoss({ folded: { copies, violated } }: Now): LocalizedText | undefined {
  if (!violated.includes('no-lost-edit')) return undefined
  for (const editor of EDITORS) {
    const { missing, undeleted } = findErrors(copyOf(copies, editor))
    const count = missing.length + undeleted.length
    const { en, fr } = counted(count, ['# edit', '# edits'], ['# modification', '# modifications'])
    if (count > 0) return { en: `@${editor} has lost ${en}`, fr: `@${editor} a perdu ${fr}` }
  }
  return { en: 'an edit was lost earlier', fr: 'une modification s’est perdue plus tôt' }
}

function describeUndelivered({ folded: { undelivered } }: Now): LocalizedText {
  if (undelivered.length === 0)
    return { en: 'every edit is applied everywhere', fr: 'toutes les modifications sont appliquées partout' }
  return counted(
    undelivered.length,
    ['# edit is not applied everywhere', '# edits are not applied everywhere'],
    ['# modification n’est pas appliquée partout', '# modifications ne sont pas appliquées partout'],
  )
}

function findCutOff(present: Now, { antiEntropy }: CrdtSettings): Status | undefined {
  const obstacle = findPeerObstacle(present, EDITORS, { en: 'editors', fr: 'éditeurs' })
  const logs = EDITORS.filter(present.isRunning).map((editor) => copyOf(present.folded.copies, editor))
  if (obstacle && logs.length === 0)
    return say('stopped', `${obstacle.en}, so no one can type.`, `${obstacle.fr}, donc personne ne peut écrire.`)
  if (logs.every(({ applied, held }) => applied.length + held.length >= LOG_MAX))
    return say(
      'stopped',
      `The log has reached this lab’s limit of ${LOG_MAX} edits, so new ones are refused.`,
      `Le journal a atteint la limite de ${LOG_MAX} modifications de cette simulation, donc les suivantes sont refusées.`,
    )
  if (!obstacle) return undefined
  const undelivered = describeUndelivered(present)
  const [en, fr] = [`For now, ${undelivered.en}.`, `Pour l’instant, ${undelivered.fr}.`]
  if (antiEntropy)
    return say(
      'behind',
      `${obstacle.en}, but no editor waits for the others. ${en}`,
      `${obstacle.fr}, mais aucun éditeur n’attend les autres. ${fr}`,
    )
  return say(
    'behind',
    `${obstacle.en}, and without anti-entropy, nothing resends a lost edit. ${en}`,
    `${obstacle.fr}, et sans anti-entropie, ce qui se perd n’est jamais renvoyé. ${fr}`,
  )
}

/** True if an editor still lacks an edit after the usual delay, or if no message is bringing it. */
function hasLateEdit({ t, folded, flights }: Now, settings: CrdtSettings): boolean {
  const isComing = (id: Id, editor: string) =>
    id in copyOf(folded.copies, editor).logged ||
    [...flights.values()].some(
      ({ to, message }) => to === editor && message.type === 'edits' && message.edits.some((edit) => edit.id === id),
    )
  return folded.undelivered.some(({ t: since, edit, lacking }) => {
    const ageMs = (t - since) / US_PER_MS - MARGIN_MS
    return ageMs > maxLatencyMs(settings) || (ageMs > 0 && !lacking.every((editor) => isComing(edit.id, editor)))
  })
}

function findLag(present: Now, settings: CrdtSettings): Ruling | undefined {
  const lag = hasLateEdit(present, settings) ? describeUndelivered(present) : undefined
  return explainLag(findStrain(present, EDITORS), lag, settings, settings.antiEntropy ? settings.syncInterval : 0)
}

function withEditsFlowing(variant: string): Status {
  if (variant === 'byIndex')
    return say(
      'working',
      'Every edit reaches every editor, but concurrent edits shift the indexes, so the texts can differ.',
      'Chaque modification parvient à tous, mais les modifications concurrentes décalent les indices\u00a0: les textes peuvent différer.',
    )
  return say(
    'working',
    'Each edit is applied at once, and then reaches the other editors, who place it by its anchor.',
    'Chaque modification s’applique aussitôt, puis parvient aux autres éditeurs, qui la placent d’après son ancre.',
  )
}
