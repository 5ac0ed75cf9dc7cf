const en = {
  method: (seeds: number) => `Each point is the mean of ${seeds} runs, and the band shows their range.`,
  hint: 'Select a point to read its values.',
  logScale: 'log scale',
  range: (min: string, max: string) => `${min} to ${max}`,
  percent: (value: string) => `${value}%`,
  open: (x: string) => `Open the run at ${x}`,
  runTitle: (axis: string, x: string) => `${axis}: ${x}`,
}

const fr: typeof en = {
  method: (seeds) =>
    `Chaque point est la moyenne de ${seeds} exécutions, et la bande va de leur minimum à leur maximum.`,
  hint: 'Choisissez un point pour lire ses valeurs.',
  logScale: 'échelle log.',
  range: (min, max) => `${min} à ${max}`,
  percent: (value) => `${value}\u202f%`,
  open: (x) => `Ouvrir l’exécution à ${x}`,
  runTitle: (axis, x) => `${axis}\u202f: ${x}`,
}

export const curveTexts = { en, fr }
