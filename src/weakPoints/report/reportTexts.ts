// The texts of the report of weak points, in a terminal and in Markdown.
import { WINDOW_REQUESTS_MIN, WINDOW_US } from '../../designer/objectives/successWindows.ts'
import { US_PER_S } from '../../sim/time.ts'

const WINDOW_S = WINDOW_US / US_PER_S

const en = {
  failsWithoutFaults: 'The design does not pass in normal operation.',
  objectives: (seed: number) => `Objectives, tested with seed ${seed}`,
  withoutFaults: (cell: string) => `Without faults: ${cell}`,
  table: (from: string, to: string, factor: number) =>
    `With a fault from ${from} to ${to}, worst first. Slow means ${factor} times slower.`,
  legend: `A percentage is the success of its route during the fault, or “for” as long as its outage lasted.\n“Cut off” always counts, but is shown only where it differs from “Silent”.`,
  tolerated: (faults: string) =>
    `Despite the ✓, requests fail or are late, within what the objectives tolerate: ${faults}.`,
  toleratedWithoutTick: (faults: string) =>
    `Requests fail or are late, within what the objectives tolerate: ${faults}.`,
  othersMet: '“Same as without faults” means that every objective is met, except the one on stale reads.',
  waitLegend: 'A time alone is the longest wait of a message.',
  collapseLegend: '∞: stays down after the fault.',
  warningLegends: {
    partialWrites: '⚠ with a number alone counts the requests that failed after a third party had applied their write.',
    droppedMessages: '⚠ with “dead” or “stuck” counts the messages that a queue accepted and no worker processed.',
    pileUp:
      '⚠ with “lasts” gives the length of a fault that was run, and missed an objective. With “growing”, work piles up.',
    heldWorkers: '⚠ with “held” counts the workers or connections that are still waiting after the repair.',
  },
  sameWithoutFault: 'same as without faults',
  butUnfinished: 'But it leaves work unfinished.',
  butWouldNotLast: 'But it would not last.',
  mitigation: (ids: string, change: string) => `Helps with ${ids}, but is not enough: ${change}`,
  parentheses: 'The design need not survive the faults in parentheses.',
  needsTraffic:
    'An objective needs a request, a write or a message of its own to be tested. A fault that no request meets tests nothing.',
  notTested: (ids: string) => `not tested: ${ids}`,
  others: 'Faults that the design need not survive',
  staysDown: 'The system stays down.',
  helps: (remedies: string) => `What helps: ${remedies}.`,
  helpsOthers: (requests: string, remedies: string) => `What helps ${requests}: ${remedies}.`,
  assumptions: 'Assumptions to check against your system',
  cause: (objective: string, cause: string) => `${objective}: ${cause}`,
  stopped: 'A simulation limit stopped this run early. Replay it with “run” to see which one.',
  remedy: (ids: string, remedy: string) => `Remedy for ${ids}: ${remedy}`,
  replay: (link: string) => `Replay: ${link}`,
  sameConsequence: 'Same consequence',
  asAbove: (remedy: string) => `${remedy}, as above.`,
  replayLonger: 'Replay the longer fault',
  runAgain: 'A remedy for one fault can make another worse. Run this command again after applying one.',
  fixBaselineFirst: 'The design misses an objective in normal operation. Fix that first.',
  missed: (count: number, total: number) =>
    `The design misses an objective under ${count} of the ${total} faults that it must survive.`,
  met: (total: number) => `The design meets its objectives under all the faults that it must survive (${total}).`,
  inconclusive: 'No objective was missed, but not all were tested.',
  whatTestsNeed: `Success needs ${WINDOW_REQUESTS_MIN} requests in ${WINDOW_S} s, and the other objectives need a write or a message. A fault tests nothing if no request reaches its component. A backlog that keeps growing never passes.`,

  title: (name: string | undefined) => (name === undefined ? 'Weak points' : `Weak points: ${name}`),
  warnings: 'Warnings',
  faults: 'Faults',
  cellsAreLinks: 'Each cell links to its run.',
  headroom: 'Headroom',
  failures: 'Causes and remedies',
  remedies: 'Changes to try',
  quote: (title: string) => `“${title}”`,
  missedObjective: (title: string) => `Missed: ${title}.`,
  replayRun: 'Replay this run',
  replayRemedy: 'Replay with this change',
  disclaimer:
    'Faultline simulated this design with its own numbers and one seed, so these are not measurements of a real system. A remedy for one fault can make another worse.',
}

