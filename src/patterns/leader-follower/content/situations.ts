// Ready-made runs for the lesson, and the counterexamples of the claims.
import type { SituationSpec } from '../../../pattern-api/definePattern.ts'
import { YOUR_TURN } from '../../../pattern-parts/yourTurn.ts'
import type { ReplicationSettings } from '../parameters.ts'

/** No background traffic and no jitter, so that every time can be calculated by hand. */
export const SCRIPTED = { requestRate: 0, jitter: 0 }

/** A network slow enough to follow each message, and a monitor that reacts within a second. */
export const SLOW_MOTION = { ...SCRIPTED, latency: 100, failoverAfter: 800 }

export const write = (value: number, atMs: number) => `ask client put x=${value} at ${atMs}ms`

/** The leader ships its log every 100 ms. x=5 and x=6 leave at 1100 ms, and the rest would leave at 1200 ms. */
const FIVE_WRITES = [
  'ask client put x=5 at 1010ms',
  'ask client put x=6 at 1040ms',
  'ask client put x=7 at 1110ms',
  'ask client put x=8 at 1130ms',
  'ask client put x=9 at 1150ms',
]

const LEADER_CRASH = {
  variant: 'async',
  parameters: SCRIPTED,
  untilMs: 8000,
  interventions: [...FIVE_WRITES, 'crash leader at 1190ms', 'restart leader at 5s'],
}

export const LAGGING_FOLLOWERS = {
  variant: 'async',
  parameters: { ...SCRIPTED, readFromLeader: false },
  untilMs: 3000,
  interventions: [
    'delay +400ms on leader--f2 from 1s to 2s',
    'ask client put x=7 at 800ms',
    'ask client put x=8 at 1110ms',
    'ask client get key=x by=f1 at 1150ms',
    'ask client get key=x by=f1 at 1250ms',
    'ask client get key=x by=f2 at 1350ms',
  ],
}

/** The leader is cut off from both followers, and later crashes. */
const SEMI_SYNC_TIMEOUT = {
  variant: 'semiSync',
  parameters: SCRIPTED,
  untilMs: 20_000,
  interventions: [
    'ask client put x=6 at 500ms',
    'cut leader--f1 from 1s to 15s',
    'cut leader--f2 from 1s to 15s',
    'ask client put x=7 at 2s',
    'ask client put x=8 at 13s',
    'crash leader at 14s',
  ],
}

/** Only f2 has the last write. */
const STALE_PROMOTION = {
  variant: 'sync',
  parameters: { ...SCRIPTED, promoteLatest: false },
  untilMs: 6000,
  interventions: [
    'ask client put x=6 at 500ms',
    'cut leader--f1 from 1s to 3s',
    'ask client put x=7 at 1100ms',
    'crash leader at 1500ms',
  ],
}

