// The sentences that say which part of a design decides what a fault does to a call.

export const RULES = {
  optional: { en: 'That step is optional.', fr: 'Cette étape est facultative.' },
  onlyCachedData: {
    en: 'Reads that need that database succeed only from the cache.',
    fr: 'Les lectures qui dépendent de cette base n’aboutissent que depuis le cache.',
  },
  onlyCached: {
    en: 'The affected reads succeed only from the cache.',
    fr: 'Les lectures touchées n’aboutissent que depuis le cache.',
  },
  cacheMiss: {
    en: 'A failed lookup counts as a cache miss.',
    fr: 'Une lecture ratée compte comme un défaut de cache.',
  },
  failsFast: {
    en: 'An open breaker makes calls fail fast.',
    fr: 'Un circuit breaker ouvert fait échouer les appels tout de suite.',
  },
  trialCalls: {
    en: 'It closes once its trial calls succeed.',
    fr: 'Il se refermera si ses appels de test réussissent.',
  },
  noFailover: {
    en: 'Without failover, no replica takes over the writes.',
    fr: 'Sans basculement, aucun réplica ne reprend les écritures.',
  },
  stillPrimary: {
    en: 'It still reports, so there is no failover.',
    fr: 'Le primaire se signale toujours, donc rien ne bascule.',
  },
  retried: {
    en: 'Failed calls are retried on another replica.',
    fr: 'Un appel qui échoue est retenté sur un autre réplica.',
  },
  oneReplica: {
    en: 'Only the requests that go through this replica are late.',
    fr: 'Seules les requêtes qui passent par ce réplica sont retardées.',
  },
  notYetAvoided: { en: 'Health checks have not noticed yet.', fr: 'Les health checks ne l’ont pas encore détecté.' },
  noHealthCheck: { en: 'No health check diverts the calls.', fr: 'Aucun health check ne détourne les appels.' },
}
