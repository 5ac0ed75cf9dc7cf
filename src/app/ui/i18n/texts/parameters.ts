const en = {
  parameters: {
    all: 'All parameters',
    variant: 'Variant',
    protocol: 'Parameters',
    safeguards: 'Safeguards',
    unsafeWhenOn: 'unsafe when on',
    run: 'Simulation',
    seed: 'Seed',
    seedHelp:
      'The seed determines every random choice, such as latencies, losses and timeouts. The same seed gives the same run.',
    anotherSeed: 'Random seed',
    length: 'Duration',
    lengthHelp: 'How long the run lasts, in simulated time.',
    reset: (title: string) => `Restore the original value: ${title}`,
    range: (low: string, high: string) => `${low} to ${high}`,
    notNumber: 'Enter a number.',
    outOfRange: (low: string, high: string) => `Enter a number between ${low} and ${high}.`,
    notInteger: 'Enter a whole number.',
    notMultiple: (step: string) => `Enter a multiple of ${step}.`,
    default: (value: string) => `default: ${value}`,
    units: { ms: 'ms', s: 's', '%': '%', '/s': '/s', 'kB/s': 'kB/s', calls: 'calls', nodes: 'nodes' },
  },
}

const fr: typeof en = {
  parameters: {
    all: 'Tous les paramètres',
    variant: 'Variante',
    protocol: 'Paramètres',
    safeguards: 'Protections',
    unsafeWhenOn: 'risqué si activé',
    run: 'Simulation',
    seed: 'Graine',
    seedHelp:
      'La graine fixe tous les tirages aléatoires (latences, pertes, timeouts). Une même graine donne toujours la même exécution.',
    anotherSeed: 'Graine aléatoire',
    length: 'Durée',
    lengthHelp: 'Durée de l’exécution, en temps simulé.',
    reset: (title) => `Rétablir la valeur d’origine : ${title}`,
    range: (low, high) => `de ${low} à ${high}`,
    notNumber: 'Saisissez un nombre.',
    outOfRange: (low, high) => `Saisissez un nombre compris entre ${low} et ${high}.`,
    notInteger: 'Saisissez un nombre entier.',
    notMultiple: (step) => `Saisissez un multiple de ${step}.`,
    default: (value) => `par défaut : ${value}`,
    units: { ms: 'ms', s: 's', '%': '%', '/s': '/s', 'kB/s': 'ko/s', calls: 'appels', nodes: 'nœuds' },
  },
}

export const parameterTexts = { en, fr }
