// The situations that the lesson opens, including the counterexample of each claim.
import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { WalSettings } from '../parameters.ts'

/** One write every 40 ms, with no randomness in the timing. */
export const EXACT = { jitter: 0, arrivals: 'regular' } as const

/** No background traffic, on a network that is slow enough to follow each write. */
export const QUIET = { ...EXACT, requestRate: 0, latency: 20 }

/** With asynchronous commit, the periodic fsync at 200 ms falls between the second write and the third. */
export const FOUR_WRITES = ['a=5', 'b=2', 'c=8', 'a=6'].map(
  (change, index) => `ask client put ${change} at ${135 + 30 * index}ms`,
)

export const CRASH_AND_RESTART = [...FOUR_WRITES, 'crash store at 280ms', 'restart store at 320ms']

export const situations: readonly SituationSpec<WalSettings>[] = [
  {
    id: 'log-and-replay',
    title: { en: 'Recovery from the log', fr: 'La reprise à partir du journal' },
    summary: {
      en: 'The database saves each write in its log before it acknowledges it. A crash erases its memory, so it replays the log.',
      fr: 'La base consigne chaque écriture dans son journal avant de l’acquitter. Un crash efface sa mémoire : elle rejoue alors le journal.',
    },
    tryThis: {
      en: 'Switch to the “Asynchronous commit” variant. Does every acknowledged write still come back?',
      fr: 'Passez à la variante « Commit asynchrone ». Retrouve-t-on encore toutes les écritures acquittées ?',
    },
    showMe: {
      variant: 'background',
      answeredAtMs: 395,
      answer: {
        en: 'No. Two of the four writes were acknowledged but not yet on disk, so the crash erased them.',
        fr: 'Non. Deux des quatre écritures étaient acquittées sans être encore sur le disque : le crash les a effacées.',
      },
    },
    variant: 'everyWrite',
    parameters: QUIET,
    untilMs: 1000,
    interventions: [...CRASH_AND_RESTART, 'ask client get key=a at 288ms', 'ask client get key=a at 350ms'],
    atMs: 134,
    point: {
      mainEventMs: 280,
      madeAtMs: 395,
      says: {
        en: 'The crash erased the table, but the log on disk brought back every write.',
        fr: 'Le crash a effacé la table, mais le journal, resté sur le disque, a restitué toutes les écritures.',
      },
    },
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'The database saves each write in its log before it acknowledges it.',
      fr: 'La base enregistre chaque écriture dans son journal avant de l’acquitter.',
    },
    tryThis: {
      en: 'Crash the database, then restart it. Is any acknowledged write missing?',
      fr: 'Faites planter la base, puis redémarrez-la. Manque-t-il une écriture acquittée ?',
    },
    yourTurn: { speed: 0.3 },
    parameters: {
      arrivals: 'regular',
      jitter: 0,
      requestRate: 3,
      latency: 100,
      segmentSize: 5,
      checkpointInterval: 2000,
    },
    untilMs: 18_000,
    atMs: 320,
    interventions: [],
  },
  {
    id: 'saved-and-gone',
    title: { en: 'Acknowledged writes are lost', fr: 'Des écritures acquittées sont perdues' },
    summary: {
      en: 'The database acknowledges writes immediately, but flushes its log to disk only every 200 ms. It crashes 30 ms before the next flush.',
      fr: 'La base acquitte les écritures immédiatement, mais n’appelle fsync que toutes les 200 ms. Elle plante 30 ms avant le prochain fsync.',
    },
    variant: 'background',
    parameters: EXACT,
    untilMs: 2000,
    interventions: ['crash store at 370ms', 'restart store at 700ms'],
    atMs: 20,
  },
  {
    id: 'half-a-record',
    title: { en: 'A torn write', fr: 'Une écriture partielle' },
    summary: {
      en: 'The database crashes during an fsync, leaving an incomplete record. That write was never acknowledged, so recovery can safely remove it.',
      fr: 'La base plante pendant un fsync et laisse un enregistrement incomplet. Cette écriture n’a jamais été acquittée : la reprise peut donc la supprimer sans risque.',
    },
    variant: 'everyWrite',
    parameters: EXACT,
    untilMs: 2000,
    interventions: ['crash store at 374ms', 'restart store at 700ms'],
  },
  {
    id: 'tear-becomes-damage',
    demonstrates: ['cutTail'],
    title: { en: 'A torn write left in the log', fr: 'Une écriture partielle non tronquée' },
    summary: {
      en: 'The database appends new records after an incomplete one. After the next crash, recovery stops at the incomplete record and cannot reach the later writes.',
      fr: 'La base ajoute des enregistrements à la suite d’un enregistrement incomplet. Après le crash suivant, la reprise s’arrête sur celui-ci et n’atteint pas les écritures plus récentes.',
    },
    variant: 'everyWrite',
    parameters: { ...EXACT, cutTail: false },
    untilMs: 2500,
    interventions: ['crash store at 374ms', 'restart store at 700ms', 'crash store at 1.2s', 'restart store at 1.5s'],
  },
  {
    id: 'zeros-for-data',
    title: { en: 'Zeros read as data', fr: 'Des zéros lus comme des données' },
    summary: {
      en: 'A crash leaves a record whose last bytes are still zeros. Without checksums, recovery takes those zeros for a value.',
      fr: 'Un crash laisse un enregistrement dont les derniers octets sont encore à zéro. Sans somme de contrôle, la reprise prend ces zéros pour une valeur.',
    },
    variant: 'everyWrite',
    parameters: { ...EXACT, crc: false },
    untilMs: 1000,
    interventions: ['crash store at 374ms', 'restart store at 700ms'],
  },
  {
    id: 'damage-reported',
    title: { en: 'A checksum detects corruption', fr: 'Une corruption détectée' },
    summary: {
      en: 'A bit flips in an old record, so its checksum no longer matches. The database refuses to open until an operator truncates the log at that record.',
      fr: 'Un bit s’inverse dans un ancien enregistrement, dont la somme de contrôle ne correspond plus. La base refuse de s’ouvrir tant qu’un opérateur n’a pas tronqué le journal à cet endroit.',
    },
    variant: 'everyWrite',
    parameters: EXACT,
    untilMs: 2500,
    interventions: [
      'disk corrupt store at 600ms',
      'crash store at 800ms',
      'restart store at 1.1s',
      'do store repair at 1.8s',
    ],
  },
  {
    id: 'silently-wrong',
    demonstrates: ['crc'],
    title: { en: 'Silent corruption', fr: 'Une corruption silencieuse' },
    summary: {
      en: 'A bit flips on the disk, and checksums are not verified. After a restart, an account that held 8000 holds 8001.',
      fr: 'Un bit s’inverse sur le disque, et les sommes de contrôle ne sont pas vérifiées. Après un redémarrage, le solde d’un compte passe de 8000 à 8001.',
    },
    variant: 'everyWrite',
    parameters: { ...EXACT, crc: false, requestRate: 0 },
    untilMs: 2000,
    interventions: [
      'ask client put account=8000 at 200ms',
      'disk corrupt store at 500ms',
      'crash store at 800ms',
      'restart store at 1.1s',
      'ask client get key=account at 1.4s',
    ],
  },
  {
    id: 'counted-twice',
    demonstrates: ['numbered'],
    title: { en: 'Increments applied twice', fr: 'Des incréments appliqués deux fois' },
    summary: {
      en: 'The checkpoint does not record which writes it includes. Recovery therefore replays increments that had already been applied.',
      fr: 'Le checkpoint n’indique pas quelles écritures il contient. La reprise rejoue donc des incréments déjà appliqués.',
    },
    variant: 'everyWrite',
    parameters: { ...EXACT, numbered: false, changes: 'add', requestRate: 5, checkpointInterval: 1000 },
    untilMs: 3000,
    interventions: ['crash store at 1.5s', 'restart store at 2s'],
  },
  {
    id: 'one-write-each',
    title: { en: 'The cost of one fsync per write', fr: 'Le coût d’un fsync par écriture' },
    summary: {
      en: 'An fsync takes 10 ms, so the database can commit only 100 writes per second. It receives 150, and falls behind. Group commit would keep up.',
      fr: 'Un fsync dure 10 ms : la base ne peut donc valider que 100 écritures par seconde. Elle en reçoit 150 et prend du retard. Avec le group commit, elle suivrait le rythme.',
    },
    variant: 'everyWrite',
    parameters: { ...EXACT, requestRate: 150 },
    untilMs: 3000,
    interventions: [],
  },
  {
    id: 'disk-full',
    title: { en: 'A full disk', fr: 'Un disque plein' },
    summary: {
      en: 'The disk fills up, so the database stops rather than acknowledge a write that it cannot log. Once space is freed, it recovers every acknowledged write.',
      fr: 'Le disque est plein : la base s’arrête plutôt que d’acquitter une écriture qu’elle ne peut pas journaliser. Une fois de l’espace libéré, elle retrouve toutes les écritures acquittées.',
    },
    variant: 'group',
    parameters: EXACT,
    untilMs: 2500,
    interventions: ['disk full store from 500ms to 1.2s', 'restart store at 1.4s'],
  },
]
