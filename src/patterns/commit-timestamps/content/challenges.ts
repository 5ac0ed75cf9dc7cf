import type { Challenge } from '../../../pattern-api/challenge.ts'
import { DELAY, once, typedConditions, violates } from '../../../pattern-parts/goals.ts'
import { US_PER_S } from '../../../sim/time.ts'
import type { TimestampSettings } from '../parameters.ts'
import type { TimestampTrace } from '../protocol/trace.ts'
import { QUIET, twoWrites } from './situations.ts'

const { happens } = typedConditions<TimestampTrace>()

const CORRECT_CLOCKS = { ...QUIET, errorA: 0 }

export const challenges: readonly Challenge<TimestampSettings>[] = [
  {
    id: 'defeat-commit-wait',
    title: { en: 'Defeat commit wait', fr: 'Déjouez le commit wait' },
    task: {
      en: 'Both clocks are correct, and ε is 300 ms. At 1 s, @ann writes to @a, and then to @b. Move one clock so that her second write gets the smaller timestamp.',
      fr: 'Les deux horloges sont à l’heure, et ε vaut 300 ms. À 1 s, @ann écrit sur @a, puis sur @b. Décalez une horloge pour que sa seconde écriture reçoive la plus petite estampille.',
    },
    hint: {
      en: 'How far apart are the two timestamps when nothing goes wrong?',
      fr: 'Quel est l’écart entre les deux estampilles quand tout va bien ?',
    },
    secondHint: {
      en: 'An error just above ε is not enough. Set the clock of @b back by more than that gap, before the second write arrives.',
      fr: 'Une erreur à peine supérieure à ε ne suffit pas. Retardez l’horloge de @b de plus que cet écart, avant l’arrivée de la seconde écriture.',
    },
    setup: { variant: 'trueTime', parameters: CORRECT_CLOCKS, untilMs: 4000, interventions: [twoWrites('ann', 1000)] },
    limits: { most: 1, kinds: ['skew'] },
    goal: violates('external-consistency'),
  },
  {
    id: 'hide-a-write',
    title: { en: 'Hide a write from a snapshot', fr: 'Cachez une écriture à un snapshot' },
    task: {
      en: 'The shards ignore the safe time. @ann writes at 0.5 s, and @reader reads at 2 s. Without touching a clock, make the snapshot miss a write that belongs in it.',
      fr: 'Les shards ignorent le safe time. @ann écrit à 0,5 s, et @reader lit à 2 s. Sans toucher aux horloges, faites en sorte que le snapshot omette une écriture qui en fait partie.',
    },
    hint: {
      en: 'When does a write have a timestamp, but stay invisible?',
      fr: 'À quel moment une écriture a-t-elle une estampille tout en restant invisible ?',
    },
    secondHint: {
      en: 'Delay the write so that it arrives shortly before 2 s. If it arrives later, its timestamp is above that of the read.',
      fr: 'Retardez l’écriture pour qu’elle arrive peu avant 2 s. Si elle arrive plus tard, son estampille dépasse celle de la lecture.',
    },
    setup: {
      variant: 'trueTime',
      parameters: { ...CORRECT_CLOCKS, safeTime: false },
      untilMs: 4000,
      interventions: ['ask ann write to=a at 500ms', 'ask reader read at 2s'],
    },
    limits: { most: 1, kinds: DELAY },
    goal: violates('stable-snapshots'),
  },
  {
    id: 'long-wait',
    title: { en: 'Stretch a commit wait', fr: 'Allongez un commit wait' },
    task: {
      en: '@reader reads at 1 s, and @ann writes at 1.5 s. Without touching the shards, make one of them start a commit wait of at least 2 s.',
      fr: '@reader lit à 1 s, et @ann écrit à 1,5 s. Sans toucher aux shards, amenez l’un d’eux à commencer un commit wait d’au moins 2 s.',
    },
    hint: {
      en: 'Apart from its own clock, what can make a shard choose a large timestamp?',
      fr: 'En dehors de sa propre horloge, qu’est-ce qui peut pousser un shard à choisir une grande estampille ?',
    },
    secondHint: {
      en: 'A write must come after every snapshot that has been read, and @reader chooses its timestamp with its own clock.',
      fr: 'Une écriture doit venir après tous les snapshots déjà lus, et @reader choisit son estampille avec sa propre horloge.',
    },
    setup: {
      variant: 'trueTime',
      parameters: CORRECT_CLOCKS,
      untilMs: 5000,
      interventions: ['ask reader read at 1s', 'ask ann write to=a at 1500ms'],
    },
    limits: { most: 1, kinds: ['skew', ...DELAY], spared: ['a', 'b'] },
    goal: once(
      happens('timer.set', ({ timer, t, due }) => timer === 'commitWait' && due - t >= 2 * US_PER_S),
      { en: 'a shard starts a commit wait of at least 2 s', fr: 'un shard commence un commit wait d’au moins 2 s' },
    ),
  },
]
