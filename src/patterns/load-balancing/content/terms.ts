import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'load-balancer',
    name: { en: 'load balancer', fr: 'load balancer (répartiteur de charge)' },
    forms: ['répartiteur de charge', 'équilibreur de charge'],
    definition: {
      en: 'A component that receives requests at a single address and distributes them across several interchangeable servers.',
      fr: 'Composant qui reçoit les requêtes à une adresse unique et les répartit entre plusieurs serveurs interchangeables.',
    },
    example: { pattern: 'load-balancing', situation: 'one-crashes' },
  },
  {
    id: 'round-robin',
    name: { en: 'round robin', fr: 'round robin (tourniquet)' },
    forms: ['tourniquet'],
    definition: {
      en: 'Picking each server in turn, so that they all receive the same number of requests.',
      fr: 'Choix des serveurs à tour de rôle, de sorte que tous reçoivent le même nombre de requêtes.',
    },
    example: { pattern: 'load-balancing', situation: 'one-is-slow' },
  },
  {
    id: 'weighted-round-robin',
    name: { en: 'weighted round robin', fr: 'round robin pondéré' },
    definition: {
      en: 'Round robin in which each server gets a number of turns proportional to its weight.',
      fr: 'Round robin dans lequel chaque serveur est choisi en proportion de son poids.',
    },
    example: { pattern: 'load-balancing', situation: 'the-strongest-falls' },
  },
  {
    id: 'least-connections',
    name: { en: 'least connections', fr: 'least connections (moindre nombre de connexions)' },
    definition: {
      en: 'Sending each request to the server that has the fewest active requests or connections.',
      fr: 'Envoi de chaque requête au serveur qui a le moins de requêtes ou de connexions actives.',
    },
    example: { pattern: 'load-balancing', situation: 'one-is-slow-and-gets-less' },
  },
  {
    id: 'power-of-two-choices',
    name: { en: 'power of two choices', fr: 'power of two choices (meilleur de deux choix aléatoires)' },
    definition: {
      en: 'Picking two servers at random and using the less loaded one, which works well even with stale load data.',
      fr: 'Tirage de deux serveurs au hasard pour retenir le moins chargé, ce qui reste efficace avec des mesures de charge obsolètes.',
    },
    example: { pattern: 'load-balancing', situation: 'the-herd' },
  },
  {
    id: 'sticky-session',
    name: { en: 'sticky session', fr: 'affinité de session (sticky session)' },
    forms: ['session affinity'],
    definition: {
      en: 'Sending all of a user’s requests to the same server, so that it can keep the session in memory.',
      fr: 'Envoi de toutes les requêtes d’un utilisateur au même serveur, qui peut ainsi garder sa session en mémoire.',
    },
    example: { pattern: 'load-balancing', situation: 'one-crashes' },
  },
  {
    id: 'health-check',
    name: { en: 'health check', fr: 'health check (contrôle de santé)' },
    forms: ['contrôle de santé'],
    definition: {
      en: 'A test request, sent at regular intervals, that tells whether a server is fit to receive traffic.',
      fr: 'Requête de test, envoyée à intervalles réguliers, qui indique si un serveur est en état de recevoir du trafic.',
    },
    example: { pattern: 'load-balancing', situation: 'one-crashes' },
  },
  {
    id: 'deep-health-check',
    name: { en: 'deep health check', fr: 'health check profond' },
    forms: ['health checks profonds'],
    definition: {
      en: 'A health check that also tests the server’s dependencies, such as its database.',
      fr: 'Health check qui teste aussi les dépendances du serveur, par exemple sa base de données.',
    },
    example: { pattern: 'load-balancing', situation: 'nobody-serves' },
  },
  {
    id: 'shallow-health-check',
    name: { en: 'shallow health check', fr: 'health check superficiel' },
    forms: ['health checks superficiels'],
    definition: {
      en: 'A health check that tests only the server itself, and none of its dependencies.',
      fr: 'Health check qui ne teste que le serveur lui-même, sans ses dépendances.',
    },
    example: { pattern: 'load-balancing', situation: 'well-but-useless' },
  },
  {
    id: 'panic-threshold',
    name: { en: 'panic threshold', fr: 'seuil de panique' },
    definition: {
      en: 'The share of healthy servers below which a load balancer ignores its health checks and uses every server.',
      fr: 'Proportion de serveurs sains en dessous de laquelle un load balancer ignore ses health checks et utilise tous les serveurs.',
    },
    example: { pattern: 'load-balancing', situation: 'checks-not-believed' },
  },
  {
    id: 'sinkholing',
    name: { en: 'sinkholing', fr: 'effet trou noir' },
    definition: {
      en: 'The tendency of a server that fails quickly to attract traffic, because it looks less loaded than the others.',
      fr: 'Tendance d’un serveur qui échoue vite à attirer le trafic, parce qu’il paraît moins chargé que les autres.',
    },
    example: { pattern: 'load-balancing', situation: 'three-ways-to-be-ill' },
  },
  {
    id: 'virtual-ip-address',
    name: { en: 'virtual IP address', fr: 'adresse IP virtuelle (VIP)' },
    forms: ['virtual IP'],
    definition: {
      en: 'An address that is not tied to one machine, so that a standby can take it over without any change to the clients.',
      fr: 'Adresse qui n’est pas liée à une machine, et qu’une machine de secours peut donc reprendre sans que les clients aient à changer.',
    },
    example: { pattern: 'load-balancing', situation: 'the-balancer-falls' },
  },
]