export const situations: readonly SituationSpec<ReplicationSettings>[] = [
  {
    id: 'left-behind',
    title: { en: 'The leader crashes before it has replicated', fr: 'Le leader plante avant d’avoir répliqué' },
    summary: {
      en: 'The leader acknowledges each write immediately, and copies its log to the followers every 400 ms. It crashes while it has the only copy of two writes.',
      fr: 'Le leader acquitte aussitôt chaque écriture, et copie son journal chez les followers toutes les 400 ms. Il plante alors qu’il détient la seule copie de deux écritures.',
    },
    tryThis: {
      en: 'Switch to the “Synchronous” variant. Is an acknowledged write still lost?',
      fr: 'Passez à la variante « Synchrone ». Perd-on encore une écriture acquittée ?',
    },
    showMe: {
      variant: 'sync',
      answeredAtMs: 2350,
      answer: {
        en: 'No. The leader now waits for a follower before it acknowledges a write, so the new leader has all 3 acknowledged writes.',
        fr: 'Non. Le leader attend désormais un follower avant d’acquitter : le nouveau leader possède donc les 3 écritures acquittées.',
      },
    },
    variant: 'async',
    parameters: { ...SLOW_MOTION, shipInterval: 400 },
    untilMs: 5000,
    interventions: [
      write(1, 100),
      write(2, 230),
      write(3, 450),
      write(4, 580),
      'crash leader at 790ms',
      'ask client get key=x by=f1 at 2050ms',
      write(5, 2600),
      'restart leader at 3200ms',
      write(6, 3800),
    ],
    atMs: 99,
    point: {
      mainEventMs: 790,
      madeAtMs: 2350,
      skippedMs: [2250],
      says: {
        en: 'Writes 3 and 4 were acknowledged but not yet replicated, so the failover lost them.',
        fr: 'Les écritures 3 et 4 étaient acquittées, mais pas encore répliquées : le failover les a perdues.',
      },
    },
  },
  {
    ...YOUR_TURN,
    summary: {
      en: 'The leader acknowledges each write immediately, and copies its log to the followers once a second.',
      fr: 'Le leader acquitte chaque écriture immédiatement, et copie son journal vers les followers une fois par seconde.',
    },
    tryThis: {
      en: 'Crash the leader while it is ahead of its followers. Is an acknowledged write lost?',
      fr: 'Faites planter le leader quand il a de l’avance sur ses followers. Perd-on une écriture acquittée ?',
    },
    yourTurn: { speed: 0.35 },
    parameters: {
      requestRate: 4,
      arrivals: 'regular',
      latency: 100,
      jitter: 0,
      failoverAfter: 800,
      shipInterval: 1000,
    },
    untilMs: 21_000,
    atMs: 190,
    interventions: [],
  },
  {
    ...LEADER_CRASH,
    id: 'saved-and-gone',
    title: { en: 'A failover loses writes', fr: 'Un failover fait perdre des écritures' },
    summary: {
      en: 'The leader acknowledges five writes, then crashes 10 ms before it is due to send the last three to its followers.',
      fr: 'Le leader acquitte cinq écritures, puis plante 10 ms avant l’envoi des trois dernières.',
    },
    tryThis: {
      en: 'Switch to semi-synchronous replication. Is an acknowledged write still lost?',
      fr: 'Passez à la réplication semi-synchrone. Perd-on encore une écriture acquittée ?',
    },
    showMe: {
      variant: 'semiSync',
      answeredAtMs: 4300,
      answer: {
        en: 'No. Each write reached a follower before it was acknowledged, so the new leader has all five.',
        fr: 'Non. Chaque écriture a atteint un follower avant d’être acquittée : le nouveau leader les possède toutes les cinq.',
      },
    },
    atMs: 1000,
    point: {
      mainEventMs: 1190,
      madeAtMs: 4300,
      says: {
        en: 'Three acknowledged writes had not been replicated, so the failover lost them.',
        fr: 'Trois écritures acquittées n’avaient pas été répliquées : le failover les a perdues.',
      },
    },
  },
  {
    id: 'try-it-yourself',
    title: { en: 'Crash the leader yourself', fr: 'Faites planter le leader' },
    summary: {
      en: 'Replication is running normally. Crash the leader just after it acknowledges a write, and check whether the new leader has that write.',
      fr: 'La réplication fonctionne normalement. Faites planter le leader juste après l’acquittement d’une écriture, puis vérifiez si le nouveau leader la possède.',
    },
    variant: 'async',
    untilMs: 20_000,
    interventions: [],
  },
  {
    ...LEADER_CRASH,
    id: 'waited-for-one',
    title: { en: 'A failover without data loss', fr: 'Un failover sans perte' },
    summary: {
      en: 'The leader acknowledges each write only once a follower has it. When the leader crashes, no acknowledged write is lost.',
      fr: 'Le leader n’acquitte chaque écriture que lorsqu’un follower l’a aussi. Quand il plante, aucune écriture acquittée n’est perdue.',
    },
    variant: 'sync',
  },
  {
    ...LAGGING_FOLLOWERS,
    id: 'where-is-my-comment',
    demonstrates: ['readFromLeader'],
    title: { en: 'A client misses its own write', fr: 'Un client ne voit pas son écriture' },
    summary: {
      en: 'The client writes x=8 and receives an acknowledgement. It then reads from a lagging follower, which returns x=7.',
      fr: 'Le client écrit x=8 et reçoit un acquittement. Il lit ensuite sur un follower en retard, qui renvoie x=7.',
    },
    interventions: LAGGING_FOLLOWERS.interventions.slice(0, 4),
  },
  {
    ...LAGGING_FOLLOWERS,
    id: 'back-in-time',
    title: { en: 'Reads go back in time', fr: 'Des lectures qui remontent le temps' },
    summary: {
      en: 'The client reads x=8 from @f1. It then reads from @f2, which is further behind and returns x=7.',
      fr: 'Le client lit x=8 sur @f1. Il lit ensuite sur @f2, qui a plus de retard et renvoie x=7.',
    },
  },
  {
    ...SEMI_SYNC_TIMEOUT,
    id: 'waited-long-enough',
    title: { en: 'The semi-synchronous timeout', fr: 'Le timeout semi-synchrone' },
    summary: {
      en: 'The leader cannot reach its followers. After 10 s, it acknowledges writes without them. It then crashes, and those writes are lost.',
      fr: 'Le leader ne joint plus ses followers. Au bout de 10 s, il acquitte les écritures sans eux. Il plante ensuite, et ces écritures sont perdues.',
    },
  },
  {
    ...STALE_PROMOTION,
    id: 'wrong-one-promoted',
    demonstrates: ['promoteLatest'],
    title: { en: 'A lagging follower is promoted', fr: 'Un follower en retard est promu' },
    summary: {
      en: 'When the leader crashes, @f2 has the last write but @f1 does not. The monitor promotes @f1, because it answers first.',
      fr: 'Quand le leader plante, la dernière écriture a atteint @f2, mais pas @f1. Le superviseur promeut @f1, qui a répondu le premier.',
    },
  },
  {
    ...LEADER_CRASH,
    id: 'never-rewound',
    demonstrates: ['rewind'],
    harmOutlastsViolations: true,
    title: { en: 'An old leader keeps its divergent log', fr: 'Un ancien leader garde son journal divergent' },
    summary: {
      en: 'The old leader comes back without deleting its unreplicated writes. It returns x=9, a value that no other server has.',
      fr: 'L’ancien leader revient sans supprimer ses écritures non répliquées. Il renvoie x=9, une valeur qu’aucun autre serveur ne possède.',
    },
    parameters: { ...SCRIPTED, rewind: false, readFromLeader: false },
    interventions: [
      ...FIVE_WRITES,
      'pause leader from 1190ms to 5s',
      'ask client get key=x by=f2 at 6s',
      'ask client get key=x by=leader at 6500ms',
    ],
  },
  {
    id: 'forty-three-seconds',
    title: { en: 'GitHub’s 43-second outage', fr: 'Les 43 secondes de coupure chez GitHub' },
    summary: {
      en: 'This replays GitHub’s 2018 incident ten times faster. The leader is cut off for 4.3 s and is replaced. Each leader ends up with writes that the other lacks.',
      fr: 'L’incident de GitHub en 2018 est rejoué dix fois plus vite. Le leader, isolé pendant 4,3 s, est remplacé. Chacun des deux leaders a alors des écritures que l’autre n’a pas.',
    },
    variant: 'async',
    parameters: { requestRate: 8 },
    untilMs: 12_000,
    interventions: ['f1', 'f2', 'monitor'].map((id) => `cut leader--${id} from 3s to 7300ms`),
  },
  {
    id: 'nobody-to-wait-for',
    title: { en: 'Synchronous writes block', fr: 'Les écritures synchrones sont bloquées' },
    summary: {
      en: 'Both followers are down, so the leader cannot acknowledge any write until one of them restarts.',
      fr: 'Les deux followers sont en panne. Le leader ne peut acquitter aucune écriture tant que l’un d’eux n’a pas redémarré.',
    },
    variant: 'sync',
    untilMs: 12_000,
    interventions: ['crash f1 at 3s', 'crash f2 at 3s', 'restart f2 at 8s'],
  },
]
