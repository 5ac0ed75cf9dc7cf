// Why a file cannot be imported, and why a part of it was skipped or adapted.
import type { LocalizedText } from '../../text/localizedText.ts'
import { formatNumber } from '../../text/numbers.ts'
import { COMPONENTS_MAX, NODES_MAX } from '../document/limits.ts'

const EXCERPT_LENGTH = 120

/** Shortens what a message quotes from the file, in which a line or a name can have any length. */
export const excerptOf = (text: string): string =>
  text.length > EXCERPT_LENGTH ? `${text.slice(0, EXCERPT_LENGTH)}…` : text

export const unknownFormat: LocalizedText = {
  en: 'This is neither a Mermaid flowchart, which starts with “flowchart” or “graph”, nor a Compose file, which has a “services:” section.',
  fr: 'Ce n’est ni un diagramme Mermaid commençant par « flowchart » ou « graph », ni un fichier Compose avec une section « services ».',
}
export const kubernetes: LocalizedText = {
  en: 'This is a Kubernetes manifest, which Faultline cannot import. Describe the system in a Mermaid flowchart or a Compose file.',
  fr: 'Il s’agit d’un manifeste Kubernetes, que Faultline ne sait pas importer. Décrivez le système dans un diagramme Mermaid ou un fichier Compose.',
}
export const notADesign: LocalizedText = {
  en: 'This is a run of a pattern, not a design. Open it instead of importing it.',
  fr: 'Il s’agit de l’exécution d’un pattern, et non d’une architecture. Ouvrez-la au lieu de l’importer.',
}
export const severalBlocks = (lines: readonly number[]): LocalizedText => ({
  en: `Several code blocks describe a system, at lines ${lines.join(', ')}. Keep only one.`,
  fr: `Plusieurs blocs de code décrivent un système, aux lignes ${lines.join(', ')}. N’en gardez qu’un.`,
})
export const tooLarge: LocalizedText = {
  en: `This system is too large to import. A design has at most ${COMPONENTS_MAX} components, so keep only the part that you want to test.`,
  fr: `Ce système est trop grand pour être importé. Une architecture compte au plus ${COMPONENTS_MAX} composants : ne gardez que la partie à tester.`,
}
export const nothingToImport: LocalizedText = {
  en: 'There is no component to import.',
  fr: 'Il n’y a aucun composant à importer.',
}
export const noServices: LocalizedText = {
  en: 'No service is defined under “services:”. Check the indentation.',
  fr: 'Aucun service n’est défini sous « services ». Vérifiez l’indentation.',
}
export const onlyIncludes: LocalizedText = {
  en: 'This Compose file only includes other files, which are not read. Import the output of “docker compose config”, which merges them.',
  fr: 'Ce fichier Compose ne fait qu’inclure d’autres fichiers, qui ne sont pas lus. Importez la sortie de « docker compose config », qui les fusionne.',
}
export const notAService = (name: string): LocalizedText => ({
  en: `“${excerptOf(name)}” is not a service. Check its indentation.`,
  fr: `« ${excerptOf(name)} » n’est pas un service. Vérifiez son indentation.`,
})
export const invalidAlias = (line: number): LocalizedText => ({
  en: `The alias (*name) on line ${line} cannot be expanded. It must come after the value that has its anchor (&name), and not inside it.`,
  fr: `Impossible de développer l’alias (*nom) de la ligne ${line}. Il doit suivre la valeur qui porte son ancre (&nom), sans en faire partie.`,
})
export const invalidMerge: LocalizedText = {
  en: 'A merge (<<) takes a map, or a list of maps.',
  fr: 'Une fusion (<<) attend un objet, ou une liste d’objets.',
}
export const expandsTooMuch = (line: number, limit: number): LocalizedText => ({
  en: `This file expands too much: by line ${line}, its aliases (*name) stand for more than ${formatNumber(limit, 'en')} characters.`,
  fr: `Ce fichier est trop volumineux une fois développé : à la ligne ${line}, ses alias (*nom) représentent déjà plus de ${formatNumber(limit, 'fr')} caractères.`,
})

