import type { Card } from '../../../pattern-api/definePattern.ts'

export const card: Card = {
  id: 'service-registry',
  family: 'edge',
  title: { en: 'Service registry', fr: 'Registre de services' },
  summary: {
    en: 'Keeps a list of a service’s running instances. Instances register and send heartbeats, so callers need no fixed addresses.',
    fr: 'Tient la liste des instances d’un service. Elles s’enregistrent et envoient des heartbeats : les appelants n’ont plus besoin d’adresses fixes.',
  },
  synonyms: [
    'service discovery',
    'Eureka',
    'Consul',
    'etcd',
    'ZooKeeper',
    'lease',
    'self-preservation',
    'client-side discovery',
    'server-side discovery',
    'découverte de services',
    'annuaire de services',
    'bail',
    'autoprotection',
    'autopréservation',
    'découverte côté client',
    'découverte côté serveur',
  ],
  symptoms: [
    {
      says: {
        en: 'Requests still go to an instance that crashed',
        fr: 'Des requêtes partent encore vers une instance qui a planté',
      },
      situation: 'one-dies',
    },
    {
      says: {
        en: 'Eureka lists instances that are down',
        fr: 'Eureka affiche des instances en panne',
      },
      situation: 'two-die',
    },
    {
      says: {
        en: 'Healthy instances disappear from the registry',
        fr: 'Des instances saines disparaissent du registre',
      },
      situation: 'cut-off-without-self-preservation',
    },
  ],
}
