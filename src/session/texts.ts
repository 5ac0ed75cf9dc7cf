// The session's user-facing messages, in English and French.

import type { IgnoredCommand } from '../sim/interventions/ignoredCommands.ts'
import { namedNode } from '../sim/interventions/validation/namedNode.ts'
import type { Topology } from '../sim/model.ts'
import { formatClockSeconds } from '../text/durations.ts'
import type { LocalizedText } from '../text/localizedText.ts'
import { MAX_BRANCHES } from './branches/tree.ts'

/** Stands in for droppedNotice.ts, if that cannot be loaded. */
export const someLinesDropped: LocalizedText = {
  en: 'This change removed the lines that it made invalid. Undo to get them back.',
  fr: 'Cette modification a supprimé les lignes qu’elle rendait invalides. Annulez pour les rétablir.',
}

export const runRewound: LocalizedText = {
  en: 'The run starts again with the new setting.',
  fr: 'L’exécution recommence avec le nouveau réglage.',
}

export const scriptStopped: LocalizedText = { en: 'script stopped', fr: 'scénario arrêté' }

export function commandIgnored({ command, node }: IgnoredCommand, { nodes }: Topology): LocalizedText {
  const { name } = namedNode(node, nodes)
  const time = formatClockSeconds(command.at)
  const outcome =
    command.kind === 'ask'
      ? { en: 'this request is not sent', fr: 'cette requête n’est donc pas envoyée' }
      : { en: 'this action has no effect', fr: 'cette action est donc sans effet' }
  return {
    en: `“${name.en}” is down at ${time.en}, so ${outcome.en}. Restart the node first.`,
    fr: `Le nœud « ${name.fr} » est à l’arrêt à ${time.fr} : ${outcome.fr}. Redémarrez-le d’abord.`,
  }
}

export const branchEvicted: LocalizedText = {
  en: `A run can have at most ${MAX_BRANCHES} branches, so the oldest unnamed branch was deleted.`,
  fr: `Une exécution est limitée à ${MAX_BRANCHES} branches. La plus ancienne branche sans nom a donc été supprimée.`,
}

export const savedByNewerVersion: LocalizedText = {
  en: 'This run’s branches and undo history were saved by a newer version of Faultline.',
  fr: 'Les branches et l’historique de cette exécution ont été enregistrés par une version plus récente de Faultline.',
}

/**
 * Shown when a saved session stays in storage for a later version to open. `reason` explains why this version cannot
 * open it.
 */
export function sessionDeferred(reason: LocalizedText): LocalizedText {
  return {
    en: `${reason.en} Your work is still saved, and will open in a version that supports it.`,
    fr: `${reason.fr} Votre travail reste enregistré et s’ouvrira dans une version compatible.`,
  }
}

/** Shown when this version opens a saved session that an earlier version could not open. */
export const deferredSessionOpened: LocalizedText = {
  en: 'Faultline can now open this run, which you saved earlier. Use your browser’s Back button to return to your last run.',
  fr: 'Cette version de Faultline a pu ouvrir une exécution enregistrée auparavant. Le bouton Précédent du navigateur vous ramène à votre dernière exécution.',
}

/** This and the next two are the labels of the fallback actions offered for an invalid link. */
export const openStoryStart: LocalizedText = {
  en: 'Open the story from the start',
  fr: 'Ouvrir l’histoire depuis le début',
}

export const openReadablePart: LocalizedText = { en: 'Open the valid part', fr: 'Ouvrir la partie valide' }

export const openLastRun: LocalizedText = { en: 'Reopen the last run', fr: 'Rouvrir la dernière exécution' }

export function openPattern(title: LocalizedText): LocalizedText {
  return { en: `Open: ${title.en}`, fr: `Ouvrir\u202f: ${title.fr}` }
}
