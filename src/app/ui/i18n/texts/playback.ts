import { enFormat, frFormat } from '../../../../text/interfaceFormats.ts'

const en = {
  playback: {
    label: 'Playback',
    play: 'Play',
    pause: 'Pause',
    toStart: 'Go to the start',
    toEnd: 'Go to the end',
    goTo: (subject: string, t: number) => `${subject}, at ${enFormat.clock(t)}`,
    stepBack: 'Previous event',
    stepForward: 'Next event',
    speed: 'Speed',
    auto: 'Auto',
    automatic: 'automatic',
    autoSpeed: 'Automatic speed: slow down at key events',
    relativeSpeed: (speed: number) => {
      const factor = Math.max(speed, 1 / speed)
      const slower = speed < 1
      return factor < 1.05
        ? 'real time'
        : `${enFormat.number(factor, factor < 10 ? 1 : 0)}× ${slower ? 'slower' : 'faster'}`
    },
    undo: 'Undo',
    redo: 'Redo',
    seed: (seed: number) => `seed ${seed}`,
    faultCount: (count: number) => `${enFormat.number(count)} ${enFormat.plural(count, 'fault', 'faults')}`,
    withShortcut: (title: string, key: string) => `${title} (${key})`,
    simulating: 'simulating…',
  },
}

const fr: typeof en = {
  playback: {
    label: 'Lecture',
    play: 'Lancer la lecture',
    pause: 'Mettre en pause',
    toStart: 'Aller au début',
    toEnd: 'Aller à la fin',
    goTo: (subject, t) => `${subject}, à ${frFormat.clock(t)}`,
    stepBack: 'Événement précédent',
    stepForward: 'Événement suivant',
    speed: 'Vitesse',
    auto: 'Auto',
    automatic: 'automatique',
    autoSpeed: 'Vitesse automatique\u202f: ralentir aux moments clés',
    relativeSpeed: (speed) => {
      const factor = Math.max(speed, 1 / speed)
      const slower = speed < 1
      return factor < 1.05
        ? 'temps réel'
        : `${slower ? 'ralenti' : 'accéléré'} ×${frFormat.number(factor, factor < 10 ? 1 : 0)}`
    },
    undo: 'Annuler',
    redo: 'Rétablir',
    seed: (seed) => `graine ${seed}`,
    faultCount: (count) => `${frFormat.number(count)} ${frFormat.plural(count, 'panne', 'pannes')}`,
    withShortcut: (title, key) => `${title} (${key})`,
    simulating: 'simulation…',
  },
}

export const playbackTexts = { en, fr }
