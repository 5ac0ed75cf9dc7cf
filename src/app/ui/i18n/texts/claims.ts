import { enFormat, frFormat } from '../../../../text/interfaceFormats.ts'

const en = {
  claims: {
    chip: {
      held: (count: number) => `${count} ${enFormat.plural(count, 'claim holds', 'claims hold')}`,
      violated: (count: number) => `${count} ${enFormat.plural(count, 'claim', 'claims')} violated`,
      open: (count: number) => `${count} ${enFormat.plural(count, 'claim', 'claims')}`,
    },
    uncounted: { open: 'Claims', violated: 'Violation' },
    help: 'Claims are the properties that this pattern should guarantee. Their status follows the playhead.',
    kind: { safety: 'Safety:', liveness: 'Liveness:' },
    holds: 'Holds',
    notViolated: 'No violation so far',
    undecidedSince: (us: number) => `Undecided since ${enFormat.seconds(us)}`,
    notExercised: 'Not tested yet',
    stillBroken: 'Not tested during a fault',
    tooEarly: 'Not tested during recovery',
    suspended: 'Not tested at the moment',
    pendingSince: (us: number) => `Pending since ${enFormat.seconds(us)}`,
    violatedAt: (us: number) => `Violated at ${enFormat.seconds(us)}`,
    why: 'Why?',
    whyViolated: (claim: string) => `“${claim}” was violated. Why?`,
    evidence: 'Evidence',
    goToViolation: 'Go to the violation and show the evidence',
    assumptions: 'Assumptions:',
    notPromisedHelp: 'This run does not meet the claim’s assumptions.',
    searchForViolation: 'Break it for me',
    none: 'This variant has no claims.',
  },
}

const fr: typeof en = {
  claims: {
    chip: {
      held: (count) => `${count} ${frFormat.plural(count, 'propriété respectée', 'propriétés respectées')}`,
      violated: (count) => `${count} ${frFormat.plural(count, 'propriété violée', 'propriétés violées')}`,
      open: (count) => `${count} ${frFormat.plural(count, 'propriété', 'propriétés')}`,
    },
    uncounted: { open: 'Propriétés', violated: 'Violation' },
    help: 'Voici les propriétés que ce pattern doit garantir. Leur état correspond à l’instant affiché.',
    kind: { safety: 'Sûreté\u202f:', liveness: 'Vivacité\u202f:' },
    holds: 'Respectée',
    notViolated: 'Aucune violation jusqu’ici',
    undecidedSince: (us) => `Indéterminée depuis ${frFormat.seconds(us)}`,
    notExercised: 'Pas encore testée',
    stillBroken: 'Non testée pendant une panne',
    tooEarly: 'Non testée pendant le rétablissement',
    suspended: 'Non testée pour le moment',
    pendingSince: (us) => `En attente depuis ${frFormat.seconds(us)}`,
    violatedAt: (us) => `Violée à ${frFormat.seconds(us)}`,
    why: 'Pourquoi\u202f?',
    whyViolated: (claim) => `Violation de «\u202f${claim}\u202f». Pourquoi\u202f?`,
    evidence: 'Événements en cause',
    goToViolation: 'Aller à la violation et afficher les événements en cause',
    assumptions: 'Hypothèses\u202f:',
    notPromisedHelp: 'Cette exécution ne respecte pas les hypothèses de la propriété.',
    searchForViolation: 'Chercher la faille',
    none: 'Cette variante ne définit aucune propriété.',
  },
}

export const claimTexts = { en, fr }
