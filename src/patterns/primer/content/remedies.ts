// The changes of settings that can prevent a violation, best first.
import type { Remedy } from '../../../pattern-api/remedy.ts'
import type { PrimerSettings } from '../parameters.ts'

export const remedies: readonly Remedy<PrimerSettings>[] = [
  {
    id: 'retries',
    title: { en: 'Try each request up to three times', fr: 'Tenter chaque requête jusqu’à trois fois' },
    cost: {
      en: 'Retries add load, and a purchase can then reach the database twice.',
      fr: 'Les retries ajoutent de la charge, et un achat peut alors parvenir deux fois à la base de données.',
    },
    parameters: { maxAttempts: 3 },
  },
  {
    id: 'failure-detection',
    title: { en: 'Stop using a server that does not respond', fr: 'Écarter un serveur qui ne répond pas' },
    cost: {
      en: 'A server that is merely slow is removed too, and the others have to take its load.',
      fr: 'Un serveur simplement lent est écarté lui aussi, et les autres doivent absorber sa charge.',
    },
    parameters: { detectFailures: true },
  },
  {
    id: 'redundancy',
    title: {
      en: 'Use several independent servers, and retry failed requests',
      fr: 'Utiliser plusieurs serveurs indépendants, et réessayer après un échec',
    },
    cost: {
      en: 'It takes more machines and a load balancer, and these servers share no data.',
      fr: 'Il faut davantage de machines et un load balancer, et ces serveurs ne partagent aucune donnée.',
    },
    offeredIn: ['single'],
    variant: 'balanced',
    parameters: { maxAttempts: 3 },
  },
  {
    id: 'deduplicate',
    title: { en: 'Detect duplicate purchases', fr: 'Détecter les achats en double' },
    cost: {
      en: 'The database has to remember which request bought each ticket.',
      fr: 'La base de données doit retenir quelle requête a acheté chaque billet.',
    },
    parameters: { deduplicate: true },
  },
  {
    id: 'read-from-database',
    title: {
      en: 'Read from the database instead of the replica',
      fr: 'Lire dans la base de données plutôt que dans le réplica',
    },
    cost: {
      en: 'The database has to serve every read, and reads fail while it is down.',
      fr: 'La base de données doit servir toutes les lectures, qui échouent quand elle est en panne.',
    },
    parameters: { readFromReplica: false },
  },
  {
    id: 'no-replica',
    title: { en: 'Use a single database, without a replica', fr: 'Utiliser une seule base de données, sans réplica' },
    cost: {
      en: 'The database serves every request, and holds the only copy of the data.',
      fr: 'La base de données sert toutes les requêtes, et détient l’unique copie des données.',
    },
    variant: 'database',
  },
]
