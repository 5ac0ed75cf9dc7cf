import type { Term } from '../../../pattern-api/term.ts'

export const terms: readonly Term[] = [
  {
    id: 'sidecar',
    name: { en: 'sidecar', fr: 'sidecar' },
    forms: ['sidecar container', 'conteneur sidecar'],
    definition: {
      en: 'A helper container that runs next to an application and handles a supporting task for it, such as shipping logs or proxying calls.',
      fr: 'Conteneur auxiliaire qui tourne à côté d’une application et se charge pour elle d’une tâche annexe, comme collecter ses logs ou relayer ses appels.',
    },
    example: { pattern: 'sidecar', situation: 'sidecar-crashes' },
  },
  {
    id: 'pod',
    name: { en: 'pod', fr: 'pod' },
    definition: {
      en: 'In Kubernetes, a group of containers that run on the same machine and share a network address and volumes.',
      fr: 'Dans Kubernetes, groupe de conteneurs qui tournent sur la même machine et partagent une adresse réseau et des volumes.',
    },
    example: { pattern: 'sidecar', situation: 'pod-crashes' },
  },
  {
    id: 'shared-volume',
    name: { en: 'shared volume', fr: 'volume partagé' },
    definition: {
      en: 'Disk space that several containers of a pod can read and write, such as a Kubernetes emptyDir.',
      fr: 'Espace disque que plusieurs conteneurs d’un pod peuvent lire et modifier, comme un emptyDir de Kubernetes.',
    },
    example: { pattern: 'sidecar', situation: 'collector-cut-off' },
  },
  {
    id: 'log-shipper',
    name: { en: 'log shipper', fr: 'agent de collecte des logs' },
    definition: {
      en: 'A program that reads an application’s log files and sends the new lines to a central collector.',
      fr: 'Programme qui lit les fichiers de logs d’une application et envoie les nouvelles lignes à un collecteur central.',
    },
    example: { pattern: 'sidecar', situation: 'sidecar-crashes' },
  },
  {
    id: 'service-mesh',
    name: { en: 'service mesh', fr: 'service mesh (maillage de services)' },
    forms: ['maillage de services'],
    definition: {
      en: 'A layer of centrally configured proxies, usually one per pod, that handles retries, encryption and monitoring for calls between services.',
      fr: 'Ensemble de proxys configurés de façon centralisée, en général un par pod, qui gèrent les retries, le chiffrement et la supervision des appels entre services.',
    },
    example: { pattern: 'sidecar', situation: 'service-fails' },
  },
  {
    id: 'mutual-tls',
    name: { en: 'mutual TLS (mTLS)', fr: 'TLS mutuel (mTLS)' },
    forms: ['mTLS'],
    definition: {
      en: 'Transport Layer Security in which the caller also presents a certificate, so that each end of the encrypted connection knows who the other is.',
      fr: 'Variante de TLS (Transport Layer Security) où l’appelant présente lui aussi un certificat, si bien que chaque extrémité de la connexion chiffrée connaît l’identité de l’autre.',
    },
    example: { pattern: 'sidecar', situation: 'native-sidecar' },
  },
  {
    id: 'container-lifecycle',
    name: { en: 'lifecycle (container)', fr: 'cycle de vie (conteneur)' },
    definition: {
      en: 'The stages that a container goes through: it starts, runs, is asked to stop, and exits.',
      fr: 'Suite des étapes que traverse un conteneur : il démarre, tourne, reçoit l’ordre de s’arrêter, puis se termine.',
    },
    example: { pattern: 'sidecar', situation: 'stopped-too-early' },
  },
  {
    id: 'native-sidecar',
    name: { en: 'native sidecar', fr: 'sidecar natif' },
    definition: {
      en: 'A container that Kubernetes treats as a sidecar, starting it before the application and stopping it afterwards.',
      fr: 'Conteneur que Kubernetes reconnaît comme un sidecar, et qu’il démarre donc avant l’application et arrête après elle.',
    },
    example: { pattern: 'sidecar', situation: 'native-sidecar' },
  },
]
