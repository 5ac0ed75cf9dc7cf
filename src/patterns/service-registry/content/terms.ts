import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'service-discovery',
    name: { en: 'service discovery', fr: 'découverte de services' },
    definition: {
      en: 'Finding the current addresses of a service’s instances at run time, usually by querying a registry.',
      fr: 'Recherche, à l’exécution, des adresses actuelles des instances d’un service, en général auprès d’un registre.',
    },
    example: { pattern: 'service-registry', situation: 'newcomer' },
  },
  {
    id: 'service-instance',
    name: { en: 'service instance', fr: 'instance de service' },
    definition: {
      en: 'One running copy of a service, with its own network address.',
      fr: 'Exemplaire d’un service en cours d’exécution, doté de sa propre adresse réseau.',
    },
    example: { pattern: 'service-registry', situation: 'newcomer' },
  },
  {
    id: 'client-side-discovery',
    name: { en: 'client-side discovery', fr: 'découverte côté client' },
    definition: {
      en: 'Service discovery in which the client queries the registry and picks an instance itself.',
      fr: 'Découverte de services où le client interroge le registre et choisit lui-même une instance.',
    },
    example: { pattern: 'service-registry', situation: 'one-dies' },
  },
  {
    id: 'server-side-discovery',
    name: { en: 'server-side discovery', fr: 'découverte côté serveur' },
    definition: {
      en: 'Service discovery in which a router or load balancer queries the registry on the client’s behalf.',
      fr: 'Découverte de services où un routeur ou un load balancer interroge le registre à la place du client.',
    },
    example: { pattern: 'service-registry', situation: 'through-a-router' },
  },
  {
    id: 'self-registration',
    name: { en: 'self-registration', fr: 'auto-enregistrement' },
    definition: {
      en: 'An instance adding its own address to the registry when it starts.',
      fr: 'Ajout par une instance de sa propre adresse au registre, lors de son démarrage.',
    },
    example: { pattern: 'service-registry', situation: 'newcomer' },
  },
  {
    id: 'deregistration',
    name: { en: 'deregistration', fr: 'désenregistrement' },
    definition: {
      en: 'Removing an instance from the registry, normally at its own request when it shuts down.',
      fr: 'Retrait d’une instance du registre, normalement à sa propre demande lorsqu’elle s’arrête.',
    },
    example: { pattern: 'service-registry', situation: 'newcomer' },
  },
  {
    id: 'instance-eviction',
    name: { en: 'eviction (service registry)', fr: 'éviction (registre de services)' },
    definition: {
      en: 'The removal of an instance from the registry because its lease has expired.',
      fr: 'Retrait d’une instance du registre parce que son bail a expiré.',
    },
    example: { pattern: 'service-registry', situation: 'one-dies' },
  },
  {
    id: 'self-preservation',
    name: { en: 'self-preservation', fr: 'autopréservation' },
    forms: ['mode d’autopréservation'],
    definition: {
      en: 'A mode in which Eureka stops evicting instances, because so many heartbeats are missing that the network is probably at fault.',
      fr: 'Mode dans lequel Eureka suspend les évictions, parce qu’il manque tant de heartbeats que le réseau est sans doute en cause.',
    },
    example: { pattern: 'service-registry', situation: 'cut-off' },
  },
  {
    id: 'client-side-cache',
    name: { en: 'client-side cache', fr: 'cache côté client' },
    definition: {
      en: 'A copy of data that the caller keeps locally, so that it need not query the source for every request.',
      fr: 'Copie de données que l’appelant conserve localement, pour ne pas interroger la source à chaque requête.',
    },
    example: { pattern: 'service-registry', situation: 'registry-down' },
  },
]
