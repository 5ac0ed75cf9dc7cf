// The scenes leave time for a program that sends one entry per heartbeat. A client starts with s1, and then stays with the
// last server that responded. So when s2 leads first, one client can stay with it while the other goes to s1.
import { ids } from '../../pattern-parts/topologies.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import { delayCopy } from '../common/delayCopy.ts'
import type { Exercise } from '../exercise.ts'
import { type ProgramTrace, sending } from '../raft-election/trace.ts'
import type { LogSettings } from '../raft-log/cluster.ts'
import { S1_CAMPAIGNS, STAGED } from '../raft-log/scenes.ts'

const S2_CAMPAIGNS = 'do s2 startElection at 20ms'

const RETRYING = { ...STAGED, requestTimeout: 1000 }

const powerCut = (atMs: number) =>
  ids('s', 3).flatMap((id) => [`crash ${id} at ${atMs}ms`, `restart ${id} at ${atMs + 20}ms`])

/** The first client gets no response to its write, and the second one reads and overwrites it before the retry. */
const OVERWRITTEN_BEFORE_RETRY = [
  S1_CAMPAIGNS,
  'cut s1->client from 100ms to 700ms',
  'ask client put x=1 at 150ms',
  'ask client2 get key=x at 250ms',
  'ask client2 put x=2 at 450ms',
]

