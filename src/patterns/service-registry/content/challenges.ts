import type { Challenge } from '../../../pattern-api/challenge.ts'
import { ends, happens, LOSS, times, violates } from '../../../pattern-parts/goals.ts'
import type { RegistrySettings } from '../parameters.ts'

export const challenges: readonly Challenge<RegistrySettings>[] = [
  {
    id: 'unseen-newcomer',
    title: { en: 'Hide a new instance', fr: 'Cachez une nouvelle instance' },
    task: {
      en: '@s8 starts at 4 s. Stop it from receiving any requests, without making a request fail.',
      fr: '@s8 démarre à 4 s. Faites en sorte qu’elle ne reçoive rien, et que toutes les requêtes aboutissent quand même.',
    },
    hint: {
      en: 'Once the client has cached the list, it can keep working without the registry.',
      fr: 'Une fois la liste en cache, le client peut se passer du registre.',
    },
    setup: {
      variant: 'clientSide',
      parameters: { requestRate: 4 },
      untilMs: 25_000,
      interventions: ['do s8 join at 4s'],
    },
    limits: { most: 1, kinds: ['crash', 'pause'], spared: ['client', 's8'] },
    goal: violates('newcomer-is-found'),
    avoid: { when: ends('fail', 'unknown'), says: { en: 'a request fails', fr: 'une requête échoue' } },
  },
  {
    id: 'strike-out-the-living',
    title: { en: 'Get healthy instances evicted', fr: 'Faites évincer des instances saines' },
    task: {
      en: 'Self-preservation is off. Make five requests fail while every instance is healthy and the client can reach every node.',
      fr: 'L’autopréservation est désactivée. Faites échouer cinq requêtes alors que les instances sont saines et que le client peut joindre tous les nœuds.',
    },
    hint: {
      en: 'The registry only sees heartbeats. It cannot tell which instances the client can reach.',
      fr: 'Le registre ne voit que les heartbeats. Il ignore quelles instances le client peut joindre.',
    },
    setup: {
      variant: 'clientSide',
      parameters: { selfPreservation: false, requestRate: 2, servers: 3 },
      untilMs: 50_000,
    },
    limits: { most: 3, kinds: LOSS },
    goal: times(5, ends('fail'), { en: 'five requests fail', fr: 'cinq requêtes échouent' }),
    avoid: {
      when: happens('message.dropped', ({ from, to }) => [from, to].includes('client')),
      says: { en: 'a message to or from the client is lost', fr: 'un message du client ou vers le client est perdu' },
    },
  },
  {
    id: 'preserve-the-dead',
    title: { en: 'Keep a dead instance registered', fr: 'Empêchez l’éviction d’une instance en panne' },
    task: {
      en: 'Without touching the registry, make the client keep calling a crashed instance long after its lease has expired.',
      fr: 'Sans toucher au registre, faites en sorte que le client appelle encore une instance en panne bien après l’expiration de son bail.',
    },
    hint: {
      en: 'When too many heartbeats are missing, the registry stops evicting.',
      fr: 'Quand il manque trop de heartbeats, le registre suspend les évictions.',
    },
    setup: { variant: 'clientSide', parameters: { requestRate: 2 }, untilMs: 60_000 },
    limits: { most: 2, kinds: ['crash'], spared: ['registry', 'client'] },
    goal: violates('no-call-to-the-long-dead'),
  },
]