const YAML_ADVICE: Readonly<Record<string, LocalizedText>> = {
  TAB_AS_INDENT: { en: 'Indent with spaces instead of tabs.', fr: 'Indentez avec des espaces, sans tabulation.' },
  DUPLICATE_KEY: { en: 'The same key appears twice.', fr: 'La même clé apparaît deux fois.' },
  MULTIPLE_DOCS: { en: 'A second document starts here.', fr: 'Un second document commence ici.' },
}
export const invalidYaml = (line: number, code: string): LocalizedText => ({
  en: `The YAML cannot be read at line ${line}. ${YAML_ADVICE[code]?.en ?? 'Check the indentation and the quotes.'}`,
  fr: `Le YAML est illisible à la ligne ${line}. ${YAML_ADVICE[code]?.fr ?? 'Vérifiez l’indentation et les guillemets.'}`,
})

export const unknownLine = (line: number): LocalizedText => ({
  en: `Line ${line} was not understood.`,
  fr: `La ligne ${line} n’a pas été comprise.`,
})
export const arrowLabel: LocalizedText = {
  en: 'Such arrow labels are not interpreted.',
  fr: 'Les libellés de flèche de ce type ne sont pas interprétés.',
}
export const tooling: LocalizedText = {
  en: 'Monitoring, administration, development and coordination tools serve no user requests.',
  fr: 'Les outils de supervision, d’administration, de développement et de coordination ne servent pas les requêtes des utilisateurs.',
}
export const job: LocalizedText = {
  en: 'Taken for a job, which serves no user requests.',
  fr: 'Il semble s’agir d’une tâche, qui ne sert pas les requêtes des utilisateurs.',
}
export const scheduler: LocalizedText = {
  en: 'Schedulers serve no user requests, and consume no queue.',
  fr: 'Les planificateurs ne servent pas les requêtes des utilisateurs, et ne consomment aucune file.',
}
export const deadLetters: LocalizedText = {
  en: 'Each queue keeps its own dead letters, so nothing publishes to a dead-letter queue.',
  fr: 'Chaque file conserve ses propres messages rejetés : rien ne publie donc dans une dead-letter queue.',
}
export const startOrder: LocalizedText = {
  en: 'Depending on a worker only sets the order in which they start. It is not a call.',
  fr: 'Dépendre d’un worker ne fixe que l’ordre de démarrage. Ce n’est pas un appel.',
}
export const workerStartOrder: LocalizedText = {
  en: 'We assume that this only sets the start order, and that the worker does not call its application.',
  fr: 'Nous supposons que cela ne fixe que l’ordre de démarrage, et que le worker n’appelle pas son application.',
}
export const proxyOnlyForwards: LocalizedText = {
  en: 'A proxy is assumed only to forward requests, and not to use the databases, caches or queues of the services behind it.',
  fr: 'Nous supposons qu’un proxy ne fait que transmettre les requêtes, sans utiliser les bases, les caches ni les files des services qu’il dessert.',
}
export const notABackend: LocalizedText = {
  en: 'This address was ignored, because other services share it. If the proxy forwards requests there, add that service to its depends_on.',
  fr: 'Cette adresse est ignorée, car d’autres services la partagent. Si le proxy y transmet des requêtes, ajoutez ce service à son depends_on.',
}
export const addressOfCaller: LocalizedText = {
  en: 'This address was ignored, because the file suggests that calls go the other way.',
  fr: 'Cette adresse est ignorée, car le fichier laisse penser que les appels vont dans l’autre sens.',
}
export const callToWorker: LocalizedText = {
  en: 'A worker is assumed to get all its work from its queue. If it mainly serves these calls, change its kind to service.',
  fr: 'Un worker est supposé recevoir tout son travail de sa file. S’il sert surtout ces appels, choisissez le type « service ».',
}
export const outsideAddress: LocalizedText = {
  en: 'This setting seems to refer to something outside the file. If the service calls it, add it to the design, for example as a third party.',
  fr: 'Ce réglage semble désigner un système extérieur au fichier. Si le service l’appelle, ajoutez-le à l’architecture, par exemple comme service tiers.',
}
export const clientToThirdParty: LocalizedText = {
  en: 'A client’s own calls to a third party do not go through your system.',
  fr: 'Les appels directs d’un client à un service tiers ne passent pas par votre système.',
}
export const behindThirdParty: LocalizedText = {
  en: 'Only a third party calls it, so its faults count as those of that third party.',
  fr: 'Seul un service tiers l’appelle : ses pannes comptent donc comme celles de ce service.',
}
export const annotation: LocalizedText = {
  en: 'Annotations and junctions are not components.',
  fr: 'Les annotations et les jonctions ne sont pas des composants.',
}
export const nameServer: LocalizedText = {
  en: 'A name server only gives an address, and carries no requests. Its callers call what it points to.',
  fr: 'Un serveur de noms ne fait que donner une adresse, et les requêtes ne le traversent pas. Ses appelants appellent directement ce qu’il désigne.',
}
export const inactiveProfile = (profiles: readonly string[]): LocalizedText => ({
  en: `Started only with the profile ${excerptOf(profiles.join(' or '))}, which is not active by default.`,
  fr: `Le démarrage exige le profil ${excerptOf(profiles.join(' ou '))}, qui n’est pas actif par défaut.`,
})
export const noSharedNetwork: LocalizedText = {
  en: 'The two services share no network.',
  fr: 'Les deux services n’ont aucun réseau en commun.',
}
export const traefikDisabled: LocalizedText = {
  en: 'Traefik is not enabled for this service (traefik.enable).',
  fr: 'Traefik n’est pas activé pour ce service (traefik.enable).',
}
export const unsetVariable: LocalizedText = {
  en: 'A variable has no value in this file, so a kind may be wrong or a connection missing.',
  fr: 'Une variable n’a pas de valeur dans ce fichier. Un type peut donc être faux, ou une connexion manquer.',
}
export const defaultOfVariable: LocalizedText = {
  en: 'The number of replicas is this variable’s default. If a .env file or your shell sets it, import the output of “docker compose config” instead.',
  fr: 'Le nombre de réplicas est la valeur par défaut de cette variable. Si un fichier .env ou votre shell la définit, importez plutôt la sortie de « docker compose config ».',
}
export const noReplicas: LocalizedText = { en: 'The number of replicas is 0.', fr: 'Le nombre de réplicas est nul.' }
export const otherFile: LocalizedText = {
  en: 'Other files are not read, so services or connections may be missing.',
  fr: 'Les autres fichiers ne sont pas lus. Il peut donc manquer des services ou des connexions.',
}
export const unknownService: LocalizedText = {
  en: 'The target is not defined in this file.',
  fr: 'La cible n’est pas définie dans ce fichier.',
}
export const notANumber: LocalizedText = {
  en: 'The value is not a whole number.',
  fr: 'La valeur n’est pas un entier.',
}
export const concurrency: LocalizedText = {
  en: 'This option is not read. Set the component’s workers to the number of requests or jobs that one replica handles at once.',
  fr: 'Cette option n’est pas lue. Réglez les workers du composant sur le nombre de requêtes ou de tâches qu’un réplica traite à la fois.',
}
export const containerCheck: LocalizedText = {
  en: 'Compose marks a container as unhealthy, but does not take traffic away from it. If a proxy in front of it does, turn on that health check in the design.',
  fr: 'Compose signale un conteneur défaillant, mais ne lui retire pas le trafic. Si un proxy placé devant lui le fait, activez ce health check dans l’architecture.',
}
export const response: LocalizedText = {
  en: 'Responses need no connection of their own.',
  fr: 'Les réponses n’ont pas besoin de leur propre connexion.',
}
export const cycle: LocalizedText = {
  en: 'Requests or messages would go round in a cycle.',
  fr: 'Les requêtes ou les messages tourneraient en boucle.',
}
export const storeCallsNothing: LocalizedText = {
  en: 'Databases and caches make no calls. To model replication, raise their number of replicas.',
  fr: 'Les bases de données et les caches n’émettent aucun appel. Pour modéliser la réplication, augmentez leur nombre de réplicas.',
}
export const secondCache: LocalizedText = {
  en: 'A read goes through only one cache, and this caller already has one. If this one holds data of its own, such as sessions, change its kind to database.',
  fr: 'Une lecture ne passe que par un cache, et cet appelant en a déjà un. Si celui-ci contient ses propres données, comme des sessions, choisissez le type « base de données ».',
}
export const secondOrigin: LocalizedText = {
  en: 'A cache stands in front of only one of its caller’s targets, and this cache already has one. To cache this target too, draw a separate cache in front of it.',
  fr: 'Un cache ne se place que devant une seule cible de son appelant, et ce cache en a déjà une. Pour mettre aussi cette cible en cache, dessinez un cache distinct devant elle.',
}
export const originNotCalled: LocalizedText = {
  en: 'The caller cannot call the component that this cache points to.',
  fr: 'L’appelant ne peut pas appeler le composant vers lequel pointe ce cache.',
}
export const thirdPartyCallsNothing: LocalizedText = {
  en: 'A third party makes no calls. To model its webhooks, add a client.',
  fr: 'Un service tiers n’émet aucun appel. Pour modéliser ses webhooks, ajoutez un client.',
}
export const onlyDesignOfRun: LocalizedText = {
  en: 'Only the design is imported. To replay the run with its faults, open it instead.',
  fr: 'Seule l’architecture est importée. Pour rejouer l’exécution avec ses pannes, ouvrez-la directement.',
}
export const tooManyComponents: LocalizedText = {
  en: `A design has at most ${COMPONENTS_MAX} components. Those nearest to the users were kept.`,
  fr: `Une architecture compte au plus ${COMPONENTS_MAX} composants. Les plus proches des utilisateurs ont été conservés.`,
}
export const idleClient: LocalizedText = {
  en: 'A client that calls no server adds no traffic.',
  fr: 'Un client qui n’appelle aucun serveur n’ajoute pas de trafic.',
}