export const scenes: Exercise<LogSettings>['scenes'] = [
  {
    id: 'reads-and-writes',
    title: { en: 'Reads what another client has written', fr: 'Lit ce qu’un autre client a écrit' },
    seeds: 1,
    untilMs: 1400,
    interventions: [
      S1_CAMPAIGNS,
      'ask client put x=1 at 100ms',
      'ask client2 get key=x at 280ms',
      'ask client2 put x=2 at 400ms',
      'ask client put y=3 at 550ms',
      'ask client get key=x at 750ms',
      'ask client2 get key=y at 850ms',
    ],
  },
  {
    id: 'missing-keys',
    title: {
      en: 'Deletes a key, and tells a missing key from 0',
      fr: 'Supprime une clé, et distingue une clé absente de 0',
    },
    parameters: STAGED,
    seeds: 1,
    untilMs: 2300,
    interventions: [
      S1_CAMPAIGNS,
      'ask client get key=x at 100ms',
      'ask client put x=0 at 300ms',
      'ask client2 put y=1 at 400ms',
      'ask client get key=x at 600ms',
      'ask client delete key=x at 800ms',
      'ask client2 delete key=z at 900ms',
      'ask client get key=x at 1100ms',
      'ask client2 get key=y at 1200ms',
      'ask client put x=2 at 1400ms',
      'ask client2 delete key=y at 1500ms',
      'ask client get key=x at 1700ms',
      'ask client2 get key=y at 1800ms',
      'ask client get key=x at 2s',
    ],
  },
  {
    id: 'lagging-follower',
    title: { en: 'Does not read from a follower that is behind', fr: 'Ne lit pas sur un follower en retard' },
    parameters: STAGED,
    seeds: 1,
    untilMs: 1000,
    interventions: [
      S2_CAMPAIGNS,
      'ask client put x=1 at 100ms',
      'cut s2->s1 from 400ms',
      'ask client put x=2 at 420ms',
      'ask client2 get key=x at 700ms',
    ],
  },
  {
    id: 'deposed-leader',
    title: { en: 'Does not read from a deposed leader', fr: 'Ne lit pas sur un leader destitué' },
    parameters: STAGED,
    seeds: 1,
    untilMs: 1800,
    // s2 leads twice, so it may still have the confirmations of its first term. It is replaced before a lease would end.
    interventions: [
      S2_CAMPAIGNS,
      'ask client put x=1 at 100ms',
      'ask client get key=x at 300ms',
      'ask client get key=x at 400ms',
      'do s3 startElection at 600ms',
      'do s2 startElection at 800ms',
      'ask client put y=3 at 850ms',
      'partition s2,client | s1,s3,client2 at 1070ms',
      'do s1 startElection at 1071ms',
      'ask client2 put x=2 at 1100ms',
      'ask client get key=x at 1180ms',
      'ask client get key=x at 1400ms',
      'heal at 1550ms',
    ],
  },
  {
    id: 'late-confirmations',
    title: {
      en: 'Does not trust late or duplicated responses for a read',
      fr: 'Ne se fie pas à des réponses tardives ou dupliquées pour une lecture',
    },
    parameters: { ...STAGED, nodes: 7 },
    seeds: 1,
    untilMs: 1600,
    // s2 keeps only s5 and s6. The responses that confirm its first read arrive after the second, when s1 has replaced it.
    interventions: [
      S2_CAMPAIGNS,
      'ask client put x=1 at 100ms',
      'ask client get key=x at 380ms',
      'delay +750ms on s3->s2 from 380ms',
      'delay +750ms on s4->s2 from 380ms',
      'cut s1->s2 from 380ms',
      'cut s1->s5 from 380ms',
      'cut s1->s6 from 380ms',
      'cut s2--s7 from 380ms',
      'duplicate 100% on s5->s2 from 1s',
      ...['s1', 's3', 's4'].map((id) => `cut s2->${id} from 560ms`),
      'do s1 startElection at 600ms',
      'ask client2 put x=2 at 700ms',
      'ask client get key=x at 1050ms',
    ],
  },
  {
    id: 'new-leader',
    title: {
      en: 'Lets a new leader catch up before it reads',
      fr: 'Laisse un nouveau leader rattraper son retard avant de lire',
    },
    parameters: STAGED,
    seeds: 1,
    untilMs: 1900,
    // s1 has the write, but does not know that it is committed. It cannot commit anything until s3 has caught up.
    interventions: [S2_CAMPAIGNS, 'crash s3 at 25ms', 'ask client put x=1 at 200ms'],
    aimedFaults: [
      {
        linesFor: (event: TraceEvent<ProgramTrace>, { after }) =>
          sending('response')(event)
            ? [
                `cut s2->s1 from ${after(0.5)} to ${after(20)}`,
                `crash s2 at ${after(0.5)}`,
                `restart s3 at ${after(10)}`,
                `do s1 startElection at ${after(20)}`,
                `ask client2 get key=x at ${after(45)}`,
              ]
            : undefined,
      },
    ],
  },
  {
    id: 'overwritten-requests',
    title: {
      en: 'Does not acknowledge a request whose entry is overwritten',
      fr: 'N’acquitte pas une requête dont l’entrée est écrasée',
    },
    parameters: { ...STAGED, clients: 3 },
    seeds: 1,
    untilMs: 2200,
    interventions: [
      S2_CAMPAIGNS,
      'ask client put x=1 at 100ms',
      'ask client3 get key=x at 110ms',
      'partition s2,client,client3 | s1,s3,client2 at 420ms',
      'ask client3 get key=x at 440ms',
      'ask client put x=2 at 450ms',
      'do s1 startElection at 460ms',
      'ask client2 put y=3 at 550ms',
      'ask client2 put y=4 at 700ms',
      'heal at 850ms',
      'do s2 startElection at 1500ms',
      'ask client2 get key=x at 1800ms',
    ],
  },
  {
    id: 'uncommitted-write',
    title: { en: 'Hides a write until it is committed', fr: 'Ne montre une écriture qu’une fois validée' },
    parameters: { ...STAGED, nodes: 4 },
    seeds: 1,
    untilMs: 1800,
    // The read is confirmed while the second write is in the log. Every running server is needed for a majority.
    interventions: [
      S1_CAMPAIGNS,
      'crash s4 at 80ms',
      'ask client put x=1 at 100ms',
      'delay +300ms on s2->s1 from 300ms to 800ms',
      'ask client2 get key=x at 320ms',
      'ask client put x=2 at 500ms',
      'ask client2 delete key=y at 900ms',
    ],
  },
  {
    id: 'lost-responses',
    title: { en: 'Answers a retry without applying it again', fr: 'Répond à une requête répétée sans la réappliquer' },
    parameters: RETRYING,
    seeds: 1,
    untilMs: 2500,
    interventions: [
      S1_CAMPAIGNS,
      'cut s1->client from 100ms to 800ms',
      'ask client put x=1 at 150ms',
      'ask client2 get key=x at 250ms',
      'ask client delete key=y at 320ms',
      'ask client2 put x=2 at 400ms',
      'ask client get key=x at 600ms',
      'ask client2 put y=3 at 700ms',
      'ask client put z=4 at 900ms',
      'ask client2 get key=x at 1900ms',
      'ask client2 get key=y at 2050ms',
    ],
  },
  {
    id: 'retry-before-commit',
    title: { en: 'Skips a duplicate that is already in the log', fr: 'Saute un doublon déjà présent dans le journal' },
    parameters: RETRYING,
    seeds: 1,
    untilMs: 2200,
    interventions: [
      S1_CAMPAIGNS,
      'cut s2->s1 from 100ms to 1250ms',
      'cut s3->s1 from 100ms to 1250ms',
      'ask client put x=1 at 150ms',
      'ask client2 get key=x at 800ms',
      'ask client2 put x=2 at 900ms',
      'ask client2 get key=x at 1900ms',
    ],
  },
  {
    id: 'retry-after-failover',
    title: {
      en: 'Recognizes a retry after a change of leader',
      fr: 'Reconnaît une requête répétée après un changement de leader',
    },
    parameters: RETRYING,
    seeds: 1,
    untilMs: 1900,
    interventions: [...OVERWRITTEN_BEFORE_RETRY, 'do s2 startElection at 800ms', 'ask client2 get key=x at 1600ms'],
  },
  {
    id: 'inherited-request',
    title: {
      en: 'Answers a request that the previous leader did not commit',
      fr: 'Répond à une requête que le leader précédent n’a pas validée',
    },
    parameters: { ...STAGED, requestTimeout: 700 },
    seeds: 1,
    untilMs: 1500,
    interventions: [
      S1_CAMPAIGNS,
      'ask client put x=1 at 100ms',
      'cut s2->s1 from 100ms to 320ms',
      'cut s3->s1 from 100ms to 320ms',
      'crash s1 at 300ms',
      'do s2 startElection at 350ms',
    ],
  },
  {
    id: 'restart',
    title: {
      en: 'Rebuilds the data and the sessions after a restart',
      fr: 'Reconstruit les données et les sessions après un redémarrage',
    },
    parameters: { ...RETRYING, clients: 3 },
    seeds: 1,
    untilMs: 2500,
    interventions: [
      ...OVERWRITTEN_BEFORE_RETRY,
      'ask client3 put y=3 at 200ms',
      'ask client3 put z=4 at 500ms',
      'ask client2 delete key=z at 700ms',
      ...powerCut(950),
      'cut s1->client from 950ms to 1150ms',
      'do s1 startElection at 1s',
      'ask client3 get key=y at 1030ms',
      'ask client2 get key=x at 1700ms',
      'ask client3 get key=y at 1850ms',
      'ask client2 get key=z at 2s',
    ],
  },
  {
    id: 'concurrent-requests',
    title: {
      en: 'Serves a client’s concurrent and reordered requests',
      fr: 'Sert les requêtes concurrentes et réordonnées d’un client',
    },
    parameters: STAGED,
    seeds: 1,
    untilMs: 2100,
    interventions: [
      S1_CAMPAIGNS,
      'delay +400ms on client->s1 from 90ms to 110ms',
      'reorder on client->s1 from 90ms to 110ms',
      'ask client put x=1 at 100ms',
      'ask client put y=2 at 150ms',
      'ask client put z=3 at 152ms',
      'ask client2 get key=x at 900ms',
      'crash s3 at 1s',
      ...[...'yzxyzx'].map((key, index) => `ask client get key=${key} at ${1100 + 2 * index}ms`),
    ],
  },
  {
    id: 'late-duplicate',
    title: { en: 'Ignores a duplicate that arrives much later', fr: 'Ignore un doublon qui arrive bien plus tard' },
    parameters: STAGED,
    seeds: 1,
    untilMs: 2300,
    interventions: [
      S1_CAMPAIGNS,
      'duplicate 100% on client->s1 from 90ms to 110ms',
      'reorder on client->s1 from 90ms to 110ms',
      'ask client put x=1 at 100ms',
      ...Array.from({ length: 12 }, (_, index) => `ask client put x=${index + 2} at ${400 + 100 * index}ms`),
      'ask client2 get key=x at 2s',
    ],
    aimedFaults: [delayCopy<ProgramTrace>('request', 1600)],
  },
]
