import type { InterviewTemplate } from '../template.ts'

/** Waiting for the optional ranking holds every worker of the API, and new replicas come too late to help. */
export const newsFeed: InterviewTemplate = {
  id: 'news-feed',
  title: { en: 'News feed', fr: 'Fil d’actualité' },
  summary: { en: 'Fan-out on write, and optional ranking', fr: 'Diffusion à l’écriture et classement facultatif' },
  note: {
    choices: {
      en: 'Feeds are read far more often than they are written, so a worker copies each post into the followers’ timelines in advance (fan-out on write). Ranking is optional: without it, posts appear in order of date. The API scales with its load.',
      fr: 'Un fil est bien plus souvent lu qu’écrit : un worker copie donc à l’avance chaque publication dans les fils des abonnés (fan-out on write). Le classement est facultatif : sans lui, l’ordre est chronologique. L’API s’adapte à sa charge par autoscaling.',
    },
    question: {
      en: 'The feed can do without Ranking. Is that still true when Ranking goes silent, instead of being killed?',
      fr: 'Le fil peut se passer du service Classement. Est-ce encore vrai quand ce service devient muet, au lieu d’être tué ?',
    },
    limits: {
      en: 'One slow write stands for all the copies of a post, so the simulation has no celebrities with millions of followers. A new replica starts in 3 s here, and often in minutes in production.',
      fr: 'Une seule écriture lente représente toutes les copies d’une publication : la simulation ignore donc les célébrités aux millions d’abonnés. Un réplica démarre ici en 3 s, contre souvent plusieurs minutes en production.',
    },
  },
  describe: (text) => ({
    components: [
      {
        id: 'users',
        kind: 'client',
        name: text({ en: 'Users', fr: 'Utilisateurs' }),
        rate: 30,
        routes: { read: 90, post: 10 },
        writes: ['post'],
      },
      {
        id: 'feed',
        kind: 'service',
        name: 'API',
        replicas: 2,
        workers: 3,
        autoscale: { max: 6, startMs: 3000, periodMs: 2000 },
        routes: { read: [{ call: 'timelines' }, { call: 'ranking', optional: true }], post: [{ publish: 'posts' }] },
      },
      { id: 'ranking', kind: 'service', name: text({ en: 'Ranking', fr: 'Classement' }), timeMs: 30 },
      { id: 'posts', kind: 'queue', name: text({ en: 'Posts', fr: 'Publications' }) },
      { id: 'fan-out', kind: 'worker', name: text({ en: 'Fan-out', fr: 'Diffusion' }), steps: [{ call: 'timelines' }] },
      {
        id: 'timelines',
        kind: 'database',
        name: text({ en: 'Timelines', fr: 'Fils' }),
        replicas: 2,
        timeMs: 5,
        writeTimeMs: 100,
      },
    ],
    connections: [
      { from: 'users', to: 'feed', timeoutMs: 2000 },
      { from: 'feed', to: 'timelines', timeoutMs: 60, retry: { attempts: 2, backoffMs: 0 } },
      { from: 'feed', to: 'ranking', timeoutMs: 500 },
      { from: 'feed', to: 'posts', timeoutMs: 200 },
      { from: 'posts', to: 'fan-out' },
      { from: 'fan-out', to: 'timelines', timeoutMs: 2000 },
    ],
    objectives: [{ kind: 'success' }, { kind: 'backlog', withinMs: 20_000 }],
    mustSurvive: { faults: ['kill', 'crash'], components: ['ranking', 'fan-out', 'timelines'] },
  }),
}
