// The texts that the blank page adds to the exercise panel. Backticks mark code.

const en = {
  workload: 'Workload',
  nodes: 'Nodes',
  nodeCount: (count: number) => (count === 1 ? '1 node' : `${count} nodes`),
  unhandled: (operations: readonly string[]) =>
    `Your code has no handler for \`${operations.join('` or `')}\`, which this workload’s clients send.`,
  whichClaim: 'Which claim?',
  useExample: 'Replace it with an example',
  takeToExercise: 'Take this code to the graded exercise',
}

const fr: typeof en = {
  workload: 'Charge de travail',
  nodes: 'Nœuds',
  nodeCount: (count) => (count === 1 ? '1 nœud' : `${count} nœuds`),
  unhandled: (operations) =>
    `Votre code n’a pas de gestionnaire pour \`${operations.join('` ni `')}\`, qu’envoient les clients de cette charge de travail.`,
  whichClaim: 'Quelle propriété ?',
  useExample: 'Le remplacer par un exemple',
  takeToExercise: 'Reprendre ce code dans l’exercice noté',
}

export const blankPageTexts = { en, fr }
