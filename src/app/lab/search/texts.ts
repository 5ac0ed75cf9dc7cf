// User-facing strings of the search dialog, loaded together with it. Strings shared with the CLI are in src/search.
import { enFormat, frFormat } from '../../../text/interfaceFormats.ts'

const en = {
  intro: 'The search simulates many runs with different faults, until one violates this claim:',
  question: {
    remove: 'Which safeguard do you want to remove?',
    program: 'What should the search try?',
    noSafeguard: 'This claim has no safeguard to remove here. What should the search try?',
    unprotected: 'This claim is already unprotected. What should the search try?',
  },
  remove: (names: readonly string[]) => `Remove ${enFormat.list(names.map((name) => `“${name}”`))}`,
  weaken: (name: string, value: string) => `Set “${name}” to “${value}”`,
  restore: (names: readonly string[]) => `Restore ${enFormat.list(names.map((name) => `“${name}”`))}`,
  restoreHelp: 'The claim is then guaranteed again, so the search should find nothing.',
  example: 'Use settings that do not guarantee the claim',
  anyFault: 'Allow any fault',
  anyFaultHelp: (assumptions: string) =>
    `Keeps the settings, but also tries faults that break the claim’s assumptions: “${assumptions}”`,
  keepAll: 'Keep them all',
  keepAssumptions: 'Stay within the assumptions',
  keepHelp:
    'The claim is guaranteed, so the search finds nothing if the implementation is correct. This shows which faults the protocol tolerates.',
  keepDesignHelp: 'Tries only the faults that the design must survive, so any violation is one of its weak points.',
  keepProgramHelp: 'Tries only the faults that your program must survive.',
  current: 'Keep the current settings',
  budget: 'Max runs',
  start: 'Start the search',
  known: 'Or skip the search:',
  showExample: 'Open a known violation',
  compareExample: 'Compare it with the safeguard on',
  searching: 'Searching…',
  shrinking: 'Violation found. Looking for a simpler way to cause it…',
  tried: (tried: string, budget: string) => `${tried} of ${budget} runs tried`,
  stop: 'Stop',
  stopped: 'Search stopped.',
  again: 'Search again',
  back: 'Change the options',
  failed: 'The search stopped because of an error. Please try again.',
  steps: 'How to reproduce it',
  whatHappens: (us: number) => `What goes wrong at ${enFormat.seconds(us)}`,
  play: 'Play up to the violation',
  skip: 'Skip to the violation',
  seeCoverage: 'To see which ones, select a node and open “Coverage” under its statechart.',
}

const fr: typeof en = {
  intro:
    'La recherche simule de nombreuses exécutions en variant les pannes, jusqu’à ce que l’une d’elles viole cette propriété :',
  question: {
    remove: 'Quelle protection voulez-vous retirer ?',
    program: 'Que doit essayer la recherche ?',
    noSafeguard: 'Cette propriété n’a ici aucune protection à retirer. Que doit essayer la recherche ?',
    unprotected: 'Cette propriété est déjà sans protection. Que doit essayer la recherche ?',
  },
  remove: (names) => `Retirer ${frFormat.list(names.map((name) => `« ${name} »`))}`,
  weaken: (name, value) => `Régler « ${name} » sur « ${value} »`,
  restore: (names) => `Réactiver ${frFormat.list(names.map((name) => `« ${name} »`))}`,
  restoreHelp: 'La propriété est alors de nouveau garantie : la recherche ne devrait rien trouver.',
  example: 'Utiliser des paramètres qui ne garantissent pas la propriété',
  anyFault: 'Autoriser toutes les pannes',
  anyFaultHelp: (assumptions) =>
    `Conserve les paramètres, mais essaie aussi les pannes exclues par les hypothèses : « ${assumptions} »`,
  keepAll: 'Les garder toutes',
  keepAssumptions: 'Respecter les hypothèses',
  keepHelp:
    'La propriété étant garantie, la recherche ne trouve rien si l’implémentation est correcte. Elle montre alors quelles pannes le protocole tolère.',
  keepDesignHelp:
    'Essaie seulement les pannes auxquelles l’architecture doit résister. Toute violation révèle donc un point faible.',
  keepProgramHelp: 'Essaie seulement les pannes auxquelles votre programme doit résister.',
  current: 'Garder les paramètres actuels',
  budget: 'Nombre max. d’exécutions',
  start: 'Lancer la recherche',
  known: 'Ou bien, sans recherche :',
  showExample: 'Ouvrir un contre-exemple connu',
  compareExample: 'Comparer avec la protection activée',
  searching: 'Recherche en cours…',
  shrinking: 'Violation trouvée. Simplification du scénario…',
  tried: (tried, budget) => `Exécutions simulées : ${tried} sur ${budget}`,
  stop: 'Arrêter',
  stopped: 'Recherche interrompue.',
  again: 'Relancer la recherche',
  back: 'Modifier les options',
  failed: 'Une erreur a interrompu la recherche. Veuillez réessayer.',
  steps: 'Pour la reproduire',
  whatHappens: (us) => `Ce qui se passe à ${frFormat.seconds(us)}`,
  play: 'Lire jusqu’à la violation',
  skip: 'Passer à la violation',
  seeCoverage: 'Pour savoir lesquelles, sélectionnez un nœud et ouvrez « Couverture » sous son diagramme d’états.',
}

export const searchTexts = { en, fr }
