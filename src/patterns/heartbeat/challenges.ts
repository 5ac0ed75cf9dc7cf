// What learners are asked to bring about with faults of their own, from easy to hard.
import type { Challenge } from '../challenge.ts'
import { DELAY, happens, violates } from '../common/goals.ts'

export const challenges: readonly Challenge[] = [
  {
    id: 'alive-but-accused',
    title: { en: 'Have a healthy node declared dead', fr: 'Faites déclarer mort un nœud sain' },
    task: {
      en: 'Every node works and every beat arrives. Make n1 take one of them for dead.',
      fr: 'Tous les nœuds travaillent et tous les battements arrivent. Faites que n1 en tienne un pour mort.',
    },
    hint: {
      en: 'n1 measures the gap between two beats, not how long they travel.',
      fr: 'n1 mesure l’écart entre deux battements, pas la durée de leur trajet.',
    },
    setup: { variant: 'fixed', untilMs: 8000 },
    limits: { most: 1, kinds: DELAY },
    goal: violates('accuracy'),
  },
  {
    id: 'blame-the-watcher',
    title: { en: 'Let the watcher be the problem', fr: 'Faites du surveillant le problème' },
    task: {
      en: 'Leave the network and the watched nodes alone, and still make n1 accuse one.',
      fr: 'Sans toucher au réseau ni aux nœuds surveillés, faites quand même accuser l’un d’eux par n1.',
    },
    hint: {
      en: 'n1 cannot tell their silence from its own absence.',
      fr: 'n1 ne distingue pas leur silence de sa propre absence.',
    },
    setup: { variant: 'fixed', parameters: { doubtsItself: false }, untilMs: 8000 },
    limits: { most: 1, kinds: ['pause', 'crash', 'drift'], spared: ['n2', 'n3', 'n4'] },
    goal: violates('accuracy'),
  },
  {
    id: 'fool-swim',
    title: { en: 'Fool SWIM', fr: 'Trompez SWIM' },
    task: {
      en: 'Before it accuses, n1 asks others to try. Have the healthy n3 declared dead, losing only messages from or to n3.',
      fr: 'Avant d’accuser, n1 demande à d’autres d’essayer. Faites déclarer mort n3, qui va bien, en ne perdant que des messages de ou vers n3.',
    },
    hint: {
      en: 'One bad link is not enough. Follow the indirect pings.',
      fr: 'Un seul mauvais lien ne suffit pas. Suivez les pings indirects.',
    },
    setup: { variant: 'swim', untilMs: 14_000 },
    limits: { most: 3, kinds: ['cut'] },
    goal: violates('accuracy'),
    avoid: {
      when: happens('message.dropped', ({ from, to }) => ![from, to].includes('n3')),
      says: {
        en: 'a message that is neither from nor to n3 is lost',
        fr: 'un message qui ne concerne pas n3 est perdu',
      },
    },
  },
]