const fr: typeof en = {
  failsWithoutFaults: 'L’architecture ne passe pas le test en fonctionnement normal.',
  objectives: (seed) => `Objectifs, testés avec la graine ${seed}`,
  withoutFaults: (cell) => `Sans panne : ${cell}`,
  table: (from, to, factor) =>
    `Avec une panne de ${from} à ${to}, par gravité décroissante. Un réplica ralenti met ${factor} fois plus de temps.`,
  legend: `Un pourcentage donne la réussite de sa route, pendant la panne ou « sur » la durée de son interruption.\nL’isolement compte toujours, mais n’est affiché que s’il diffère du silence.`,
  tolerated: (faults) =>
    `Malgré le ✓, des requêtes échouent ou arrivent trop tard, dans les limites tolérées par les objectifs : ${faults}.`,
  toleratedWithoutTick: (faults) =>
    `Des requêtes échouent ou arrivent trop tard, dans les limites tolérées par les objectifs\u00a0: ${faults}.`,
  othersMet:
    '«\u00a0Comme sans panne\u00a0» signifie que tous les objectifs sont atteints, sauf celui sur les lectures périmées.',
  waitLegend: 'Une durée seule est la plus longue attente d’un message.',
  collapseLegend: '∞ : aucun rétablissement.',
  warningLegends: {
    partialWrites:
      '⚠ suivi d’un nombre seul compte les requêtes en échec dont un service tiers avait déjà appliqué l’écriture.',
    droppedMessages:
      '⚠ suivi de « rebuts » ou « bloqués » compte les messages acceptés par une file et jamais traités.',
    pileUp:
      '⚠ suivi de « tient » donne la durée d’une panne qui a été simulée, et qui a fait manquer un objectif. Avec « en hausse », du travail s’accumule.',
    heldWorkers:
      '⚠ suivi de « retenus » compte les workers ou les connexions qui attendent encore après la réparation.',
  },
  sameWithoutFault: 'comme sans panne',
  butUnfinished: 'Mais elle laisse du travail inachevé.',
  butWouldNotLast: 'Mais elle ne tiendrait pas dans la durée.',
  mitigation: (ids, change) => `Utile pour ${ids}, mais insuffisant : ${change}`,
  parentheses: 'L’architecture n’est pas tenue de résister aux pannes entre parenthèses.',
  needsTraffic:
    'Un objectif n’est testé que si une requête, une écriture ou un message le concerne. Une panne qu’aucune requête ne rencontre ne teste rien.',
  notTested: (ids) => `non testé : ${ids}`,
  others: 'Pannes auxquelles l’architecture n’est pas tenue de résister',
  staysDown: 'Le système ne se rétablit pas.',
  helps: (remedies) => `À essayer : ${remedies}.`,
  helpsOthers: (requests, remedies) => `À essayer pour les ${requests} : ${remedies}.`,
  assumptions: 'Hypothèses à confronter à votre système',
  cause: (objective, cause) => `${objective} : ${cause}`,
  stopped: 'Une limite de la simulation a écourté cette exécution. Rejouez-la avec « run » pour savoir laquelle.',
  remedy: (ids, remedy) => `Remède pour ${ids} : ${remedy}`,
  replay: (link) => `Pour rejouer : ${link}`,
  sameConsequence: 'Même conséquence',
  asAbove: (remedy) => `${remedy}, comme plus haut.`,
  replayLonger: 'Rejouer la panne plus longue',
  runAgain: 'Le remède à une panne peut en aggraver une autre. Relancez cette commande après en avoir appliqué un.',
  fixBaselineFirst: 'L’architecture manque un objectif en fonctionnement normal. Commencez par corriger cela.',
  missed: (count, total) =>
    `L’architecture manque un objectif pour ${count} des ${total} pannes auxquelles elle doit résister.`,
  met: (total) =>
    `L’architecture atteint ses objectifs pour toutes les pannes auxquelles elle doit résister (${total}).`,
  inconclusive: 'Aucun objectif n’a été manqué, mais certains n’ont pas été testés.',
  whatTestsNeed: `Un taux de réussite demande ${WINDOW_REQUESTS_MIN} requêtes en ${WINDOW_S} s, et les autres objectifs une écriture ou un message. Une panne ne teste rien si aucune requête n’atteint son composant. Une file qui ne cesse de grandir n’est jamais validée.`,

  title: (name) => (name === undefined ? 'Points faibles' : `Points faibles : ${name}`),
  warnings: 'Avertissements',
  faults: 'Pannes',
  cellsAreLinks: 'Chaque case renvoie à son exécution.',
  headroom: 'Marge de trafic',
  failures: 'Causes et remèdes',
  remedies: 'Modifications à essayer',
  quote: (title) => `« ${title} »`,
  missedObjective: (title) => `Objectif manqué : ${title}.`,
  replayRun: 'Rejouer cette exécution',
  replayRemedy: 'Rejouer avec cette modification',
  disclaimer:
    'Ces résultats viennent d’une simulation par Faultline, avec les valeurs de l’architecture et une seule graine : ce ne sont pas les mesures d’un système réel. Le remède à une panne peut en aggraver une autre.',
}

export const weakPointsTexts = { en, fr }