export const fewerReplicas: LocalizedText = {
  en: `The number of replicas was reduced, because a design has at most ${NODES_MAX} nodes.`,
  fr: `Le nombre de réplicas a été réduit, car une architecture compte au plus ${NODES_MAX} nœuds.`,
}
export const subgraphArrows: LocalizedText = {
  en: 'The arrows of a subgraph were attached to the components inside it.',
  fr: 'Les flèches d’un sous-graphe ont été reliées aux composants qu’il contient.',
}
export const cacheAsQueue: LocalizedText = {
  en: 'Imported as a queue, because jobs or messages seem to go through it. If it also caches data, add a cache to the design.',
  fr: 'Importé comme file de messages, car des tâches ou des messages semblent y transiter. S’il sert aussi de cache, ajoutez un cache à l’architecture.',
}
export const cacheBeforeService = (name: string): LocalizedText => ({
  en: `Its callers read “${excerptOf(name)}” through it, and wait for that service after a miss. If that service consumes messages from it instead, change the cache’s kind to queue, or label their arrow “jobs”.`,
  fr: `Ses appelants lisent « ${excerptOf(name)} » à travers lui, et attendent ce service après un défaut de cache. Si ce service y consomme plutôt des messages, donnez au cache le type « file de messages », ou ajoutez le libellé « jobs » à leur flèche.`,
})
export const holdsNoJobs: LocalizedText = {
  en: 'Assumed to hold no jobs, because the worker that uses it gets its work from another component.',
  fr: 'Supposé ne contenir aucune tâche, car le worker qui l’utilise reçoit son travail d’un autre composant.',
}
export const addedQueue: LocalizedText = {
  en: 'A queue was added in front of this worker, because its arrow carries jobs.',
  fr: 'Une file a été ajoutée devant ce worker, car sa flèche transporte des tâches.',
}
export const mergedReplicas = (name: string): LocalizedText => ({
  en: `Merged as the replicas of “${excerptOf(name)}”.`,
  fr: `Regroupés comme réplicas de « ${excerptOf(name)} ».`,
})
export const mergedStandbys = (name: string): LocalizedText => ({
  en: `Merged as the primary and the standbys of “${excerptOf(name)}”. Reads go to all of them, even if the file only calls the primary. No failover and no replication lag are assumed. If it has them, add them in its settings.`,
  fr: `Regroupés comme primaire et réplicas de secours de « ${excerptOf(name)} ». Les lectures vont à tous, même si le fichier n’appelle que le primaire. Aucun basculement ni retard de réplication n’est supposé. S’il y en a, ajoutez-les dans ses réglages.`,
})
export const kindFromName: LocalizedText = {
  en: 'The image is not a known product, so the kind was guessed from the name alone.',
  fr: 'L’image n’est pas un produit connu : le type a donc été déduit du seul nom.',
}
export const storeAsService: LocalizedText = {
  en: 'Imported as a service despite its name, because it depends on other services.',
  fr: 'Importé comme service malgré son nom, car il dépend d’autres services.',
}
export const poolerAsProxy: LocalizedText = {
  en: 'A connection pooler becomes a proxy in front of its database. The size of its pool is not read.',
  fr: 'Un pooler de connexions devient un proxy devant sa base de données. La taille de son pool n’est pas lue.',
}
export const poolerAsDatabase: LocalizedText = {
  en: 'Imported as a database, because the file does not say which one is behind this pooler.',
  fr: 'Importé comme base de données, car le fichier ne dit pas laquelle se trouve derrière ce pooler.',
}
export const proxyAsService: LocalizedText = {
  en: 'A proxy that has no target, or that uses a cache, becomes a service.',
  fr: 'Un proxy sans cible, ou qui utilise un cache, devient un service.',
}
export const workerAsService: LocalizedText = {
  en: 'Imported as a service, because a worker must get all its work from one queue.',
  fr: 'Importé comme service, car un worker doit recevoir tout son travail d’une seule file.',
}
export const addedWorker: LocalizedText = {
  en: 'A worker was added to deliver the messages.',
  fr: 'Un worker a été ajouté pour livrer les messages.',
}
export const cacheAsDatabase: LocalizedText = {
  en: 'Imported as a database, because a caller has no database to fall back on.',
  fr: 'Importé comme base de données, car un appelant n’a aucune base sur laquelle se rabattre.',
}
export const shortenedName: LocalizedText = { en: 'The name was shortened.', fr: 'Le nom a été raccourci.' }

