const en = {
  play: 'Play',
  pause: 'Pause',
  simulating: 'Simulating…',
  replay: 'Replay',
  openInLab: 'Open in the lab',
  exportClip: 'Export this figure as a clip',
  time: 'Time',
  variant: 'Variant',
  failed: 'This figure could not be loaded. The computer may be busy or offline.',
  missing: 'The lesson has no figure at this address.',
  outcome: (description: string) => `Result: ${description}`,
}

const fr: typeof en = {
  play: 'Lancer la lecture',
  pause: 'Mettre en pause',
  simulating: 'Simulation en cours…',
  replay: 'Revoir',
  openInLab: 'Ouvrir dans le laboratoire',
  exportClip: 'Exporter cette figure en animation',
  time: 'Temps',
  variant: 'Variante',
  failed: 'Cette figure n’a pas pu être chargée. L’ordinateur est peut-être surchargé ou hors ligne.',
  missing: 'La leçon n’a pas de figure à cette adresse.',
  outcome: (description) => `Résultat\u202f: ${description}`,
}

export const figureTexts = { en, fr }
