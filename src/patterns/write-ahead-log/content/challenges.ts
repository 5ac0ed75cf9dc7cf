import type { Challenge } from '../../../pattern-api/challenge.ts'
import { violates } from '../../../pattern-parts/goals.ts'
import type { WalSettings } from '../parameters.ts'

export const challenges: readonly Challenge<WalSettings>[] = [
  {
    id: 'saved-then-gone',
    title: { en: 'Lose an acknowledged write', fr: 'Perdez une écriture acquittée' },
    task: {
      en: 'The database calls fsync once per second, and the client sends a write at 1.2 s. Make the database restart without that write, even though it has acknowledged it.',
      fr: 'La base appelle fsync une fois par seconde, et le client envoie une écriture à 1,2 s. Faites en sorte que la base acquitte cette écriture, puis redémarre sans elle.',
    },
    hint: {
      en: 'Where is the write at the moment when it is acknowledged?',
      fr: 'Où se trouve l’écriture au moment où elle est confirmée ?',
    },
    secondHint: {
      en: 'The write stays in memory until the fsync at 2 s. Crash the database before then, and restart it.',
      fr: 'L’écriture reste en mémoire jusqu’au fsync prévu à 2 s. Faites planter la base avant cet instant, puis redémarrez-la.',
    },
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
    title: { en: 'Apply a write twice', fr: 'Faites appliquer deux fois une écriture' },
    task: {
      en: 'Each write adds to a value, and checkpoints do not record which writes they include. Make recovery apply a write twice.',
      fr: 'Chaque écriture augmente une valeur, et les checkpoints n’indiquent pas quelles écritures ils contiennent. Faites en sorte que la reprise applique deux fois une écriture.',
    },
    hint: {
      en: 'Recovery rebuilds the data from two sources. Can they overlap?',
      fr: 'La reprise reconstruit les données à partir de deux sources. Peuvent-elles se recouper ?',
    },
    secondHint: {
      en: 'The write must be both in the log and in a checkpoint. The first checkpoint is taken at 2 s, so crash the database after that.',
      fr: 'L’écriture doit figurer à la fois dans le journal et dans un checkpoint. Le premier checkpoint a lieu à 2 s : faites planter la base après.',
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
    title: { en: 'Get a torn write accepted', fr: 'Faites accepter une écriture partielle' },
    task: {
      en: 'Checksums are not verified. Interrupt the write that the client sends at 1 s, so that recovery mistakes the partial record for a complete one.',
      fr: 'Les sommes de contrôle ne sont pas vérifiées. Interrompez l’écriture que le client envoie à 1 s, pour que la reprise prenne l’enregistrement partiel pour un enregistrement complet.',
    },
    hint: {
      en: 'At what point is only a part of the record on the disk?',
      fr: 'À quel moment le disque ne contient-il qu’une partie de l’enregistrement ?',
    },
    secondHint: {
      en: 'Crash the database near the end of the fsync, to cut the record in its value, then restart it. The fsync takes only 10 ms, but a slow disk gives you more time.',
      fr: 'Faites planter la base vers la fin du fsync, pour couper l’enregistrement dans sa valeur, puis redémarrez-la. Le fsync ne dure que 10 ms, mais un disque lent vous laisse plus de temps.',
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