export const pulledFromQueue: LocalizedText = {
  en: 'Reversed, so that the worker takes its messages from the queue.',
  fr: 'Sens inversé, pour que le worker prenne ses messages dans la file.',
}
export const republishing: LocalizedText = {
  en: 'What this worker publishes was dropped: a queue has no topics, so it would get its own messages back. To chain workers, give each stage its own queue.',
  fr: 'Ce que ce worker publie est ignoré : une file n’a pas de topics, il recevrait donc ses propres messages. Pour enchaîner des workers, donnez une file à chaque étape.',
}
export const readFromStore: LocalizedText = {
  en: 'Reversed, because the reader is the one that makes the call.',
  fr: 'Sens inversé, car c’est le lecteur qui fait l’appel.',
}
export const clientAsService: LocalizedText = {
  en: 'Imported as a service, because it receives requests.',
  fr: 'Importé comme service, car ce composant reçoit des requêtes.',
}
export const serviceAsWorker: LocalizedText = {
  en: 'Imported as a worker, because it uses a queue and nothing calls it.',
  fr: 'Importé comme worker, car ce service utilise une file et ne reçoit aucun appel.',
}
export const sinkAsWorker: LocalizedText = {
  en: 'Imported as a worker despite its name, because it takes messages from a queue and points to a store.',
  fr: 'Importé comme worker malgré son nom, car ce composant prend ses messages dans une file et pointe vers une base ou un cache.',
}
export const queuePerWorker: LocalizedText = {
  en: 'Each worker got its own queue, because one cannot do another’s work.',
  fr: 'Chaque worker a reçu sa propre file, car l’un ne peut pas faire le travail de l’autre.',
}
export const sharedQueue: LocalizedText = {
  en: 'There is no room for one queue per worker. These workers share its messages, so the loss of one may go unnoticed.',
  fr: 'Faute de place pour une file par worker, ceux-ci se partagent les messages. La perte de l’un d’eux peut donc passer inaperçue.',
}
export const cdnCachesNothing: LocalizedText = {
  en: 'The file does not say what this CDN caches, so requests go on to its origin until you raise its time to live.',
  fr: 'Le fichier ne dit pas ce que ce CDN met en cache. Les requêtes vont donc à son origine tant que vous n’augmentez pas la durée de vie (TTL).',
}
export const methodsNotApplied: LocalizedText = {
  en: 'The HTTP methods on its arrows were not applied, because its requests come through a queue, or through a service and then a proxy.',
  fr: 'Les méthodes HTTP de ses flèches n’ont pas été appliquées, car ses requêtes passent par une file, ou par un service puis un proxy.',
}

