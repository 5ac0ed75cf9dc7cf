import type { InterviewTemplate } from '../template.ts'

const allOn = (route: string): Record<string, number> => ({ [route]: 100 })

/** The CDN serves a stale segment only once the origin has failed, and a silent origin fails too late for the player. */
export const videoSite: InterviewTemplate = {
  id: 'video-site',
  title: { en: 'Video site', fr: 'Site de vidéos' },
  summary: { en: 'A CDN and a transcoding queue', fr: 'Un CDN et une file de transcodage' },
  note: {
    choices: {
      en: 'Viewers fetch video segments from a CDN, and need each one within a second. If the origin fails, the CDN serves its expired copy (stale-if-error). Uploads wait in a queue, because transcoding is slow.',
      fr: 'Les spectateurs chargent les segments vidéo depuis un CDN, et doivent recevoir chacun en moins d’une seconde. Si l’origine échoue, le CDN sert sa copie expirée (stale-if-error). Les vidéos déposées attendent dans une file, car le transcodage est lent.',
    },
    question: {
      en: 'The CDN has a copy of every segment, and viewers do not notice if Origin is killed. What if it goes silent?',
      fr: 'Le CDN a une copie de chaque segment, et les spectateurs ne remarquent rien si le service Origine est tué. Et s’il devient muet ?',
    },
    limits: {
      en: 'The simulation has no bandwidth, file sizes or adaptive bitrate, and the CDN has a single location. Copies expire after 10 s and transcoding takes 1 s, where real sites count in days and minutes.',
      fr: 'La simulation ignore la bande passante, la taille des fichiers et le débit adaptatif, et le CDN n’a qu’un point de présence. Ici, une copie expire en 10 s et un transcodage dure 1 s, là où un vrai site compte en jours et en minutes.',
    },
  },
  describe: (text) => ({
    components: [
      {
        id: 'viewers',
        kind: 'client',
        name: text({ en: 'Viewers', fr: 'Spectateurs' }),
        rate: 40,
        keys: 100,
        routes: allOn('watch'),
      },
      { id: 'cdn', kind: 'cdn', name: 'CDN', ttlMs: 10_000, staleIfErrorMs: 3_600_000, warm: true },
      {
        id: 'origin',
        kind: 'service',
        name: text({ en: 'Origin', fr: 'Origine' }),
        routes: { watch: [{ call: 'storage' }] },
      },
      {
        id: 'creators',
        kind: 'client',
        name: text({ en: 'Creators', fr: 'Vidéastes' }),
        rate: 1,
        routes: allOn('upload'),
        writes: ['upload'],
      },
      { id: 'uploads', kind: 'queue', name: text({ en: 'Uploads', fr: 'Dépôts' }) },
      {
        id: 'transcoder',
        kind: 'worker',
        name: text({ en: 'Transcoder', fr: 'Transcodeur' }),
        timeMs: 1000,
        shape: 'fixed',
        steps: [{ call: 'storage' }],
      },
      { id: 'storage', kind: 'database', name: text({ en: 'Storage', fr: 'Stockage' }), timeMs: 20 },
    ],
    connections: [
      { from: 'viewers', to: 'cdn', timeoutMs: 3000 },
      { from: 'cdn', to: 'origin', timeoutMs: 2000 },
      { from: 'origin', to: 'storage', timeoutMs: 300 },
      { from: 'creators', to: 'uploads', timeoutMs: 1000 },
      { from: 'uploads', to: 'transcoder' },
      { from: 'transcoder', to: 'storage', timeoutMs: 1000 },
    ],
    objectives: [
      { kind: 'success', client: 'viewers' },
      { kind: 'backlog', withinMs: 15_000 },
    ],
    mustSurvive: { faults: ['kill', 'crash', 'slow'], components: ['origin', 'transcoder', 'storage'] },
  }),
}
