// The scenes leave time for a program that sends one entry per heartbeat, and that adds a no-op entry in each term. Those
// that test progress last until its deadline, and the others stop early. Every client tries s1 first.
import { ids } from '../../pattern-parts/topologies.ts'
import type { TraceEvent } from '../../sim/trace.ts'
import type { Exercise } from '../exercise.ts'
import { type ProgramTrace, sending } from '../raft-election/trace.ts'
import type { LogSettings } from './cluster.ts'

/** No election and no retry happens unless the scene asks for it. */
export const STAGED = { electionTimeoutMin: 4000, electionTimeoutMax: 6000, requestTimeout: 6000 }

export const S1_CAMPAIGNS = 'do s1 startElection at 20ms'

export const scenes: Exercise<LogSettings>['scenes'] = [
  {
    id: 'replication',
    title: {
      en: 'Replicates writes, and repairs a log that has diverged',
      fr: 'Réplique les écritures, et répare un journal qui a divergé',
    },
    parameters: { clients: 2 },
    seeds: 2,
    untilMs: 2600,
    interventions: [
      'do s3 startElection at 20ms',
      'ask client put x=1 at 100ms',
      'partition s3,client | s1,s2,client2 at 500ms',
      'ask client put x=2 at 520ms',
      'do s1 startElection at 600ms',
      'ask client2 put y=3 at 700ms',
      'heal at 1s',
    ],
  },
  {
    id: 'bare-majority',
    title: {
      en: 'Commits with a majority, and not with duplicated responses',
      fr: 'Valide avec une majorité, et non avec des réponses dupliquées',
    },
    parameters: { ...STAGED, nodes: 4 },
    seeds: 2,
    untilMs: 1650,
    interventions: [
      S1_CAMPAIGNS,
      'crash s3 at 80ms',
      'crash s4 at 80ms',
      'duplicate 100% on s1--s2 from 100ms to 400ms',
      'ask client put x=1 at 100ms',
      'ask client put y=2 at 105ms',
      'restart s3 at 500ms',
    ],
  },
  {
    id: 'election-restriction',
    title: { en: 'Votes only for a log that is up to date', fr: 'Ne vote que pour un journal à jour' },
    parameters: { ...STAGED, nodes: 7, initialLogs: 'figure7' },
    seeds: 1,
    untilMs: 160,
    // s7 has a long log of old terms, s3 a short one of a later term, and s2 is one entry behind s1.
    interventions: ['do s7 startElection at 20ms', 'do s3 startElection at 80ms', 'do s2 startElection at 140ms'],
  },
  {
    id: 'figure-7',
    title: { en: 'Repairs the logs of the paper’s figure 7', fr: 'Répare les journaux de la figure 7 de l’article' },
    parameters: { ...STAGED, nodes: 7, initialLogs: 'figure7' },
    seeds: 1,
    untilMs: 3050,
    interventions: [S1_CAMPAIGNS, 'ask client put x=1 at 100ms'],
  },
  {
    id: 'figure-8',
    title: {
      en: 'Does not commit an earlier term’s entry by counting copies (figure 8)',
      fr: 'Ne valide pas une entrée d’un ancien mandat en comptant ses copies (figure 8)',
    },
    parameters: { ...STAGED, nodes: 5, initialLogs: 'figure8' },
    seeds: 2,
    untilMs: 1800,
    // In (c), s1 copies entry 2 to s3. In (d), s5 overwrites it, unless a no-op has led to (e). Its first election fails,
    // since the others have voted in term 4.
    interventions: [
      'crash s4 at 10ms',
      'crash s5 at 10ms',
      S1_CAMPAIGNS,
      'crash s1 at 1200ms',
      'restart s4 at 1250ms',
      'restart s5 at 1250ms',
      'do s5 startElection at 1300ms',
      'do s5 startElection at 1400ms',
    ],
  },
  {
    id: 'backlog',
    title: {
      en: 'Commits a backlog of old entries only with a new one',
      fr: 'Ne valide une longue suite d’anciennes entrées qu’avec une nouvelle',
    },
    parameters: { ...STAGED, initialLogs: 'backlog', latency: 30 },
    seeds: 1,
    untilMs: 3800,
    // Figure 8 for a program that sends batches: the first ones reach a majority without the entry of the new term.
    interventions: ['crash s3 at 10ms', S1_CAMPAIGNS, 'ask client put x=1 at 120ms'],
  },
  {
    id: 'late-entries',
    title: {
      en: 'Keeps its entries when an old AppendEntries arrives',
      fr: 'Conserve ses entrées à l’arrivée d’un ancien AppendEntries',
    },
    parameters: { ...STAGED, initialLogs: 'figure8' },
    seeds: 2,
    untilMs: 1000,
    // The late messages to s2 end with an entry of this term, and the first to s3 with one of an earlier term.
    interventions: [
      S1_CAMPAIGNS,
      'delay +600ms on s1->s2 from 100ms to 300ms',
      'reorder on s1->s2 from 100ms to 300ms',
      'delay +600ms on s1->s3 from 55ms to 150ms',
      'reorder on s1->s3 from 55ms to 150ms',
      'ask client put x=1 at 160ms',
      'ask client put x=2 at 320ms',
    ],
  },
  {
    id: 'late-responses',
    title: {
      en: 'Knows which entries a late response acknowledges',
      fr: 'Sait quelles entrées une réponse tardive acquitte',
    },
    parameters: STAGED,
    seeds: 2,
    untilMs: 800,
    // The responses about the first write arrive after s1 has sent the second, which is lost.
    interventions: [
      S1_CAMPAIGNS,
      'delay +300ms on *->s1 from 220ms to 390ms',
      'ask client put x=1 at 200ms',
      'cut s1->s2 from 380ms',
      'cut s1->s3 from 380ms',
      'ask client put x=2 at 400ms',
    ],
  },
  {
    id: 'rejections',
    title: { en: 'Does not count a rejection as a copy', fr: 'Ne compte pas un rejet comme une copie' },
    parameters: STAGED,
    seeds: 1,
    untilMs: 700,
    // The only follower left to s1 has a shorter log, whose last entries are at the indexes of the new term.
    interventions: [
      'do s3 startElection at 20ms',
      'partition s3 | s1,s2 at 90ms',
      'ask client put x=1 at 100ms',
      'ask client put x=2 at 110ms',
      'do s1 startElection at 200ms',
      'crash s2 at 225ms',
      'ask client put y=3 at 260ms',
      'ask client put y=4 at 270ms',
      'ask client put y=5 at 280ms',
      'heal at 350ms',
    ],
  },
  {
    id: 'leads-again',
    title: {
      en: 'Forgets the acknowledgements of an earlier term',
      fr: 'Oublie les acquittements d’un mandat précédent',
    },
    parameters: { ...STAGED, nodes: 5, clients: 2 },
    seeds: 2,
    untilMs: 2000,
    // Only s2 stores the entries of term 1, which s3 then overwrites on s1. When s1 leads again, only s3 stores its new
    // entries, and the last responses of s2 arrive.
    interventions: [
      S1_CAMPAIGNS,
      'partition s1,s2,client | s3,s4,s5 at 90ms',
      'ask client put x=1 at 100ms',
      'ask client put x=2 at 110ms',
      'ask client put x=3 at 120ms',
      'delay +1250ms on s2->s1 from 520ms to 700ms',
      'do s3 startElection at 660ms',
      'heal at 720ms',
      'cut *->s2 from 721ms',
      'ask client2 put y=4 at 830ms',
      'do s1 startElection at 1300ms',
      'crash s4 at 1335ms',
      'crash s5 at 1335ms',
      'ask client put x=5 at 1360ms',
      'ask client put x=6 at 1370ms',
    ],
  },
  {
    id: 'commit-bound',
    title: {
      en: 'Commits only the entries that match the leader’s',
      fr: 'Ne valide que les entrées qui concordent avec celles du leader',
    },
    parameters: { ...STAGED, nodes: 7, initialLogs: 'figure7' },
    seeds: 1,
    untilMs: 1450,
    // The rejections of s6 pile up, so s1 backs up too far. It then sends s6 entries that match, with a `leaderCommit`
    // that covers those that do not.
    interventions: [
      S1_CAMPAIGNS,
      'delay +550ms on s6->s1 from 45ms to 600ms',
      'duplicate 100% on s6->s1 from 45ms to 600ms',
      'crash s3 at 50ms',
      'crash s7 at 50ms',
      'ask client put x=1 at 100ms',
      'cut s1->s6 from 590ms to 1200ms',
    ],
  },
  {
    id: 'power-cut',
    title: {
      en: 'Keeps an acknowledged write when every server crashes',
      fr: 'Conserve une écriture acquittée quand tous les serveurs plantent',
    },
    parameters: STAGED,
    seeds: 2,
    untilMs: 2000,
    // Only a bare majority comes back.
    interventions: [S1_CAMPAIGNS, 'ask client put x=1 at 100ms'],
    aimedFaults: [
      {
        linesFor: (event: TraceEvent<ProgramTrace>, { after }) =>
          sending('response')(event)
            ? [
                ...ids('s', 3).map((id) => `crash ${id} at ${after(0.5)}`),
                ...ids('s', 2).map((id) => `restart ${id} at ${after(50)}`),
                `do s1 startElection at ${after(100)}`,
                `ask client put x=2 at ${after(200)}`,
              ]
            : undefined,
      },
    ],
  },
]
