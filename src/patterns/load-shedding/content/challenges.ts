import type { Challenge } from '../../../pattern-api/challenge.ts'
import { happens, times, violates } from '../../../pattern-parts/goals.ts'
import type { SheddingSettings } from '../parameters.ts'

export const challenges: readonly Challenge<SheddingSettings>[] = [
  {
    id: 'late-anyway',
    title: { en: 'Get a late response from a bounded queue', fr: 'Obtenez une réponse tardive d’une file bornée' },
    task: {
      en: 'At most five requests can wait. With one change to the traffic or to the server’s speed, make a response miss its deadline.',
      fr: 'Cinq requêtes au plus peuvent attendre. En modifiant une fois le trafic ou la vitesse du serveur, faites en sorte qu’une réponse arrive après sa deadline.',
    },
    hint: {
      en: 'What decides how long it takes to serve five requests?',
      fr: 'De quoi dépend le temps nécessaire pour traiter cinq requêtes ?',
    },
    setup: { variant: 'bounded', untilMs: 8000 },
    limits: { most: 1, kinds: ['traffic', 'slow'] },
    goal: violates('timely'),
  },
  {
    id: 'shed-critical',
    title: { en: 'Get critical requests shed', fr: 'Faites refuser des requêtes critiques' },
    task: {
      en: 'The server sheds by priority. Change the traffic so that it refuses ten critical requests anyway.',
      fr: 'Le serveur déleste par priorité. Modifiez le trafic pour qu’il refuse malgré tout dix requêtes critiques.',
    },
    hint: {
      en: 'Half of the requests are critical. At what rate do they alone exceed the capacity?',
      fr: 'La moitié des requêtes sont critiques. À partir de quel débit dépassent-elles à elles seules la capacité ?',
    },
    setup: { variant: 'priority', parameters: { criticalShare: 50 }, untilMs: 15_000 },
    // Enough for the picture's button to reach its highest level.
    limits: { most: 6, kinds: ['traffic'] },
    goal: times(
      10,
      happens('operation.completed', ({ client, outcome }) => client === 'critical' && outcome === 'fail'),
      { en: 'ten critical requests are shed', fr: 'dix requêtes critiques sont refusées' },
    ),
  },
  {
    id: 'hidden-delay',
    title: {
      en: 'Ruin the goodput despite controlled delay',
      fr: 'Faites chuter le débit utile malgré le délai contrôlé',
    },
    task: {
      en: 'No request waits for long in the queue. With a single fault, push the goodput below 80% of what the server could deliver.',
      fr: 'Aucune requête n’attend longtemps dans la file. Avec une seule panne, faites tomber le débit utile sous 80 % de ce que le serveur pourrait fournir.',
    },
    hint: {
      en: 'The server only measures the time spent in its own queue. Where else can a request lose time?',
      fr: 'Le serveur ne mesure que le temps passé dans sa propre file. À quel autre endroit une requête peut-elle perdre du temps ?',
    },
    setup: { variant: 'codel', untilMs: 11_000 },
    limits: { most: 1, kinds: ['traffic', 'delay'] },
    goal: violates('goodput'),
  },
]