export const nextServer: LocalizedText = {
  en: 'A failed call is retried on the next server, as nginx does by default. Unlike nginx, the model also retries error responses and writes that were already sent, which can duplicate them. The timeout is a guess: by default, nginx waits 60 s for a silent server.',
  fr: 'Un appel en échec est retenté sur le serveur suivant, comme le fait nginx par défaut. Contrairement à nginx, le modèle retente aussi après une réponse d’erreur ou une écriture déjà envoyée, ce qui peut la dupliquer. Le timeout est supposé : par défaut, nginx attend 60 s un serveur qui ne répond plus.',
}

export const unreachedStage: LocalizedText = {
  en: 'It would get its own messages back, since a queue has no topics. Give each stage its own queue, and import the file again.',
  fr: 'Ce composant recevrait ses propres messages, car une file n’a pas de topics. Donnez une file à chaque étape, puis importez de nouveau le fichier.',
}
export const unreached: LocalizedText = {
  en: 'No path leads here from a client, so a fault here tests nothing. Connect it if it serves requests, or else remove it.',
  fr: 'Aucun client n’atteint ce composant : une panne n’y teste donc rien. Connectez-le s’il sert des requêtes, et supprimez-le sinon.',
}
export const unconsumed: LocalizedText = {
  en: 'No worker consumes this queue, so it will fill up. If a service that seems to publish to it is really its consumer, change that service’s kind to worker, or end its name with “worker” in the file. Otherwise, add a worker to the design.',
  fr: 'Aucun worker ne consomme cette file, qui finira par se remplir. Si un service qui semble y publier est en fait son consommateur, donnez-lui le type « worker », ou terminez son nom par « worker » dans le fichier. Sinon, ajoutez un worker à l’architecture.',
}

export const users: LocalizedText = { en: 'Users', fr: 'Utilisateurs' }

export const NOTE_TITLES = {
  skipped: { en: 'Skipped', fr: 'Éléments ignorés' },
  unreached: { en: 'Without traffic', fr: 'Sans trafic' },
  unconsumed: { en: 'Without a worker', fr: 'Sans worker' },
  adapted: { en: 'Adapted', fr: 'Éléments adaptés' },
}
