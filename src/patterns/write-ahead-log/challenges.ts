// What learners are asked to bring about with faults of their own, from easy to hard.
import type { Challenge } from '../challenge.ts'
import { violates } from '../common/goals.ts'

export const challenges: readonly Challenge[] = [
  {
    id: 'saved-then-gone',
    title: { en: 'Lose a saved change', fr: 'Perdez une modification enregistrée' },
    task: {
      en: 'The log is forced to disk once a second. Have the store start again without the change that it called saved.',
      fr: 'Le journal est forcé sur disque une fois par seconde. Faites redémarrer la base sans la modification qu’elle a dite enregistrée.',
    },
    hint: { en: 'Written is not yet forced.', fr: 'Écrit ne veut pas encore dire forcé sur disque.' },
    setup: {
      variant: 'background',
      parameters: { flushInterval: 1000, requestRate: 0 },
      untilMs: 4000,
      interventions: ['ask client put account=8000 at 1200ms'],
    },
    limits: { most: 1, kinds: ['crash'] },
    goal: violates('acked-survives-crash'),
  },
  {
    id: 'replayed-twice',
    title: { en: 'Replay a change twice', fr: 'Rejouez une modification deux fois' },
    task: {
      en: 'Changes are additions, and the table does not say which ones it holds. Have one counted twice.',
      fr: 'Les modifications sont des additions, et la table ne dit pas lesquelles elle contient. Faites-en compter une deux fois.',
    },
    hint: {
      en: 'It must be in the log and in the table on disk. When is the table written?',
      fr: 'Elle doit être dans le journal et dans la table sur disque. Quand la table est-elle écrite ?',
    },
    setup: {
      variant: 'everyWrite',
      parameters: { numbered: false, changes: 'add', requestRate: 4, checkpointInterval: 2000 },
      untilMs: 4000,
    },
    limits: { most: 1, kinds: ['crash'] },
    goal: violates('replay-idempotent'),
  },
  {
    id: 'torn-record',
    title: { en: 'Have half a record believed', fr: 'Faites croire à un demi-enregistrement' },
    task: {
      en: 'Checksums are not looked at. Tear the record of 1 s, and have the store take it for whole when it starts again.',
      fr: 'Les sommes de contrôle sont ignorées. Tronquez l’enregistrement de 1 s, et faites-le prendre pour entier au redémarrage.',
    },
    hint: {
      en: 'Cut the power while the record is being forced. A slow disk makes that moment longer.',
      fr: 'Coupez le courant pendant l’écriture forcée. Un disque lent allonge ce moment.',
    },
    setup: {
      variant: 'everyWrite',
      parameters: { crc: false, requestRate: 0 },
      untilMs: 3000,
      interventions: ['ask client put account=8000 at 1s'],
    },
    limits: { most: 2, kinds: ['crash', 'diskSlow'] },
    goal: violates('corruption-detected'),
  },
]
