// The changes that can prevent a violation, best first.
import type { Remedy } from '../../../pattern-api/remedy.ts'
import type { RegistrySettings } from '../parameters.ts'

export const remedies: readonly Remedy<RegistrySettings>[] = [
  {
    id: 'cache-list',
    title: {
      en: 'Cache the list of instances in each caller',
      fr: 'Mettre la liste des instances en cache chez chaque appelant',
    },
    cost: {
      en: 'Callers notice new and dead instances up to one refresh interval later.',
      fr: 'Les appelants voient les nouvelles instances et celles en panne avec un retard qui peut atteindre un intervalle de rafraîchissement.',
    },
    parameters: { clientCache: true },
  },
  {
    id: 'self-preservation',
    title: {
      en: 'Stop evicting when many heartbeats are missing',
      fr: 'Suspendre les évictions quand beaucoup de heartbeats manquent',
    },
    cost: {
      en: 'If many instances really have crashed, they stay on the list and requests to them fail.',
      fr: 'Si de nombreuses instances sont réellement en panne, elles restent sur la liste et leurs requêtes échouent.',
    },
    parameters: { selfPreservation: true },
  },
  {
    id: 'always-evict',
    title: { en: 'Turn off self-preservation', fr: 'Désactiver l’autopréservation' },
    cost: {
      en: 'A network fault near the registry can then get healthy instances evicted.',
      fr: 'Une panne réseau près du registre peut alors faire évincer des instances saines.',
    },
    parameters: { selfPreservation: false },
  },
  {
    id: 'consul',
    title: {
      en: 'Stop listing an instance as soon as its lease expires, as Consul does',
      fr: 'Ne plus annoncer une instance dès que son bail expire, comme Consul',
    },
    cost: {
      en: 'A healthy instance that cannot reach the registry loses its traffic too.',
      fr: 'Une instance saine qui ne peut pas joindre le registre perd elle aussi son trafic.',
    },
    parameters: { rules: 'consul' },
  },
  {
    id: 'forget-evicted',
    title: {
      en: 'Stop expecting heartbeats from evicted instances',
      fr: 'Ne plus attendre de heartbeats des instances évincées',
    },
    cost: {
      en: 'Instances that lose contact one at a time can all be evicted without triggering self-preservation.',
      fr: 'Des instances qui perdent le contact une à une peuvent être évincées sans déclencher l’autopréservation.',
    },
    parameters: { expectsStruckOut: false },
  },
]
